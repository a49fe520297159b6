package dev.troupe.bench.drawn;

/**
 * How a table is stored.
 *
 * @param compression as DuckDB names it
 * @param lineBreaks whether some texts have one
 */
record Layout(Format format, String compression, int files, boolean lineBreaks) {
  static final String NONE = "uncompressed";

  static Layout draw(Dice dice, Format format) {
    String compression =
        format.isText()
            ? dice.oneOf(NONE, NONE, NONE, "gzip")
            : dice.oneOf("snappy", "snappy", "zstd", "zstd", "gzip", NONE);
    return new Layout(format, compression, dice.oneOf(1, 1, 2, 4, 12), dice.chance(0.25));
  }

  /** The options of DuckDB's COPY. */
  String duckOptions() {
    String times = format.isText() ? ", TIMESTAMPFORMAT '%Y-%m-%dT%H:%M:%SZ'" : "";
    return "FORMAT " + format.sql + ", COMPRESSION " + compression + times;
  }

  String file(int number) {
    boolean packed = format.isText() && !compression.equals(NONE);
    return "part-" + (100 + number) + "." + format.sql + (packed ? ".gz" : "");
  }

  @Override
  public String toString() {
    return format.sql + (compression.equals(NONE) ? "" : "." + compression) + " x" + files;
  }
}
