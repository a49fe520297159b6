package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.PlainText;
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

  /** The parameter with the table's columns whose names are like those of the key. */
  private static final String NAMESAKES = "job.table.key-namesakes";

  /** Of a digest. With 128 bits, no two keys share one by chance. */
  static final int DIGITS = 32;

  private static final String ADVICE =
      ", so its rows cannot be compared, and nothing was changed; first rewrite the table with one name and one type for that column";

  private final List<Column> columns;
  private final List<String> namesakes;
  private final MessageDigest sha;
  private List<Column> bound;
  private int[] places;

  RowKey(Parameters parameters) {
    columns = ColumnLists.parse(parameters.asMap().get(COLUMNS));
    namesakes =
        JsonValue.parse(parameters.asMap().get(NAMESAKES)).asList().stream()
            .map(JsonValue::asString)
            .toList();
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

  /** The parameters from which a task makes this key. */
  static Map<String, String> parameters(TableState table, List<Column> key) {
    List<String> names = ColumnNames.of(key);
    return Map.of(
        COLUMNS,
        ColumnLists.text(key),
        NAMESAKES,
        PlainText.json(
            ColumnNames.of(table.shape().columns()).stream()
                .filter(name -> ColumnNames.haveOneInCommon(names, List.of(name)))
                .toList()));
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
  List<String> of(AnyRow row, String file) {
    return texts(values(row, file));
  }

  static List<String> texts(List<Object> values) {
    String[] texts = new String[values.size()];
    Arrays.setAll(texts, i -> values.get(i) == null ? null : text(values.get(i)));
    return Arrays.asList(texts);
  }

  @SuppressWarnings("ReferenceEquality") // The rows of a file share their list.
  private List<Object> values(AnyRow row, String file) {
    Object[] values = new Object[columns.size()];
    try {
      if (row.columns() != bound) {
        places =
            columns.stream()
                .mapToInt(column -> place(ColumnNames.of(row.columns()), column.name()))
                .toArray();
        bound = row.columns();
      }
      for (int i = 0; i < places.length; i++) {
        values[i] =
            places[i] < 0
                ? null
                : new Conversion(row.sources().get(places[i]), Conversion.Aim.FOUND)
                    .field(row.values()[places[i]], columns.get(i));
      }
    } catch (BadValue e) {
      throw new InvalidJobException(file + ": " + e.getMessage(), e);
    }
    return Arrays.asList(values);
  }

  /**
   * The values of a row of the table. It refuses a file that stores a key in a type whose values
   * would not equal the table's, as 17.0 is not the text 17, and the float 0.1 not the double.
   */
  List<Object> ofStored(AnyRow row, String file) {
    List<Object> values = values(row, file);
    for (int i = 0; i < places.length; i++) {
      Object value = places[i] < 0 ? null : row.values()[places[i]];
      Column column = columns.get(i);
      boolean comparable =
          switch (column.kind()) {
            case STRING -> value instanceof String || value instanceof byte[];
            case DOUBLE -> !(value instanceof Float);
            default -> true;
          };
      if (values.get(i) != null && !comparable) {
        throw new InvalidJobException(
            "%s stores the column %s as %s, and the table's newest files as %s%s"
                .formatted(
                    file,
                    column.name(),
                    value.getClass().getSimpleName(),
                    column.typeName(),
                    ADVICE));
      }
    }
    return values;
  }

  /** All readers ignore a name's case, but only some take {@code orderId} for {@code order_id}. */
  private int place(List<String> names, String name) {
    if (names.contains(name)) {
      return names.indexOf(name);
    }
    List<String> unknown = names.stream().filter(one -> !namesakes.contains(one)).toList();
    int like = ColumnNames.find(unknown, name);
    if (like >= 0 && !unknown.get(like).equalsIgnoreCase(name)) {
      throw new BadValue("this file has '%s' instead%s".formatted(unknown.get(like), ADVICE))
          .in(name);
    }
    return like < 0 ? -1 : names.indexOf(unknown.get(like));
  }

  String digest(List<String> texts) {
    return HexFormat.of()
        .formatHex(sha.digest(PlainText.json(texts).getBytes(UTF_8)), 0, DIGITS / 2);
  }
}
