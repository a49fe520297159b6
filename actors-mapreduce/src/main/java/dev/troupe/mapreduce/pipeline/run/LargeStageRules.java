package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.operator.Shuffle.Partitioning;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives a large stage more reduce tasks, so that it can use more cores and each task sorts less.
 * The input's size decides, so the result is the same on every cluster.
 */
final class LargeStageRules {
  private static final long BYTES_PER_TASK = 128 << 20;

  /** A join's buckets are dealt out evenly to a power of two up to this. */
  private static final int MAX_TASKS = 64;

  private static final Pattern SUFFIX = Pattern.compile(", in (\\d{1,2}) tasks$");

  private LargeStageRules() {}

  /** Decides without a look at any file. */
  static boolean mayGrow(Stage stage, Parameters parameters) {
    return stage.shuffle() != null
        && stage.shuffle().partitioning() != Partitioning.SINGLE
        && !parameters.asMap().containsKey(StageJob.REDUCERS);
  }

  static int reducers(long bytes) {
    int tasks = StageJob.USUAL_REDUCERS;
    while (tasks < MAX_TASKS && bytes > tasks * BYTES_PER_TASK) {
      tasks *= 2;
    }
    return tasks;
  }

  /** Ends the job's name, from which a later driver learns the number. */
  static String suffix(int reducers) {
    return reducers > StageJob.USUAL_REDUCERS ? ", in " + reducers + " tasks" : "";
  }

  static int reducersOfJob(String name) {
    Matcher suffix = SUFFIX.matcher(name);
    return suffix.find() ? Integer.parseInt(suffix.group(1)) : StageJob.USUAL_REDUCERS;
  }
}
