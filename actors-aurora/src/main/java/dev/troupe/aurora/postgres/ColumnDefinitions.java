package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.SqlType;
import java.util.List;
import java.util.stream.IntStream;

/** Translates the parts of a new column that SQLite would accept with another meaning. */
final class ColumnDefinitions {
  private static final String TYPE = "(SMALL|BIG)?SERIAL|SERIAL[248]";
  private static final String TABLE = "CREATE (TEMP |TEMPORARY )?TABLE .*|ALTER TABLE .*";

  private ColumnDefinitions() {}

  static String translated(String sql) {
    Tokens first = new Tokens(sql);
    if (!first.takeAny("CREATE", "ALTER")) {
      return sql;
    }
    TokenEditor tokens = new TokenEditor(sql);
    if (String.join(" ", tokens.keyword(0), tokens.keyword(1), tokens.keyword(2), "")
        .matches(TABLE)) {
      for (int name : columns(tokens)) {
        serial(tokens, name);
        truthByDefault(tokens, name);
      }
    }
    return tokens.edited();
  }

  /** The tokens that name new columns. */
  private static List<Integer> columns(TokenEditor tokens) {
    for (int at = 0; at < tokens.size() && !tokens.keyword(at).equals("AS"); at++) {
      if (tokens.text(at).equals("(")) {
        return tokens.elements(at);
      } else if (tokens.keyword(at).equals("ADD")) {
        return List.of(tokens.keyword(at + 1).equals("COLUMN") ? at + 2 : at + 1);
      }
    }
    return List.of();
  }

  /** A quoted truth value would be stored as text. It stays so for a CHECK that names that text. */
  private static void truthByDefault(TokenEditor tokens, int name) {
    for (int at = name + 2;
        tokens.keyword(name + 1).startsWith("BOOL") && !tokens.text(at).matches("|[,)]");
        at = tokens.behind(at)) {
      String token = tokens.text(at);
      String text = token.replace("'", "");
      if (tokens.keyword(at - 1).equals("DEFAULT")
          && token.startsWith("'")
          && Reading.BOOLEAN.matcher(text).matches()
          && IntStream.range(0, tokens.size())
              .allMatch(
                  it ->
                      !tokens.text(it).equals(token) || tokens.keyword(it - 1).equals("DEFAULT"))) {
        tokens.replace(at, at, Casts.literal(Casts.value(text, SqlType.BOOLEAN)));
      }
    }
  }

  /** A SERIAL primary key becomes AUTOINCREMENT. Any other SERIAL would stay NULL. */
  private static void serial(TokenEditor tokens, int name) {
    if (!tokens.keyword(name + 1).matches(TYPE) || tokens.keyword(name).equals("CONSTRAINT")) {
      return;
    }
    for (int at = name + 2; !tokens.text(at).matches("|[,)]"); at = tokens.behind(at)) {
      if (tokens.keyword(at).equals("PRIMARY")) {
        tokens.replace(name + 1, name + 1, "INTEGER");
        tokens.replace(at + 1, at + 1, "KEY AUTOINCREMENT");
        return;
      }
    }
    throw new PgError(
        "0A000",
        "SQLite numbers only a table's primary key; write %s SERIAL PRIMARY KEY, or INTEGER"
            .formatted(tokens.text(name)));
  }
}
