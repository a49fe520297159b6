package dev.troupe.bench.drawn;

import java.util.List;

/** The file formats, as each system names, reads and writes them. */
enum Format {
  PARQUET("parquet"),
  CSV("csv"),
  JSON_LINES("json");

  final String sql;

  Format(String sql) {
    this.sql = sql;
  }

  boolean isText() {
    return this != PARQUET;
  }

  /** DuckDB's call that reads files; with no columns it infers them. */
  String duckReader(String files, List<Column> columns) {
    if (!isText()) {
      return "read_parquet(" + files + ")";
    }
    String typed = Column.list(columns, c -> "'" + c.name() + "': '" + c.type().sql + "'");
    String options = columns.isEmpty() ? "" : ", auto_detect = false, columns = {" + typed + "}";
    return this == CSV
        ? "read_csv(" + files + ", header = true, quote = '\"', escape = '\"'" + options + ")"
        : "read_json(" + files + ", format = 'newline_delimited'" + options + ")";
  }

  /** Spark's clause for the format, with further options. */
  String sparkUsing(String options) {
    String csv = this == CSV ? "header true, escape '\"', " : "";
    return "USING " + sql + " OPTIONS (" + csv + options + ")";
  }
}
