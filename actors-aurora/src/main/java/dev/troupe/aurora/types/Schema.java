package dev.troupe.aurora.types;

import dev.troupe.aurora.types.Inference.Database;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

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

  private static final Pattern UTC_NOW =
      Pattern.compile("(?is)(?!.*localtime).*(current_timestamp|'now'|datetime\\().*");

  /** The names are quoted. An index's rowid and expressions have the name null. */
  record Column(String table, String name, String collation, SqlType type, boolean defaultsToUtc) {}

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
    List<Column> columns = new ArrayList<>();
    for (List<Object> row : indexed.isEmpty() ? database.rows(TABLE, table) : indexed) {
      SqlType type =
          row.get(1) instanceof String declaration
              ? SqlType.declared(declaration)
              : expressionType(name, rootPage, columns.size());
      boolean utc = UTC_NOW.matcher(String.valueOf(row.get(3))).matches();
      columns.add(new Column(quoted(table), quoted(row.get(0)), quoted(row.get(2)), type, utc));
    }
    return columns;
  }

  /** The program that would fill an index shows what its expressions give. */
  private SqlType expressionType(Object index, int rootPage, int field) {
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
    return filled.isEmpty() ? SqlType.ANY : filled.get(0).type;
  }

  private static String quoted(Object name) {
    return name == null ? null : '"' + name.toString().replace("\"", "\"\"") + '"';
  }
}
