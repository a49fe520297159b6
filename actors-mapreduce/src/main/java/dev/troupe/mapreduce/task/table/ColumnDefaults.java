package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import java.util.List;
import java.util.Map;

/**
 * Keeps a conversion from writing null where its table has a DEFAULT. That is an expression of
 * Spark's SQL, so the input has to bring the value.
 */
public record ColumnDefaults(List<String> names) {
  private static final String PARAMETER = "job.output.defaults";

  public Map<String, String> toParameters() {
    return names.isEmpty() ? Map.of() : Map.of(PARAMETER, PlainText.json(names));
  }

  /** Those among the columns that the job writes. */
  static ColumnDefaults of(Parameters parameters, List<Column> written) {
    return new ColumnDefaults(
        JsonValue.parse(parameters.get(PARAMETER, "[]")).asList().stream()
            .map(JsonValue::asString)
            .filter(ColumnNames.of(written)::contains)
            .toList());
  }

  /** Throws a {@link BadValue} that names a column which the row lacks. */
  void check(AnyRow row, Map<String, Integer> places) {
    for (int i = 0; i < names.size(); i++) {
      Integer place = places.get(names.get(i));
      if (row.columns().stream().noneMatch(own -> place.equals(places.get(own.name())))) {
        throw new BadValue(
                "the input lacks it, and Troupe does not compute the table's DEFAULT; give each row a value, or null")
            .in(names.get(i));
      }
    }
  }
}
