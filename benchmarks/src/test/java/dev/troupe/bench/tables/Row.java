package dev.troupe.bench.tables;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A row of a small table, with its values by the names of their columns. */
public record Row(Map<String, Object> values) {

  public static List<Row> allOf(Path table) throws IOException {
    List<Row> all = new ArrayList<>();
    for (Path file : ParquetFiles.of(table)) {
      ParquetFiles.read(
          file,
          rows -> {
            Map<String, Object> values = new HashMap<>();
            for (Object value : rows.value()) {
              values.put(rows.columns().get(values.size()).name(), value);
            }
            all.add(new Row(values));
          });
    }
    return all;
  }

  /** Fails if the column repeats a value. */
  public static Map<Long, Row> byKey(Path table, String column) throws IOException {
    return allOf(table).stream().collect(Collectors.toMap(row -> row.number(column), row -> row));
  }

  public long number(String column) {
    return ((Number) values.get(column)).longValue();
  }

  public BigDecimal decimal(String column) {
    return (BigDecimal) values.get(column);
  }

  public LocalDate date(String column) {
    return (LocalDate) values.get(column);
  }

  public String text(String column) {
    return (String) values.get(column);
  }
}
