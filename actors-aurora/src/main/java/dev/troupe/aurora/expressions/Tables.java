package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.Inference;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The schema's tables and views, by their names in upper case. */
final class Tables {
  private static final Pattern GUARDED =
      Pattern.compile(
          "(?i)\\b((CURRENT_)?(DATE|TIME)(TZ|_TEXT)?|NUM|NUMERIC|DEC|DECIMAL|MONEY|INTERVAL)\\b|TIMESTAMP|DATETIME");
  private static final Pattern UTC_NOW =
      Pattern.compile("(?is)(?!.*localtime).*(current_timestamp|'now'|datetime\\().*");

  /**
   * A column of a table or a query.
   *
   * @param hidden whether {@code *} leaves it out
   */
  record Column(String name, Term value, boolean hidden, boolean generated) {
    Column(String name, Term value) {
      this(name, value, false, false);
    }
  }

  private final Inference.Database database;
  private final Map<String, String> spellings = new HashMap<>();
  private final Map<String, String> views = new HashMap<>();
  private final Map<String, String> definitions = new HashMap<>();
  private final Map<String, Boolean> guarded = new HashMap<>();
  private final Map<String, List<Column>> columns = new HashMap<>();

  Tables(Inference.Database database) {
    this.database = database;
    for (List<Object> row :
        database.rows(
            "SELECT name, type, sql FROM sqlite_schema WHERE type <> 'index' ORDER BY type <> 'trigger'")) {
      String name = upper(row.get(0));
      spellings.put(name, (String) row.get(0));
      (row.get(1).equals("view") ? views : definitions).put(name, (String) row.get(2));
    }
  }

  private static String upper(Object name) {
    return name.toString().toUpperCase(Locale.ROOT);
  }

  /** False only if neither the text nor a table that it names has a date, a time or a numeric. */
  boolean mayGiveGuardedTypes(String sql) {
    for (Tokens in = new Tokens(sql); !in.atEnd(); in.next()) {
      String name = upper(TokenEditor.unquoted(in.token()));
      if (views.containsKey(name)
          || GUARDED.matcher(name).lookingAt()
          || (definitions.containsKey(name)
              && guarded.computeIfAbsent(
                  name, it -> GUARDED.matcher(definitions.get(it)).find()))) {
        return true;
      }
    }
    return false;
  }

  /** The columns of a query, with the distinct names that a table would give them. */
  List<SqlColumn> describe(String query) {
    return database.describe("SELECT * FROM (" + query + ")").columns();
  }

  boolean has(String name) {
    return spellings.containsKey(name);
  }

  Optional<String> view(String name) {
    return Optional.ofNullable(views.get(name));
  }

  /** Fails for a view that refers to itself. */
  List<Column> columns(String table) {
    return columns.computeIfAbsent(table, this::read);
  }

  private List<Column> read(String table) {
    List<List<Object>> rows =
        database.rows(
            "SELECT name, type, dflt_value, hidden FROM pragma_table_xinfo(?)",
            spellings.getOrDefault(table, table));
    if (rows.isEmpty()) {
      throw new Source.Unreadable(table);
    }
    return rows.stream().map(Tables::column).toList();
  }

  private static Column column(List<Object> row) {
    boolean utc = UTC_NOW.matcher(String.valueOf(row.get(2))).matches();
    String declaration = (String) row.get(1);
    boolean zoned = declaration.matches("(?is)TIMETZ.*|TIME\\b.*WITH\\s.*");
    Type type =
        Type.declared(declaration)
            .from(zoned ? Origin.ZONED_COLUMN : utc ? Origin.UTC_COLUMN : Origin.COLUMN);
    long hidden = (Long) row.get(3);
    return new Column((String) row.get(0), Term.of(type), hidden == 1, hidden > 1);
  }
}
