package dev.troupe.aurora.types;

import dev.troupe.aurora.types.Inference.Database;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the columns of tables and indexes, in the order of their records. */
final class Schema {
  private static final String OBJECT =
      "SELECT name, tbl_name FROM sqlite_schema WHERE rootpage = ?";

  /** Virtual generated columns are not stored. */
  private static final String TABLE =
      "SELECT name, type, 'BINARY', dflt_value FROM pragma_table_xinfo(?) WHERE hidden <> 2 ORDER BY cid";

  /** Also has rows for a table WITHOUT ROWID. An expression's type is null. */
  private static final String INDEX =
      "SELECT c.name, iif(i.cid = -1, 'INTEGER', c.type), i.coll, c.dflt_value FROM pragma_index_xinfo(?) i"
          + " LEFT JOIN pragma_table_xinfo(?) c USING (cid) ORDER BY i.seqno";

  /**
   * The names are quoted. An index's rowid and expressions have the name null.
   *
   * @param converts whether its affinity stores "7" and 7 alike
   * @param lends the traits of a parameter that meets it
   * @param schemaTexts see {@link SchemaTexts}; empty for a column of text
   */
  record Column(
      String table,
      String name,
      String collation,
      SqlType type,
      boolean converts,
      Set<Trait> lends,
      Set<String> schemaTexts) {}

  private final Database database;
  private final Map<Integer, List<Column>> byRootPage = new HashMap<>();

  Schema(Database database) {
    this.database = database;
  }

  Program explain(String sql) {
    return new Program(database.rows("EXPLAIN " + sql));
  }

  List<Column> columns(int rootPage) {
    if (!byRootPage.containsKey(rootPage)) {
      List<List<Object>> found = database.rows(OBJECT, (long) rootPage);
      List<Object> names = found.isEmpty() ? List.of("", "sqlite_schema") : found.get(0);
      byRootPage.put(rootPage, read(names.get(0), names.get(1), rootPage));
    }
    return byRootPage.get(rootPage);
  }

  private List<Column> read(Object name, Object table, int rootPage) {
    List<List<Object>> indexed = database.rows(INDEX, name, table);
    SchemaTexts texts = new SchemaTexts(database, (String) table);
    List<Column> columns = new ArrayList<>();
    for (List<Object> row : indexed.isEmpty() ? database.rows(TABLE, table) : indexed) {
      String declaration = (String) row.get(1);
      Value value =
          declaration == null
              ? expression(name, rootPage, columns.size())
              : declared(declaration, String.valueOf(row.get(3)));
      boolean converts = declaration != null && !declaration.matches("(?i)|ANY");
      columns.add(
          new Column(
              quoted(table),
              quoted(row.get(0)),
              quoted(row.get(2)),
              value.type,
              converts,
              value.lends,
              row.get(0) == null || value.type == SqlType.TEXT
                  ? Set.of()
                  : texts.comparedWith((String) row.get(0))));
    }
    return columns;
  }

  private static Value declared(String declaration, String initial) {
    Value value = new Value(SqlType.declared(declaration), List::of);
    if (TimeText.UTC_NOW.matcher(initial).matches()) {
      value.lends.addAll(List.of(Trait.MEETS_UTC, Trait.MOMENT));
    } else if (SqlType.isWide(declaration)) {
      value.lends.add(Trait.WIDE);
    }
    return value;
  }

  /** The program that would fill an index shows what its expressions give. */
  private Value expression(Object index, int rootPage, int field) {
    DataFlow flow =
        new DataFlow(
            explain("REINDEX main." + quoted(index)),
            page -> page == rootPage ? List.of() : columns(page));
    List<Value> filled =
        flow.program.instructions.stream()
            .filter(op -> op.is("SorterInsert"))
            .map(op -> flow.field(flow.read(op, op.p2()), field))
            .toList();
    flow.solve();
    return filled.isEmpty() ? flow.value(SqlType.ANY) : filled.get(0);
  }

  private static String quoted(Object name) {
    return name == null ? null : '"' + name.toString().replace("\"", "\"\"") + '"';
  }
}
