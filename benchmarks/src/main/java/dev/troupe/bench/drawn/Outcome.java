package dev.troupe.bench.drawn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a work writes, and how two such results are compared. */
public final class Outcome {
  private static final double ROUNDING = 1e-10;

  final Format format;
  private final List<Column> columns;
  private final boolean ordered;

  Outcome(Format format, List<Column> columns, boolean ordered) {
    this.format = format;
    this.columns = List.copyOf(columns);
    this.ordered = ordered;
  }

  /** DuckDB writes a file for each thread, which is faster, unless the order counts. */
  String duckWriter(String query) {
    String target = ordered ? "/part-0' (" : "' (PER_THREAD_OUTPUT, FILENAME_PATTERN 'part-{i}', ";
    return "COPY (" + query + ") TO '" + Work.OUTPUT + target + "FORMAT " + format.sql + ")";
  }

  String sparkWriter(String query) {
    String using = format.sparkUsing("path '" + Work.OUTPUT + "'");
    return "INSERT OVERWRITE DIRECTORY " + using + " " + query;
  }

  /**
   * DuckDB's query for the digest of a result: the number of rows, the sum of their hashes, and for
   * each rounded column a sum that is weighted by those hashes. An ordered row's hash has its
   * place.
   */
  public String digest(Path folder) throws IOException {
    String files =
        DeltaLog.isIn(folder)
            ? DeltaLog.files(folder).stream()
                .map(file -> "'" + folder.resolve(file) + "'")
                .collect(Collectors.joining(", ", "[", "]"))
            : "'" + folder + "/part*'";
    List<String> hashed = new ArrayList<>(List.of(ordered ? "row_number() OVER ()" : "0"));
    List<String> sums = new ArrayList<>(List.of("count(*)", "sum(h)"));
    for (Column column : columns) {
      String value = "\"" + column.name() + "\"::" + column.type().sql;
      hashed.add(column.rounded() ? value + " IS NULL" : value);
      if (column.rounded()) {
        sums.add("fsum(" + value + " * (1 + h % 1000))");
      }
    }
    return "SELECT %s FROM (SELECT hash(hash(%s)) h, * FROM %s)"
        .formatted(
            String.join(", ", sums), String.join(", ", hashed), format.duckReader(files, columns));
  }

  /** Whether two digests, each a line of CSV, are of the same result. */
  public static boolean same(String digest, String other) {
    String[] these = digest.split(",", -1);
    String[] those = other.split(",", -1);
    for (int i = 0; i < these.length; i++) {
      if (!these[i].equals(those[i]) && (i < 2 || !isClose(these[i], those[i]))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isClose(String one, String other) {
    return !one.isEmpty()
        && !other.isEmpty()
        && Math.abs(Double.parseDouble(one) / Double.parseDouble(other) - 1) < ROUNDING;
  }
}
