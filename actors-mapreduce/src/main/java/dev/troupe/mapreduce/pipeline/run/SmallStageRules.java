package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.RowSteps;
import dev.troupe.mapreduce.pipeline.operator.Shuffle.Partitioning;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import java.util.function.ToLongFunction;

/**
 * Decides whether a stage reduces in one task, and which further stages that task runs. The plan
 * and the input's size decide, so the result is the same on every cluster.
 */
final class SmallStageRules {

  /** For so little input, further tasks would mostly add their own cost. */
  private static final long MAX_BYTES = 4 << 20;

  private SmallStageRules() {}

  /** Decides without a look at any file. A user who names the reduce tasks gets them. */
  static boolean mayBeSmall(Stage stage, Parameters parameters) {
    return stage.shuffle() != null
        && !parameters.asMap().containsKey(StageJob.REDUCERS)
        && !multipliesRows(stage);
  }

  static boolean isSmall(Stage stage, ToLongFunction<Stage.Feed> bytes) {
    long sum = 0;
    for (Stage.Feed feed : stage.feeds()) {
      sum += bytes.applyAsLong(feed);
      if (sum > MAX_BYTES) {
        return false;
      }
    }
    return true;
  }

  private static boolean multipliesRows(Stage stage) {
    return stage.flows().stream()
        .flatMap(flow -> flow.steps().stream())
        .anyMatch(step -> step instanceof RowSteps.FlatMapping || step instanceof BroadcastJoin);
  }

  /** The last of the stages that run in the reduce task of this small one. */
  static Stage last(Plan plan, Stage first) {
    Stage last = first;
    while (last.number() < plan.stages().size() && joinsTask(plan, last)) {
      last = plan.stage(last.number() + 1);
    }
    return last;
  }

  /** Whether the next stage is the only one to read this one, and reads nothing else. */
  private static boolean joinsTask(Plan plan, Stage stage) {
    Stage next = plan.stage(stage.number() + 1);
    Stage.Feed feed = next.feeds().get(0);
    return next.shuffle() != null
        && next.feeds().size() == 1
        && feed.origin() instanceof Stage.Earlier earlier
        && earlier.stage() == stage.number()
        && (feed.flow() == null || feed.flow().steps().isEmpty())
        && plan.stages().stream().flatMap(Stage::needs).filter(it -> it == stage.number()).count()
            == 1
        && !multipliesRows(next);
  }

  /** The steps behind a stage's shuffle, and then the map side of the next stage. */
  static Flow into(Stage next, Stage stage) {
    Flow ofNext = next.feeds().get(0).flow();
    return ofNext == null ? stage.after() : new Flow(stage.after().steps(), ofNext.end());
  }

  /** Whether it would have several reduce tasks if the user had named some. */
  static boolean divides(Stage stage) {
    Partitioning partitioning = stage.shuffle().partitioning();
    return partitioning != Partitioning.SINGLE
        && !(partitioning == Partitioning.RANGE
            && stage.feeds().stream().allMatch(feed -> feed.origin() instanceof Stage.Earlier));
  }
}
