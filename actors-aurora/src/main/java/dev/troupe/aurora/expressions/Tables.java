package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.Inference;
import dev.troupe.aurora.types.TimeText;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The schema's tables and views, by their names in upper case. */
final class Tables {
  private static final Pattern GUARDED =
      Pattern.compile(
          "(?i)((CURRENT_)?(DATE|TIME)(TZ|_TEXT)?|NUM|NUMERIC|DEC|DECIMAL|ZONED_TEXT|CREATE|ALTER)\\b|.*TIMESTAMP|DATETIME");

  /** A literal with a point, in a calculation. */
  private static final Pattern FRACTION =
      Pattern.compile(
          "(?i)(?:[\\w)\"?]\\s*+[-+]|[*/%]|round\\s*+\\()[-\\s(]*+\\d*+\\.\\d|\\.\\d++[\\s)]*+[-+*/%]");

  private static final Pattern TIME =
      Pattern.compile("(?i)(?<!DEFAULT )'(\\d\\d(?:\\d\\d-|:)[-+:. TZ\\d]+)'");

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

  /** A foreign key: for each of its columns, the column of the parent that it refers to. */
  record Reference(String parent, Map<String, String> columns) {}

  private final Inference.Database database;
  private final Map<String, String> spellings = new HashMap<>();
  private final Map<String, String> views = new HashMap<>();
  private final Map<String, String> definitions = new HashMap<>();
  private final Map<String, Boolean> guarded = new HashMap<>();
  private final Map<String, List<List<String>>> keys = new HashMap<>();
  private final Map<String, Collection<Reference>> references = new HashMap<>();
  private final Map<String, List<String>> times = new HashMap<>();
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

  static String upper(Object name) {
    return name.toString().toUpperCase(Locale.ROOT);
  }

  /** False only if neither the text nor a table that it names has a type with rules of its own. */
  boolean mayGiveGuardedTypes(String sql) {
    StringBuilder unquoted = new StringBuilder();
    for (Tokens in = new Tokens(sql); !in.atEnd(); in.next()) {
      String name = upper(TokenEditor.unquoted(in.token()));
      if (views.containsKey(name)
          || GUARDED.matcher(name).lookingAt()
          || (definitions.containsKey(name) && guarded.computeIfAbsent(name, this::isGuarded))) {
        return true;
      }
      unquoted.append(in.token().startsWith("'") ? "x" : in.token());
    }
    return FRACTION.matcher(unquoted).find();
  }

  private boolean isGuarded(String table) {
    return definitions.get(table).startsWith("CREATE TABLE")
        && columns(table).stream()
            .anyMatch(
                it ->
                    it.value().kind().compareTo(Kind.UUID) >= 0 && it.value().kind() != Kind.REAL);
  }

  /** The columns of each unique index, in upper case. */
  List<List<String>> uniqueKeys(String table) {
    return keys.computeIfAbsent(table, this::readKeys);
  }

  /** The foreign keys to tables that exist, in upper case. */
  Collection<Reference> references(String table) {
    return references.computeIfAbsent(table, this::readReferences);
  }

  private Collection<Reference> readReferences(String table) {
    Map<Object, Reference> all = new HashMap<>();
    for (List<Object> row :
        database.rows(
            "SELECT f.id, f.\"table\", f.\"from\", p.name"
                + " FROM pragma_foreign_key_list(?) f, pragma_table_info(f.\"table\") p"
                + " WHERE coalesce(upper(p.name) = upper(f.\"to\"), p.pk = f.seq + 1)",
            spellings.getOrDefault(table, table))) {
      all.computeIfAbsent(row.get(0), id -> new Reference(upper(row.get(1)), new TreeMap<>()))
          .columns()
          .put(upper(row.get(2)), upper(row.get(3)));
    }
    return all.values();
  }

  /** The times that the table's checks, indexes and triggers have as texts. */
  List<String> soughtTimes(String table) {
    return times.computeIfAbsent(table, this::readTimes);
  }

  private List<String> readTimes(String table) {
    return database.rows("SELECT sql FROM sqlite_schema WHERE upper(tbl_name) = ?", table).stream()
        .flatMap(row -> TIME.matcher(String.valueOf(row.get(0))).results())
        .map(it -> it.group(1))
        .toList();
  }

  private List<List<String>> readKeys(String table) {
    return database
        .rows(
            "SELECT (SELECT group_concat(name, char(1)) FROM pragma_index_info(i.name))"
                + " FROM pragma_index_list(?) i WHERE \"unique\"",
            spellings.getOrDefault(table, table))
        .stream()
        .map(it -> List.of(upper(String.valueOf(it.get(0))).split("\1", -1)))
        .toList();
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

  /** The same as a session sees them. */
  List<Column> columns(String table, Declarations session) {
    return session.storedZone() == Declarations.StoredZone.UTC
        ? columns(table).stream()
            .map(
                it ->
                    new Column(
                        it.name(), Term.of(inUtc(it.value().type())), it.hidden(), it.generated()))
            .toList()
        : columns(table);
  }

  private static Type inUtc(Type it) {
    Kind kind = it.kind() == Kind.TIMESTAMP ? Kind.TIMESTAMPTZ : it.kind();
    return it.origin() == Origin.UNCHECKED_COLUMN && (kind != it.kind() || kind == Kind.TEXT)
        ? Type.of(kind, it.scale()).from(Origin.UTC_COLUMN)
        : it;
  }

  private List<Column> read(String table) {
    List<List<Object>> rows =
        database.rows(
            "SELECT name, type, dflt_value, hidden FROM pragma_table_xinfo(?)",
            spellings.getOrDefault(table, table));
    if (rows.isEmpty()) {
      throw new Source.Unreadable(table);
    }
    TokenEditor definition = new TokenEditor(definitions.getOrDefault(table, ""));
    return rows.stream().map(row -> column(definition, row)).toList();
  }

  private static Column column(TokenEditor table, List<Object> row) {
    String declaration = (String) row.get(1);
    Type type = Type.declared(declaration);
    if (type.kind().isChecked() || type.kind().isTemporal()) {
      boolean checked = ColumnTypes.isChecked(table, (String) row.get(0), declaration);
      type =
          checked
              ? type.from(Origin.COLUMN)
              : (type.kind().isChecked() ? Type.of(Kind.OTHER) : type)
                  .from(Origin.UNCHECKED_COLUMN);
    } else if (type.origin() != Origin.MONEY) {
      type = type.from(Origin.UNCHECKED_COLUMN);
    }
    type = TimeText.UTC_NOW.matcher(String.valueOf(row.get(2))).matches() ? inUtc(type) : type;
    long hidden = (Long) row.get(3);
    return new Column((String) row.get(0), Term.of(type), hidden == 1, hidden > 1);
  }
}
