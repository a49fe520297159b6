package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Keeps a run from emptying a table because its input has not arrived. The jobs' counters tell that
 * from a result which is rightly empty, as that of a filter which no row passes.
 */
public final class EmptyInputs {

  /** Lets a run replace rows although its input has none. */
  public static final String ALLOW = "output.allow-empty";

  /** The commit's parameter that says why the run must not replace rows. */
  private static final String CAUSE = "job.output.empty-input";

  /** The commit's parameter that says that a run with a range has skipped records. */
  private static final String SKIPPED = "job.output.has-skipped";

  private final List<String> empty = new ArrayList<>();
  private boolean anyRows;
  private boolean anySkipped;

  /** Whether the user has said that the input may be empty, or has stated a range. */
  public static boolean areAllowed(Map<String, String> parameters) {
    return isAsked(parameters) || RunRange.isIn(parameters);
  }

  private static boolean isAsked(Map<String, String> parameters) {
    return new Parameters(parameters).choice(ALLOW, "false", "true").equals("true");
  }

  /**
   * Takes note of one job of the run.
   *
   * @param isOwn tells the inputs that the run itself has written
   */
  public EmptyInputs add(List<String> inputs, Predicate<String> isOwn, Map<String, Long> counters) {
    anySkipped |= counters.getOrDefault(Counters.SKIPPED_RECORDS, 0L) > 0;
    boolean several =
        counters.keySet().stream().anyMatch(name -> name.startsWith(Counters.OF_INPUT));
    for (int i = 0; i < inputs.size(); i++) {
      // What a filter has spared the job had rows.
      long rows =
          counters.getOrDefault(Counters.SKIPPED_FILES, 0L)
              + counters.getOrDefault(Counters.SKIPPED_ROW_GROUPS, 0L)
              + counters.getOrDefault(
                  several ? Counters.OF_INPUT + (i + 1) : Counters.MAP_INPUT_RECORDS, 0L);
      if (!isOwn.test(inputs.get(i))) {
        anyRows |= rows > 0;
        if (rows == 0) {
          empty.add(inputs.get(i));
        }
      }
    }
    return this;
  }

  /**
   * The parameters that the run's commit gets.
   *
   * @param result the counters of the job that has written the output
   */
  public Map<String, String> forCommit(Map<String, String> parameters, Map<String, Long> result) {
    boolean all = WriteMode.of(parameters) == WriteMode.REPLACE_ALL;
    boolean noResult =
        result.getOrDefault(
                Counters.REDUCE_OUTPUT_RECORDS,
                result.getOrDefault(Counters.MAP_OUTPUT_RECORDS, 0L))
            == 0;
    if (anySkipped && noResult) {
      return Map.of(CAUSE, "the run has skipped bad records, and has no row left");
    } else if (all && !empty.isEmpty() && (noResult || !anyRows)) {
      return Map.of(CAUSE, "the input " + empty.get(empty.size() - 1) + " has no rows");
    }
    return anySkipped && RunRange.isIn(parameters) ? Map.of(SKIPPED, "true") : Map.of();
  }

  /** Refuses a run that would empty a folder of its range, whose rows it may have skipped. */
  static void checkEmptied(TableWrite write, String folder) {
    if (write.parameters().containsKey(SKIPPED)) {
      refuse(write, "the run has skipped bad records, and has no row left for " + folder);
    }
  }

  /** Refuses such a run, which is about to replace rows. */
  static void check(TableWrite write) {
    if (write.parameters().containsKey(CAUSE)) {
      refuse(write, write.parameters().get(CAUSE));
    }
  }

  private static void refuse(TableWrite write, String cause) {
    if (!isAsked(write.parameters())) {
      throw new InvalidJobException(
          "%s, so %s is unchanged; -D %s=true replaces its rows all the same"
              .formatted(cause, write.table(), ALLOW));
    }
  }
}
