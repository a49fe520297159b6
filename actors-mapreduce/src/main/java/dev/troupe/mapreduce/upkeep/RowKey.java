package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.math.BigDecimal;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Takes the values of some columns from rows, as texts that are equal where the values are. */
final class RowKey {
  /** The parameter with the columns, which have the table's types. */
  static final String COLUMNS = "job.table.key-columns";

  /** Of a digest. With 128 bits, no two keys share one by chance. */
  static final int DIGITS = 32;

  private final List<Column> columns;
  private final MessageDigest sha;
  private List<Column> bound;
  private int[] places;

  RowKey(Parameters parameters) {
    columns = ColumnLists.parse(parameters.asMap().get(COLUMNS));
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** The table's columns of exactly these names. One without a type is compared as text. */
  static List<Column> columns(TableState table, Collection<String> names) {
    List<String> all = ColumnNames.of(table.shape().columns());
    List<Column> found = new ArrayList<>();
    for (String name : names) {
      if (!all.contains(name)) {
        throw new InvalidJobException(
            "%s has no column '%s', only %s"
                .formatted(table.path(), name, BadValue.shortened(all.toString(), 400)));
      }
      Column column = table.shape().columns().get(all.indexOf(name));
      if (!column.children().isEmpty()) {
        throw new InvalidJobException(
            "the column %s is a %s, and only single values are compared"
                .formatted(name, column.typeName()));
      }
      found.add(column.isUntyped() ? Column.of(name, Column.Kind.STRING) : column);
    }
    return found;
  }

  /** The parameters by which a mapper reads only these columns. */
  static Map<String, String> parameters(Class<?> mapper, List<Column> columns) {
    return Map.of(
        COLUMNS,
        ColumnLists.text(columns),
        TableParameters.COLUMNS + mapper.getName(),
        TableParameters.componentList(ColumnNames.of(columns)));
  }

  static String text(Object value) {
    if (value instanceof BigDecimal number) {
      return number.stripTrailingZeros().toPlainString();
    }
    // The sum has no negative zero.
    return PlainText.of(
        value instanceof Double || value instanceof Float
            ? (Object) (((Number) value).doubleValue() + 0.0)
            : value);
  }

  List<String> names() {
    return ColumnNames.of(columns);
  }

  /** Null stands for a missing value. */
  @SuppressWarnings("ReferenceEquality") // The rows of a file share their list.
  List<String> of(AnyRow row, String file) {
    if (row.columns() != bound) {
      bound = row.columns();
      places =
          columns.stream()
              .mapToInt(column -> place(ColumnNames.of(bound), column.name()))
              .toArray();
    }
    String[] texts = new String[places.length];
    try {
      for (int i = 0; i < places.length; i++) {
        Object value =
            places[i] < 0
                ? null
                : new Conversion(row.sources().get(places[i]), Conversion.Aim.FOUND)
                    .field(row.values()[places[i]], columns.get(i));
        texts[i] = value == null ? null : text(value);
      }
    } catch (BadValue e) {
      throw new InvalidJobException(file + ": " + e.getMessage(), e);
    }
    return Arrays.asList(texts);
  }

  private static int place(List<String> names, String name) {
    return names.indexOf(
        names.contains(name)
            ? name
            : names.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name));
  }

  String digest(List<String> texts) {
    return HexFormat.of()
        .formatHex(sha.digest(PlainText.json(texts).getBytes(UTF_8)), 0, DIGITS / 2);
  }
}
