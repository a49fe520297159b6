package dev.troupe.mapreduce.task.decimal;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A file's note of the zeros with which its decimals were written. A {@code decimal(38, 18)} has
 * space for any later day's values, but stores 12.50 and 12.5 alike.
 *
 * @param scales by a column's path: for each number of digits that a fraction needs, how many it
 *     was written with
 */
public record WrittenScales(Map<String, int[]> scales) {

  /** The note's key in a file of Parquet. */
  public static final String KEY = "troupe.scales";

  /** Those of a file without the note. */
  public static final WrittenScales NONE = new WrittenScales(Map.of());

  public static WrittenScales parse(String note) {
    Map<String, int[]> scales = new TreeMap<>();
    JsonValue.parse(note)
        .asMap()
        .forEach(
            (path, list) ->
                scales.put(
                    path, list.asList().stream().mapToInt(one -> (int) one.asLong()).toArray()));
    return new WrittenScales(scales);
  }

  /** Gives the column's stored values the scales with which they were written. */
  public UnaryOperator<Object> restoring(Column column) {
    return Decimals.each(
        column,
        column.name(),
        (path, leaf) -> {
          int[] written = scales.getOrDefault(path, new int[0]);
          return leaf.isUsualDecimal() ? number -> restored(number, written, leaf) : null;
        });
  }

  private static BigDecimal restored(BigDecimal number, int[] written, Column column) {
    BigDecimal shortest = Decimals.shortest(number);
    int needed = shortest.scale();
    return needed < written.length && written[needed] > needed
        ? shortest.setScale(Math.min(written[needed], column.scale()))
        : shortest;
  }

  /** Passes the rows on, and before it closes their file, hands over the note if one is needed. */
  public static RowWriter noting(List<Column> columns, RowWriter file, Consumer<String> note) {
    WrittenScales seen = new WrittenScales(new TreeMap<>());
    List<UnaryOperator<Object>> watchers = columns.stream().map(seen::watching).toList();
    if (watchers.stream().allMatch(Decimals.AS_IT_IS::equals)) {
      return file;
    }
    return new RowWriter() {
      @Override
      public void write(Object[] row) throws IOException {
        file.write(row);
        for (int i = 0; i < row.length; i++) {
          var unused = watchers.get(i).apply(row[i]);
        }
      }

      @Override
      public void close() throws IOException {
        if (!seen.scales.isEmpty()) {
          note.accept(seen.toJson());
        }
        file.close();
      }
    };
  }

  private UnaryOperator<Object> watching(Column column) {
    return Decimals.each(
        column,
        column.name(),
        (path, leaf) -> leaf.isUsualDecimal() ? number -> add(path, number, leaf.scale()) : null);
  }

  private BigDecimal add(String path, BigDecimal number, int stored) {
    int scale = number.scale();
    int needed = scale > 0 && scale < stored ? Decimals.shortest(number).scale() : scale;
    if (needed < scale) {
      int[] written = scales.computeIfAbsent(path, first -> new int[stored]);
      written[needed] = Math.max(written[needed], scale);
    }
    return number;
  }

  private String toJson() {
    Map<String, Object> plain = new TreeMap<>();
    scales.forEach((path, written) -> plain.put(path, Arrays.stream(written).boxed().toList()));
    return PlainText.json(plain);
  }
}
