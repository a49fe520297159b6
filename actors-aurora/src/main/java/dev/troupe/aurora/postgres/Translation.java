package dev.troupe.aurora.postgres;

import dev.troupe.aurora.port.Tokens;
import dev.troupe.aurora.postgres.Command.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Recognizes the few statements of PostgreSQL that drivers and pgbench send. All others go to
 * SQLite as they are, but for {@code $1}, which it would number by its place in the text.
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
   * @param statement a single one without its semicolon, or null for none
   */
  static Command of(String statement) {
    return statement == null ? new Command.Empty() : new Translation(statement).command();
  }

  private Command command() {
    String verb = in.takeWord();
    return switch (verb) {
      case "SELECT", "VALUES", "EXPLAIN" -> asItIs(Kind.QUERY, "SELECT");
      case "INSERT", "REPLACE" -> asItIs(Kind.WRITE, "INSERT");
      case "UPDATE", "DELETE", "ANALYZE", "REINDEX" -> asItIs(Kind.WRITE, verb);
      case "WITH" -> with();
      case "BEGIN", "START" -> begin(verb);
      case "COMMIT", "END" -> afterTransaction().ended(new Command.Commit());
      case "ROLLBACK", "ABORT" -> afterTransaction().rollback();
      case "SET" -> set();
      case "RESET" -> ended(new Command.SetVariable(in.accept("ALL") ? null : name(), null, verb));
      case "SHOW" -> ended(new Command.Show(name()));
      case "DEALLOCATE" -> deallocate();
      case "CREATE" -> create();
      case "DROP" -> drop();
      case "ALTER" -> alter();
      case "TRUNCATE" -> truncate();
      case "VACUUM" -> vacuum();
      case "COPY" -> copy();
      default -> asItIs(Kind.OTHER, verb);
    };
  }

  private Command asItIs(Kind kind, String tag) {
    if (sql.indexOf('$') < 0) {
      return new Command.Sql(List.of(sql), kind, tag, 0);
    }
    StringBuilder numbered = new StringBuilder(sql);
    int highest = 0;
    for (Tokens all = new Tokens(sql); !all.atEnd(); ) {
      int at = all.start();
      if (all.first() != '$') {
        all.next();
        continue;
      }
      String token = all.take();
      if (token.matches("\\$[0-9]{1,5}")) {
        numbered.setCharAt(at, '?');
        highest = Math.max(highest, Integer.parseInt(token.substring(1)));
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
      if (in.accept("INSERT") || in.accept("REPLACE", "INTO")) {
        return asItIs(Kind.WRITE, "INSERT");
      } else if (in.is("UPDATE") || in.is("DELETE")) {
        return asItIs(Kind.WRITE, in.takeWord());
      }
    }
    return asItIs(Kind.QUERY, "SELECT");
  }

  private Command begin(String verb) {
    boolean immediate = verb.equals("BEGIN") && in.acceptAny("IMMEDIATE", "EXCLUSIVE");
    var unused = in.accept("DEFERRED");
    return new Command.Begin(immediate ? "BEGIN IMMEDIATE" : "BEGIN", afterTransaction().modes());
  }

  private Translation afterTransaction() {
    var unused = in.acceptAny("TRANSACTION", "WORK");
    return this;
  }

  /** Whether they say READ ONLY. Every level of isolation is served as serializable. */
  private Boolean modes() {
    Boolean readOnly = null;
    while (!in.atEnd()) {
      if (in.accept("READ", "ONLY")) {
        readOnly = true;
      } else if (in.accept("READ", "WRITE")) {
        readOnly = false;
      } else if (!(in.accept("ISOLATION", "LEVEL")
          || in.accept("REPEATABLE", "READ")
          || in.accept("READ", "COMMITTED")
          || in.accept("READ", "UNCOMMITTED")
          || in.accept("NOT", "DEFERRABLE")
          || in.acceptAny("SERIALIZABLE", "DEFERRABLE", ","))) {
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
    if (in.accept("SESSION", "CHARACTERISTICS", "AS", "TRANSACTION")) {
      Boolean readOnly = modes();
      return readOnly == null
          ? new Command.SetTransaction(null)
          : new Command.SetVariable(Variables.READ_ONLY, readOnly ? "on" : "off", "SET");
    } else if (in.accept("TRANSACTION")) {
      return new Command.SetTransaction(modes());
    } else if (in.accept("LOCAL")) {
      throw PgError.unsupported("SET LOCAL");
    }
    var unused = in.accept("SESSION");
    String name = name();
    unused = in.acceptAny("TO", "=");
    if (in.accept("DEFAULT")) {
      return ended(new Command.SetVariable(name, null, "SET"));
    }
    StringBuilder value = new StringBuilder(word());
    while (!in.atEnd()) {
      value.append(in.accept(",") ? ", " : word());
    }
    return new Command.SetVariable(name, value.toString(), "SET");
  }

  private String name() {
    if (in.accept("TIME", "ZONE")) {
      return "timezone";
    } else if (in.accept("TRANSACTION", "ISOLATION", "LEVEL")) {
      return "transaction_isolation";
    }
    return in.accept("NAMES") ? "client_encoding" : word().toLowerCase(Locale.ROOT);
  }

  private Command deallocate() {
    var unused = in.accept("PREPARE");
    return ended(new Command.Deallocate(in.accept("ALL") ? null : word()));
  }

  /** Leaves out a table's {@code WITH (fillfactor = n)}. */
  private Command create() {
    var unused = in.acceptAny("UNIQUE", "TEMP", "TEMPORARY", "VIRTUAL");
    String tag = "CREATE " + in.takeWord();
    for (; tag.equals("CREATE TABLE") && !in.atEnd(); in.skip()) {
      int at = in.start();
      if (in.accept("WITH", "(", "fillfactor", "=")) {
        in.next();
        if (in.accept(")") && in.atEnd()) {
          return write(tag, List.of(sql.substring(0, at)));
        }
      }
    }
    return asItIs(Kind.WRITE, tag);
  }

  private Command drop() {
    String tag = "DROP " + in.takeWord();
    String each = in.accept("IF", "EXISTS") ? tag + " IF EXISTS " : tag + " ";
    List<String> names = tables();
    return names.size() == 1
        ? asItIs(Kind.WRITE, tag)
        : ended(write(tag, names.stream().map(each::concat).toList()));
  }

  /** SQLite cannot add a primary key to a table, but an index keeps the values unique. */
  private Command alter() {
    if (in.accept("TABLE")) {
      int from = in.start();
      String index = '"' + word().replace("\"", "\"\"") + "_pkey\"";
      String table = sql.substring(from, in.previousEnd());
      if (in.accept("ADD", "PRIMARY", "KEY")) {
        String columns = sql.substring(in.start());
        return write(
            "ALTER TABLE", List.of("CREATE UNIQUE INDEX " + index + " ON " + table + columns));
      }
    }
    return asItIs(Kind.WRITE, "ALTER TABLE");
  }

  private Command truncate() {
    var unused = in.accept("TABLE");
    return ended(write("TRUNCATE TABLE", tables().stream().map("DELETE FROM "::concat).toList()));
  }

  /** A table has no dead rows to collect. */
  private Command vacuum() {
    if (in.atEnd() || in.is("main") || in.is("temp") || in.is("INTO")) {
      return asItIs(Kind.OTHER, "VACUUM");
    }
    boolean analyze = in.accept("ANALYZE");
    if (analyze && in.atEnd()) {
      return write("VACUUM", List.of("ANALYZE"));
    }
    String each = analyze ? "ANALYZE %s" : "DELETE FROM %s WHERE 0";
    return ended(write("VACUUM", tables().stream().map(each::formatted).toList()));
  }

  private Command copy() {
    String table = in.is("(") ? "" : table();
    String columns = "*";
    if (in.accept("(")) {
      columns = table.isEmpty() ? "" : String.join(", ", tables());
    }
    if (table.isEmpty()
        || !(columns.equals("*") || in.accept(")"))
        || !in.accept("FROM", "STDIN")) {
      throw PgError.unsupported("COPY other than FROM STDIN");
    }
    return new Command.Copy(table, columns, copyFormat());
  }

  /** Both {@code (FORMAT csv, HEADER)} and the older {@code CSV HEADER}. */
  private CopyRows.Format copyFormat() {
    boolean csv = false;
    boolean header = false;
    String delimiter = null;
    String nothing = null;
    while (!in.atEnd()) {
      if (in.acceptAny("WITH", "(", ")", ",") || in.accept("FORMAT", "text")) {
        continue;
      }
      if (in.accept("CSV") || in.accept("FORMAT", "csv") || in.accept("FORMAT", "'csv'")) {
        csv = true;
      } else if (in.accept("HEADER")) {
        header = truth();
      } else if (in.accept("FREEZE")) {
        var unused = truth();
      } else if (in.accept("DELIMITER", "AS") || in.accept("DELIMITER")) {
        delimiter = in.accept("E", "'\\t'") ? "\t" : word();
      } else if (in.accept("NULL", "AS") || in.accept("NULL")) {
        nothing = word();
      } else {
        throw PgError.unsupported("COPY with " + sql.substring(in.start()));
      }
    }
    delimiter = delimiter != null ? delimiter : csv ? "," : "\t";
    if (!delimiter.matches("[\\t -~&&[^\"\\\\]]")) {
      throw PgError.unsupported("a delimiter other than a tab or one ASCII sign");
    }
    nothing = nothing != null ? nothing : csv ? "" : "\\N";
    return new CopyRows.Format(csv, header, delimiter.charAt(0), nothing);
  }

  private boolean truth() {
    return in.acceptAny("true", "on", "1") || !in.acceptAny("false", "off", "0");
  }

  private List<String> tables() {
    List<String> names = new ArrayList<>();
    do {
      names.add(table());
    } while (names.size() < MAX_NAMES && in.accept(","));
    return names;
  }

  /** As it is written. */
  private String table() {
    int from = in.start();
    do {
      var unused = word();
    } while (in.accept("."));
    return sql.substring(from, in.previousEnd());
  }

  private String word() {
    if (in.atEnd()) {
      throw unexpected();
    }
    return in.takeUnquoted();
  }

  private Command ended(Command command) {
    if (!in.atEnd()) {
      throw unexpected();
    }
    return command;
  }

  private PgError unexpected() {
    return PgError.syntax(
        in.atEnd() ? "incomplete input" : "near \"" + in.take() + "\": syntax error");
  }
}
