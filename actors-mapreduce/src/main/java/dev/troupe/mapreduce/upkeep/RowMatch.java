package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.where.Comparison;
import dev.troupe.mapreduce.where.Conditions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells a task the rows that a deletion or an upsert takes out of a table. */
public final class RowMatch {
  /** The parameter of a deletion with its {@link Conditions}, in JSON. */
  private static final String WHERE = "job.table.where";

  /**
   * In its place if they only name values, which workers of 0.6 take too: for each column of the
   * {@link RowKey} its texts, in JSON.
   */
  private static final String VALUES = "job.table.values";

  /** The side file of an upsert: the sorted digests of its keys, one on each line. */
  static final String KEYS = "table-keys";

  /** So many lines fit into one mapped buffer. */
  static final long MAX_KEYS = 60_000_000;

  private static final int LINE = RowKey.DIGITS + 1;

  private final RowKey key;
  private final Predicate<List<Object>> matches;

  private RowMatch(RowKey key, Predicate<List<Object>> matches) {
    this.key = key;
    this.matches = matches;
  }

  /** The parameters by which a deletion's tasks get its conditions. */
  static Map<String, String> parameters(
      List<Comparison> comparisons, List<Column> columns, Map<String, String> given) {
    if (comparisons.stream().allMatch(one -> one.operator() == Comparison.Operator.EQUAL)) {
      Conditions conditions = new Conditions(comparisons, columns, given);
      return Map.of(
          VALUES,
          PlainText.json(
              IntStream.range(0, columns.size())
                  .mapToObj(i -> RowKey.texts(List.copyOf(conditions.valuesOf(i))))
                  .toList()));
    }
    List<List<String>> each =
        comparisons.stream()
            .map(
                one ->
                    List.of(one.column(), one.operator().name(), Objects.toString(one.value(), "")))
            .toList();
    return Map.of(
        WHERE,
        PlainText.json(
            List.of(each, ColumnLists.text(columns), given.getOrDefault(Conditions.ZONE, ""))));
  }

  private static Conditions conditions(List<JsonValue> where) {
    String zone = where.get(2).asString();
    return new Conditions(
        where.get(0).asList().stream()
            .map(JsonValue::asList)
            .map(
                one ->
                    new Comparison(
                        one.get(0).asString(),
                        Comparison.Operator.valueOf(one.get(1).asString()),
                        one.get(2).asString()))
            .toList(),
        ColumnLists.parse(where.get(1).asString()),
        zone.isEmpty() ? Map.of() : Map.of(Conditions.ZONE, zone));
  }

  /** A missing value matches no text. */
  private static RowMatch byTexts(RowKey key, Predicate<List<String>> matches) {
    return new RowMatch(
        key, values -> !values.contains(null) && matches.test(RowKey.texts(values)));
  }

  /** Empty if the job takes out no rows. */
  public static Optional<RowMatch> of(Parameters parameters) {
    if (!parameters.asMap().containsKey(RowKey.COLUMNS)) {
      return Optional.empty();
    }
    RowKey key = new RowKey(parameters);
    if (parameters.asMap().containsKey(WHERE)) {
      return Optional.of(
          new RowMatch(
              key, conditions(JsonValue.parse(parameters.asMap().get(WHERE)).asList())::test));
    } else if (parameters.asMap().containsKey(VALUES)) {
      List<Set<String>> values =
          JsonValue.parse(parameters.asMap().get(VALUES)).asList().stream()
              .map(
                  texts ->
                      texts.asList().stream().map(JsonValue::asString).collect(Collectors.toSet()))
              .toList();
      return Optional.of(
          byTexts(
              key,
              texts ->
                  IntStream.range(0, texts.size())
                      .allMatch(i -> values.get(i).contains(texts.get(i)))));
    }
    // Mapped, so that a task's heap does not grow with the keys.
    try (FileChannel file = FileChannel.open(SideFiles.find(parameters, KEYS))) {
      ByteBuffer digests = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
      return Optional.of(byTexts(key, texts -> contains(digests, key.digest(texts))));
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private static boolean contains(ByteBuffer lines, String digest) {
    ByteBuffer wanted = ByteBuffer.wrap(digest.getBytes(UTF_8));
    int low = 0;
    int high = lines.limit() / LINE - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = lines.slice(middle * LINE, RowKey.DIGITS).compareTo(wanted);
      if (order == 0) {
        return true;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return false;
  }

  /** Whether this row of the file goes. */
  public boolean test(AnyRow row, String file) {
    return matches.test(key.ofStored(row, file));
  }
}
