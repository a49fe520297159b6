package dev.troupe.mapreduce.task.check;

import dev.troupe.mapreduce.task.Counters;
import java.util.Map;
import java.util.Optional;

/** Refuses a built-in job whose {@code input.field} no record has, as a misspelled name would. */
public final class AbsentField {

  /** The parameter that names the one column or field to look at. */
  public static final String FIELD = "input.field";

  /** The counter of lines of JSON in which that field is null or missing. */
  public static final String WITHOUT_FIELD = "records without the field";

  private AbsentField() {}

  /** Why a job with these counters must not commit; empty if it may. */
  public static Optional<String> refusal(
      Map<String, String> parameters, Map<String, Long> counters) {
    String field = parameters.get(FIELD);
    Long without = counters.get(WITHOUT_FIELD);
    return field != null
            && without != null
            && without.equals(counters.get(Counters.MAP_INPUT_RECORDS))
            && !field.equals(parameters.get(UnseenColumns.ABSENT))
        ? Optional.of(
            "no record has a value in the field %s; correct %s, or allow that with -D %s=%s"
                .formatted(field, FIELD, UnseenColumns.ABSENT, field))
        : Optional.empty();
  }
}
