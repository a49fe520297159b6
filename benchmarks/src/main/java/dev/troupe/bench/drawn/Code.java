package dev.troupe.bench.drawn;

/** The same thing in Java and in the SQL that Spark and DuckDB share. */
record Code(String java, String sql) {

  /** From templates in which {@code #} stands for a value. */
  static Code of(String java, String sql, Object value) {
    return new Code(java.replace("#", value.toString()), sql.replace("#", value.toString()));
  }
}
