package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.engine.Flag;
import dev.troupe.aurora.tokens.Tokens;
import java.util.Set;

/**
 * What a statement's first words tell: where it must run, and whether it may run at all.
 *
 * @param flag the pragma that it sets, for {@link Kind#SET}; else null
 */
record Statement(Kind kind, Flag flag, boolean on) {
  enum Kind {
    /** An empty text, or a pragma that tunes what sessions do not have. */
    NOTHING,
    READ,
    /** INSERT, UPDATE or DELETE. */
    CHANGE_ROWS,
    /** Any other statement that needs the turn to write. */
    WRITE,
    /** A deferred BEGIN. */
    BEGIN,
    /** libSQL's {@code BEGIN TRANSACTION READONLY}. */
    BEGIN_READ,
    BEGIN_WRITE,
    SAVEPOINT,
    /** It commits if its savepoint has opened the transaction. */
    RELEASE,
    COMMIT,
    ROLLBACK,
    SET
  }

  private static final Set<String> READ_WITH_ARGUMENT =
      words(
          "table_info table_xinfo table_list index_list index_info index_xinfo foreign_key_list"
              + " foreign_key_check integrity_check quick_check");
  private static final Set<String> READ_WITHOUT_ARGUMENT =
      words(
          "application_id auto_vacuum busy_timeout cache_size collation_list compile_options"
              + " database_list encoding freelist_count function_list journal_mode locking_mode"
              + " max_page_count module_list page_count page_size pragma_list schema_version"
              + " synchronous temp_store user_version");
  private static final Set<String> STORED = words("application_id user_version");
  private static final Set<String> MAINTAINING = words("incremental_vacuum optimize");
  private static final Set<String> IGNORED = words("busy_timeout cache_size");
  private static final Set<String> ON = words("1 on true yes");
  private static final Set<String> OFF = words("0 off false no");

  private static Set<String> words(String all) {
    return Set.of(all.split(" ", -1));
  }

  /**
   * Looks at a statement.
   *
   * @throws SqlException if it is refused, or does not begin as any statement does
   */
  static Statement of(String sql) {
    Tokens tokens = new Tokens(sql).skipEmpty();
    if (tokens.atEnd()) {
      return of(Kind.NOTHING);
    } else if (tokens.take("PRAGMA")) {
      return pragma(tokens);
    } else if (!tokens.skipExplain()) {
      return of(kind(tokens));
    } else if (tokens.is("PRAGMA")) { // SQLite would carry it out while it compiles
      throw refused("EXPLAIN PRAGMA is not available");
    }
    kind(tokens);
    return of(Kind.READ);
  }

  private static Statement of(Kind kind) {
    return new Statement(kind, null, false);
  }

  private static Kind kind(Tokens tokens) {
    if (tokens.takeAny("SELECT", "VALUES")) {
      return Kind.READ;
    } else if (tokens.takeAny("UPDATE", "INSERT", "DELETE", "REPLACE")) {
      return Kind.CHANGE_ROWS;
    } else if (tokens.take("WITH")) {
      return afterWith(tokens);
    } else if (tokens.take("BEGIN", "TRANSACTION", "READONLY")) {
      return whole(tokens, Kind.BEGIN_READ);
    } else if (tokens.take("BEGIN")) {
      boolean writes = !tokens.take("DEFERRED") && tokens.takeAny("IMMEDIATE", "EXCLUSIVE");
      return whole(skipTransaction(tokens), writes ? Kind.BEGIN_WRITE : Kind.BEGIN);
    } else if (tokens.takeAny("COMMIT", "END")) {
      return whole(skipTransaction(tokens), Kind.COMMIT);
    } else if (tokens.take("ROLLBACK")) {
      return skipTransaction(tokens).is("TO") ? Kind.WRITE : whole(tokens, Kind.ROLLBACK);
    } else if (tokens.take("SAVEPOINT")) {
      return Kind.SAVEPOINT;
    } else if (tokens.take("RELEASE")) {
      return Kind.RELEASE;
    } else if (tokens.take("CREATE")) {
      refuseTemporary(tokens);
    } else if (tokens.take("ANALYZE")) {
      if (tokens.name().equals("temp") || tokens.name().startsWith("sqlite_temp_")) {
        throw temporary();
      }
    } else if (tokens.take("VACUUM")) {
      tokens.skipTo("INTO");
      if (!tokens.atEnd()) {
        throw refused("VACUUM INTO is not available: statements reach no files. Export instead");
      }
    } else if (tokens.takeAny("ATTACH", "DETACH")) {
      throw refused("ATTACH and DETACH are not available: statements reach no files");
    } else if (!tokens.takeAny("DROP", "ALTER", "REINDEX")) {
      throw syntaxError(tokens);
    }
    return Kind.WRITE;
  }

  /** The statement proper is the first word behind a closing bracket that is not AS. */
  private static Kind afterWith(Tokens tokens) {
    int depth = 0;
    while (!tokens.atEnd()) {
      boolean closes = tokens.is(")");
      depth += tokens.is("(") ? 1 : closes ? -1 : 0;
      tokens.next();
      if (closes && depth == 0 && !tokens.is("AS") && !tokens.is(",")) {
        break;
      }
    }
    return tokens.takeAny("UPDATE", "INSERT", "DELETE", "REPLACE") ? Kind.CHANGE_ROWS : Kind.READ;
  }

  private static Tokens skipTransaction(Tokens tokens) {
    if (tokens.take("TRANSACTION") && !tokens.is(";") && !tokens.is("TO")) {
      tokens.next(); // a name, which means nothing
    }
    return tokens;
  }

  /** For the statements that SQLite may never see. */
  private static <T> T whole(Tokens tokens, T result) {
    if (!tokens.atEnd() && !tokens.is(";")) {
      throw syntaxError(tokens);
    } else if (!tokens.skipEmpty().atEnd()) {
      throw Tokens.severalStatements();
    }
    return result;
  }

  private static void refuseTemporary(Tokens tokens) {
    if (tokens.takeAny("TEMP", "TEMPORARY")) {
      throw temporary();
    }
    tokens.takeAny("UNIQUE", "VIRTUAL");
    tokens.next();
    if (tokens.take("IF") && tokens.take("NOT")) {
      tokens.take("EXISTS");
    }
    String schema = tokens.name();
    tokens.next();
    if (schema.equals("temp") && tokens.is(".")) {
      throw temporary();
    }
  }

  private static Statement pragma(Tokens tokens) {
    String name = tokens.name();
    tokens.next();
    if (tokens.take(".")) {
      if (!name.equals("main")) {
        throw refused("pragmas are available only for the schema main");
      }
      name = tokens.name();
      tokens.next();
    }
    boolean bare = tokens.atEnd() || tokens.is(";");
    for (Flag flag : Flag.values()) {
      if (flag.pragma().equals(name)) {
        return bare ? of(Kind.READ) : new Statement(Kind.SET, flag, isOn(tokens));
      }
    }
    if (READ_WITH_ARGUMENT.contains(name) || (bare && READ_WITHOUT_ARGUMENT.contains(name))) {
      return of(Kind.READ);
    } else if (STORED.contains(name) || MAINTAINING.contains(name)) {
      return of(Kind.WRITE);
    } else if (IGNORED.contains(name)) {
      tokens.skipTo(";");
      return whole(tokens, of(Kind.NOTHING));
    }
    throw refused(
        "PRAGMA "
            + brief(name)
            + (READ_WITHOUT_ARGUMENT.contains(name) ? " cannot be set" : " is not available")
            + ": sessions share their engines, and the cluster manages the storage");
  }

  private static boolean isOn(Tokens tokens) {
    boolean bracket = tokens.take("(");
    if (!bracket && !tokens.take("=")) {
      throw syntaxError(tokens);
    }
    String value = tokens.name();
    tokens.next();
    if (!ON.contains(value) && !OFF.contains(value)) {
      throw new SqlException(Reason.SQL, "the pragma must be set to ON or OFF");
    } else if (bracket && !tokens.take(")")) {
      throw syntaxError(tokens);
    }
    return whole(tokens, ON.contains(value));
  }

  private static SqlException syntaxError(Tokens at) {
    return new SqlException(
        Reason.SQL,
        at.atEnd() ? "incomplete input" : "near \"" + brief(at.token()) + "\": syntax error");
  }

  private static String brief(String token) {
    return token.length() > 80 ? token.substring(0, 80) + "..." : token;
  }

  private static SqlException temporary() {
    return refused(
        "temporary tables, views and triggers are not available: sessions share their engines");
  }

  private static SqlException refused(String message) {
    return new SqlException(Reason.REFUSED, message);
  }
}
