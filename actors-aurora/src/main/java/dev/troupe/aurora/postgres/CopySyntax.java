package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.catalog.Quoting;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.List;

/** Reads a COPY statement. */
final class CopySyntax {
  private static final int MAX_COLUMNS = 2_000;

  private final String sql;
  private final Tokens in;

  private CopySyntax(String sql) {
    this.sql = sql;
    this.in = new Tokens(sql);
  }

  static Command of(String statement) {
    return new CopySyntax(statement).command();
  }

  /** Whether rows follow the statement, even if it is wrong. */
  static boolean announcesRows(String statement) {
    Tokens tokens = new Tokens(statement);
    for (boolean isCopy = tokens.take("COPY"); isCopy && !tokens.atEnd(); tokens.next()) {
      if (tokens.take("FROM", "STDIN")) {
        return true;
      }
    }
    return false;
  }

  private Command command() {
    in.take("COPY");
    if (in.is("(")) {
      return ofQuery();
    }
    String table = table();
    List<String> columns = in.take("(") ? columns() : List.of();
    boolean inward = in.take("FROM", "STDIN");
    if (!inward) {
      expectStdout();
    }
    return new Command.Copy(table, columns, inward, format());
  }

  private Command ofQuery() {
    String query = Quoting.takeBracketed(in, sql);
    expectStdout();
    if (!new Tokens(query).takeAny("SELECT", "VALUES", "WITH")
        || !(Translation.of(query) instanceof Command.Sql it && it.kind() == Command.Kind.QUERY)) {
      throw PgError.unsupported("COPY of a statement other than a query");
    }
    return new Command.CopyQuery(query, format());
  }

  private void expectStdout() {
    if (!in.take("TO", "STDOUT")) {
      throw PgError.unsupported(
          "COPY other than FROM STDIN or TO STDOUT, as psql's \\copy sends it,");
    }
  }

  private String table() {
    String first = word();
    if (!in.take(".")) {
      return first;
    } else if (!first.matches("(?i)public|main")) {
      throw new PgError("3F000", "schema \"" + first + "\" does not exist");
    }
    return word();
  }

  private List<String> columns() {
    List<String> names = new ArrayList<>();
    do {
      String name = word();
      if (names.stream().anyMatch(name::equalsIgnoreCase)) {
        throw new PgError("42701", "column \"" + name + "\" specified more than once");
      }
      names.add(name);
    } while (names.size() < MAX_COLUMNS && in.take(","));
    if (!in.take(")")) {
      throw PgError.syntax("the columns of COPY lack their closing bracket");
    }
    return names;
  }

  /** Both {@code (FORMAT csv, HEADER)} and the older {@code CSV HEADER}. */
  private CopyRows.Format format() {
    boolean csv = false;
    boolean header = false;
    String delimiter = null;
    String nothing = null;
    while (!in.atEnd()) {
      if (in.take("CSV") || in.take("FORMAT", "csv") || in.take("FORMAT", "'csv'")) {
        csv = true;
      } else if (in.take("HEADER")) {
        header = truth();
      } else if (in.take("FREEZE")) {
        truth();
      } else if (in.take("DELIMITER", "AS") || in.take("DELIMITER")) {
        delimiter = word();
      } else if (in.take("NULL", "AS") || in.take("NULL")) {
        nothing = word();
      } else if (!in.takeAny("WITH", "(", ")", ",") && !takeDefault()) {
        throw PgError.unsupported("COPY with " + sql.substring(in.start()));
      }
    }
    delimiter = delimiter != null ? delimiter : csv ? "," : "\t";
    nothing = nothing != null ? nothing : csv ? "" : "\\N";
    checkUnambiguous(csv, delimiter, nothing);
    return new CopyRows.Format(csv, header, delimiter.charAt(0), nothing);
  }

  private boolean takeDefault() {
    return in.take("FORMAT", "text")
        || in.take("FORMAT", "'text'")
        || in.take("QUOTE", "'\"'")
        || in.take("ESCAPE", "'\"'")
        || in.take("ENCODING", "'UTF8'")
        || in.take("ENCODING", "'UTF-8'");
  }

  private static void checkUnambiguous(boolean csv, String delimiter, String nothing) {
    if (!delimiter.matches("[\\t -~&&[^\"\\\\]]") || (!csv && delimiter.matches("[.a-z0-9]"))) {
      throw PgError.unsupported("a delimiter other than a tab or one ASCII sign");
    }
    String forbidden = delimiter + (csv ? "\r\n\"" : "\r\n");
    if (nothing.chars().anyMatch(c -> forbidden.indexOf(c) >= 0)) {
      throw PgError.unsupported("a text for NULL with the delimiter, a quote or a line end");
    }
  }

  private boolean truth() {
    return in.takeAny("true", "on", "1") || !in.takeAny("false", "off", "0");
  }

  private String word() {
    if (in.atEnd()) {
      throw PgError.syntax("incomplete input");
    }
    return Quoting.take(in);
  }
}
