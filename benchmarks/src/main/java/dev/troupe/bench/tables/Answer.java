package dev.troupe.bench.tables;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The few rows that a system has answered, in their order. Numbers are compared by value, whatever
 * their type and scale.
 */
public record Answer(List<List<Object>> rows) {

  /** Spark rounds a mean to six places, and the others give doubles. */
  private static final double MEAN_TOLERANCE = 1e-6;

  /** A value that need not be exactly equal. */
  public record Mean(double value) {}

  /** Stands for an output that is too large to keep. */
  public static Answer ofDigest(String digest) {
    return new Answer(List.of(List.of(digest)));
  }

  /** Reads a folder of Parquet. The names of the columns with means begin with "mean". */
  public static Answer read(Path folder) throws IOException {
    List<List<Object>> all = new ArrayList<>();
    for (Path file : ParquetFiles.of(folder)) {
      ParquetFiles.read(
          file,
          rows -> {
            List<Object> row = new ArrayList<>();
            for (Object value : rows.value()) {
              boolean mean = rows.columns().get(row.size()).name().startsWith("mean");
              row.add(mean && value instanceof Number n ? new Mean(n.doubleValue()) : value);
            }
            all.add(row);
          });
    }
    return new Answer(all);
  }

  /** Describes the first difference from another answer, if there is one. */
  public Optional<String> differenceFrom(Answer other) {
    if (rows.size() != other.rows.size()) {
      return Optional.of(rows.size() + " rows, not " + other.rows.size());
    }
    for (int i = 0; i < rows.size(); i++) {
      if (!rowsAgree(rows.get(i), other.rows.get(i))) {
        return Optional.of("row " + (i + 1) + " is " + rows.get(i) + ", not " + other.rows.get(i));
      }
    }
    return Optional.empty();
  }

  private static boolean rowsAgree(List<Object> one, List<Object> other) {
    boolean agree = one.size() == other.size();
    for (int i = 0; agree && i < one.size(); i++) {
      agree = valuesAgree(one.get(i), other.get(i));
    }
    return agree;
  }

  private static boolean valuesAgree(Object one, Object other) {
    if (one instanceof Mean a && other instanceof Mean b) {
      return Math.abs(a.value - b.value) <= MEAN_TOLERANCE;
    }
    if (one instanceof Number a && other instanceof Number b) {
      return new BigDecimal(a.toString()).compareTo(new BigDecimal(b.toString())) == 0;
    }
    return Objects.equals(one, other);
  }
}
