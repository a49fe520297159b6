package dev.troupe.bench.drawn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
   * DuckDB's query for the digest of a result: the number of rows, the sum of their hashes, and a
   * sum for each column. That of a rounded column is of its values, weighted by the rows' hashes.
   * An ordered row's hash has its place.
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
      sums.add(
          column.rounded() ? "fsum(" + value + " * (1 + h % 1000))" : "sum(hash(" + value + "))");
    }
    return "SELECT %s FROM (SELECT hash(hash(%s)) h, * FROM %s)"
        .formatted(
            String.join(", ", sums), String.join(", ", hashed), format.duckReader(files, columns));
  }

  /** In what two digests differ, each of which is a line of CSV. */
  public Optional<String> difference(String digest, String other) {
    String[] these = digest.split(",", -1);
    String[] those = other.split(",", -1);
    if (!these[0].equals(those[0])) {
      return Optional.of(these[0] + " rows, not " + those[0]);
    }
    boolean sameHashes = these[1].equals(those[1]);
    List<String> differing = new ArrayList<>();
    for (int i = 2; i < these.length; i++) {
      Column column = columns.get(i - 2);
      // Other hashes give other weights.
      boolean excused = column.rounded() && (!sameHashes || isClose(these[i], those[i]));
      if (!these[i].equals(those[i]) && !excused) {
        differing.add(column.name());
      }
    }
    if (differing.isEmpty()) {
      return sameHashes
          ? Optional.empty()
          : Optional.of("its values in other rows or another order");
    }
    return Optional.of("other values in " + String.join(", ", differing));
  }

  private static boolean isClose(String one, String other) {
    return !one.isEmpty()
        && !other.isEmpty()
        && Math.abs(Double.parseDouble(one) / Double.parseDouble(other) - 1) < ROUNDING;
  }
}
