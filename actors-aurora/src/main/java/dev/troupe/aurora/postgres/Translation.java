package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.Command.Kind;
import dev.troupe.aurora.postgres.catalog.CatalogQuery;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Recognizes the few statements of PostgreSQL that drivers and pgbench send. All others go to
 * SQLite as they are, but for {@link Casts} and {@code $1}, which it would number by its place in
 * the text.
 */
final class Translation {
  private static final int MAX_PARAMETERS = 65_535;
  private static final int MAX_NAMES = 1_000;

  private final String sql;
  private final Tokens in;

  private Translation(String sql) {
    this.sql = sql;
    this.in = new Tokens(sql);
  }

  /**
   * @param statement a single one without its semicolon; may be empty
   */
  static Command of(String statement) {
    return statement.isEmpty()
        ? new Command.Empty()
        : CatalogQuery.of(statement)
            .<Command>map(Command.Catalog::new)
            .orElseGet(
                () ->
                    new Translation(ColumnDefinitions.translated(Casts.translated(statement)))
                        .command());
  }

  /** Whether it is a CREATE TRIGGER that the next semicolon would not end. */
  static boolean beginsTrigger(Command command) {
    if (!(command instanceof Command.Sql sql && sql.tag().equals("CREATE TRIGGER"))) {
      return false;
    }
    Tokens longer = new Tokens(sql.statements().get(0) + "\n; more");
    longer.takeStatement();
    return !longer.hasStatement();
  }

  private Command command() {
    String verb = keyword();
    return switch (verb) {
      case "SELECT", "VALUES", "EXPLAIN" -> asItIs(Kind.QUERY, "SELECT");
      case "INSERT", "REPLACE" -> asItIs(Kind.WRITE, "INSERT");
      case "UPDATE", "DELETE", "ANALYZE", "REINDEX" -> asItIs(Kind.WRITE, verb);
      case "WITH" -> with();
      case "BEGIN", "START" -> begin(verb);
      case "COMMIT", "END" -> afterTransaction().ended(new Command.Commit());
      case "ROLLBACK", "ABORT" -> afterTransaction().rollback();
      case "SET" -> set();
      case "RESET" -> ended(new Command.SetVariable(in.take("ALL") ? null : name(), null, verb));
      case "SHOW" -> ended(new Command.Show(name()));
      case "DEALLOCATE" -> deallocate();
      case "CLOSE" -> in.take("ALL") ? ended(new Command.CloseAll()) : asItIs(Kind.OTHER, verb);
      // It has nothing to end, as there is no LISTEN.
      case "UNLISTEN" -> in.take("*") ? ended(new Command.Done(verb)) : asItIs(Kind.OTHER, verb);
      case "CREATE" -> create();
      case "DROP" -> drop();
      case "ALTER" -> alter();
      case "TRUNCATE" -> truncate();
      case "VACUUM" -> vacuum();
      case "PRAGMA" -> pragma();
      case "DECLARE", "FETCH", "MOVE" ->
          throw new PgError(
              "0A000", verb + " of a cursor is not supported; let the driver stream the query");
      case "COPY" -> CopySyntax.of(sql);
      default -> asItIs(Kind.OTHER, verb);
    };
  }

  private Command asItIs(Kind kind, String tag) {
    if (sql.indexOf('$') < 0) {
      return new Command.Sql(List.of(sql), kind, tag, 0);
    }
    StringBuilder numbered = new StringBuilder(sql);
    int highest = 0;
    for (Tokens all = new Tokens(sql); !all.atEnd(); all.next()) {
      if (sql.charAt(all.start()) == '$' && all.token().matches("\\$[0-9]{1,5}")) {
        numbered.setCharAt(all.start(), '?');
        highest = Math.max(highest, Integer.parseInt(all.token().substring(1)));
      }
    }
    if (highest > MAX_PARAMETERS) {
      throw new PgError("54000", "a statement has at most " + MAX_PARAMETERS + " parameters");
    }
    return new Command.Sql(List.of(numbered.toString()), kind, tag, highest);
  }

  private static Command write(String tag, List<String> statements) {
    return new Command.Sql(statements, Kind.WRITE, tag, 0);
  }

  private Command with() {
    for (; !in.atEnd() && !in.is("SELECT") && !in.is("VALUES"); in.skip()) {
      if (in.take("INSERT") || in.take("REPLACE", "INTO")) {
        return asItIs(Kind.WRITE, "INSERT");
      } else if (in.is("UPDATE") || in.is("DELETE")) {
        return asItIs(Kind.WRITE, keyword());
      }
    }
    return asItIs(Kind.QUERY, "SELECT");
  }

  private Command begin(String verb) {
    boolean immediate = verb.equals("BEGIN") && in.takeAny("IMMEDIATE", "EXCLUSIVE");
    in.take("DEFERRED");
    try {
      return new Command.Begin(immediate ? "BEGIN IMMEDIATE" : "BEGIN", afterTransaction().modes());
    } catch (PgError error) {
      return new Command.MistakenBegin(error);
    }
  }

  private Translation afterTransaction() {
    in.takeAny("TRANSACTION", "WORK");
    return this;
  }

  /** Whether they say READ ONLY. Every level of isolation is served as serializable. */
  private Boolean modes() {
    Boolean readOnly = null;
    while (!in.atEnd()) {
      if (in.take("READ", "ONLY")) {
        readOnly = true;
      } else if (in.take("READ", "WRITE")) {
        readOnly = false;
      } else if (!(in.take("ISOLATION", "LEVEL")
          || in.take("REPEATABLE", "READ")
          || in.take("READ", "COMMITTED")
          || in.take("READ", "UNCOMMITTED")
          || in.take("NOT", "DEFERRABLE")
          || in.takeAny("SERIALIZABLE", "DEFERRABLE", ","))) {
        throw unexpected();
      }
    }
    return readOnly;
  }

  private Command rollback() {
    return in.is("TO")
        ? new Command.RollbackTo("ROLLBACK " + sql.substring(in.start()))
        : ended(new Command.Rollback());
  }

  private Command set() {
    if (in.take("SESSION", "CHARACTERISTICS", "AS", "TRANSACTION")) {
      Boolean readOnly = modes();
      return readOnly == null
          ? new Command.SetVariable(Variables.ISOLATION, null, "SET")
          : new Command.SetVariable(Variables.READ_ONLY, readOnly ? "on" : "off", "SET");
    } else if (in.take("TRANSACTION")) {
      return new Command.SetTransaction(modes());
    } else if (in.take("LOCAL")) {
      throw PgError.unsupported("SET LOCAL");
    }
    in.take("SESSION");
    String name = name();
    in.takeAny("TO", "=");
    if (in.take("DEFAULT") || (name.equals("role") && in.take("NONE"))) {
      return ended(new Command.SetVariable(name, null, "SET"));
    }
    StringBuilder value = new StringBuilder(word());
    while (!in.atEnd()) {
      value.append(in.take(",") ? ", " : word());
    }
    return new Command.SetVariable(name, value.toString(), "SET");
  }

  private String name() {
    if (in.take("TIME", "ZONE")) {
      return "timezone";
    } else if (in.take("TRANSACTION", "ISOLATION", "LEVEL")) {
      return "transaction_isolation";
    } else if (in.take("SESSION", "AUTHORIZATION") || in.take("AUTHORIZATION")) {
      return "session_authorization";
    } else if (in.take("SCHEMA")) {
      return "search_path";
    }
    return in.take("NAMES") ? "client_encoding" : word().toLowerCase(Locale.ROOT);
  }

  private Command deallocate() {
    in.take("PREPARE");
    return ended(new Command.Deallocate(in.take("ALL") ? null : word()));
  }

  /** Leaves out a table's {@code WITH (fillfactor = n)}. */
  private Command create() {
    in.takeAny("UNIQUE", "TEMP", "TEMPORARY", "VIRTUAL");
    String tag = "CREATE " + keyword();
    if (tag.equals("CREATE DATABASE") || tag.equals("CREATE SCHEMA")) {
      return namespace(tag);
    }
    for (; tag.equals("CREATE TABLE") && !in.atEnd(); in.skip()) {
      int at = in.start();
      if (in.take("WITH", "(", "fillfactor", "=")) {
        in.next();
        if (in.take(")") && in.atEnd()) {
          return write(tag, List.of(sql.substring(0, at)));
        }
      }
    }
    return asItIs(Kind.WRITE, tag);
  }

  /** A new one ends the connection: a script would take the only database for its own. */
  private Command namespace(String tag) {
    boolean mayExist = in.take("IF", "NOT", "EXISTS");
    if (tag.equals("CREATE SCHEMA") && word().equalsIgnoreCase("public")) {
      if (mayExist) {
        return ended(new Command.Done(tag));
      }
      throw new PgError("42P06", "schema \"public\" already exists");
    }
    throw PgError.fatal(
        "0A000",
        tag
            + " is not supported: every database's name reaches the same tables, in the schema"
            + " public; keep applications apart by their tables' names, or in separate clusters");
  }

  private Command drop() {
    String tag = "DROP " + keyword();
    String each = in.take("IF", "EXISTS") ? tag + " IF EXISTS " : tag + " ";
    List<String> names = tables();
    return names.size() == 1
        ? asItIs(Kind.WRITE, tag)
        : ended(write(tag, names.stream().map(each::concat).toList()));
  }

  private Command alter() {
    if (in.take("TABLE")) {
      String table = token();
      if (in.take("ADD", "PRIMARY", "KEY")) {
        return write(
            "ALTER TABLE", new AddedPrimaryKey(table, sql.substring(in.start())).statements());
      }
    }
    return asItIs(Kind.WRITE, "ALTER TABLE");
  }

  private Command truncate() {
    in.take("TABLE");
    return ended(write("TRUNCATE TABLE", tables().stream().map("DELETE FROM "::concat).toList()));
  }

  /** A table has no dead rows to collect. */
  private Command vacuum() {
    if (in.atEnd() || in.is("main") || in.is("temp") || in.is("INTO")) {
      return asItIs(Kind.VACUUM, "VACUUM");
    }
    boolean analyze = in.take("ANALYZE");
    if (analyze && in.atEnd()) {
      return write("VACUUM", List.of("ANALYZE"));
    }
    String each = analyze ? "ANALYZE %s" : "DELETE FROM %s WHERE 0";
    return ended(write("VACUUM", tables().stream().map(each::formatted).toList()));
  }

  /** Some change the database, and so belong to the transaction of their query. */
  private Command pragma() {
    String name = word();
    name = (in.take(".") ? word() : name).toLowerCase(Locale.ROOT);
    if (name.equals("foreign_keys") && in.takeAny("=", "(")) {
      boolean on = word().matches("(?i)1|on|true|yes");
      return asItIs(on ? Kind.FOREIGN_KEYS_ON : Kind.FOREIGN_KEYS_OFF, "PRAGMA");
    }
    boolean writes =
        List.of("optimize", "incremental_vacuum").contains(name)
            || (List.of("user_version", "application_id").contains(name) && !in.atEnd());
    return asItIs(writes ? Kind.WRITE : Kind.OTHER, "PRAGMA");
  }

  private List<String> tables() {
    List<String> names = new ArrayList<>();
    do {
      names.add(table());
    } while (names.size() < MAX_NAMES && in.take(","));
    return names;
  }

  /** As it is written. */
  private String table() {
    String first = token();
    return in.take(".") ? first + "." + token() : first;
  }

  private String keyword() {
    return token().toUpperCase(Locale.ROOT);
  }

  /** Without its quotes. */
  private String word() {
    return TokenEditor.unquoted(token());
  }

  private String token() {
    if (in.atEnd()) {
      throw unexpected();
    }
    String token = in.token();
    in.next();
    return token;
  }

  private Command ended(Command command) {
    if (!in.atEnd()) {
      throw unexpected();
    }
    return command;
  }

  private PgError unexpected() {
    return PgError.syntax(
        in.atEnd() ? "incomplete input" : "near \"" + in.token() + "\": syntax error");
  }
}
