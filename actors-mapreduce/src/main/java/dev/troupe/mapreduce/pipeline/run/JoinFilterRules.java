package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.join.JoinKind;
import dev.troupe.mapreduce.pipeline.join.KeyGathering;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.RowSteps;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.operator.Where;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.task.input.InputParameters;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Decides whether a join runs as {@link JoinHalves}. The result is the same either way. */
final class JoinFilterRules {

  private static final String PARAMETER = "job.join-filter";
  private static final String AUTO = "auto";
  private static final String NEVER = "never";
  private static final String ALWAYS = "always";

  /** To shuffle less takes about as long as the further job. */
  private static final long MIN_LEFT_BYTES = 64 << 20;

  /** The right rows are stored once more, which must cost little if all left rows match. */
  private static final int MIN_RATIO = 3;

  /** One task takes the hashes of all right rows, and more would mostly overfill the filter. */
  private static final long MAX_RIGHT_BYTES = 8L << 30;

  /** Leaves space for the largest filter beside a task's broadcast tables and buffers. */
  private static final long MIN_QUARTER_OF_HEAP = 32 << 20;

  private JoinFilterRules() {}

  /** Throws an {@link IllegalArgumentException} for a value that it does not know. */
  static String mode(Parameters parameters) {
    return parameters.choice(PARAMETER, AUTO, NEVER, ALWAYS);
  }

  /** Decides from the plan and the parameters alone, without a look at any file. */
  static boolean mayHelp(Plan plan, JoinHalves join, List<String> inputs, Parameters parameters) {
    String mode = mode(parameters);
    // Two jobs could read two versions of an input that both tables have.
    if (mode.equals(NEVER)
        || InputParameters.maxRecord(parameters) < KeyGathering.MIN_PIECE
        || !Collections.disjoint(paths(join.left(), inputs), paths(join.right(), inputs))) {
      return false;
    }
    if (mode.equals(ALWAYS)) {
      return true;
    }
    Set<Integer> filtered = filteredStages(plan);
    return Task.quarterOfHeap(parameters) >= MIN_QUARTER_OF_HEAP
        && join.right().stream().allMatch(feed -> isFiltered(feed, filtered));
  }

  /** Whether the tables' sizes are worth a further job. It asks for as few as it can. */
  static boolean pays(JoinHalves join, ToLongFunction<Stage.Feed> bytes, Parameters parameters) {
    if (mode(parameters).equals(ALWAYS)) {
      return true;
    }
    long left = join.left().stream().filter(feed -> feed.flow() != null).mapToLong(bytes).sum();
    return left >= MIN_LEFT_BYTES
        && join.right().stream().mapToLong(bytes).sum()
            <= Math.min(MAX_RIGHT_BYTES, left / MIN_RATIO);
  }

  private static List<String> paths(List<Stage.Feed> feeds, List<String> inputs) {
    return feeds.stream()
        .map(Stage.Feed::origin)
        .filter(Node.Source.class::isInstance)
        .map(source -> inputs.get(((Node.Source) source).position()))
        .toList();
  }

  /** The stages whose output may lack keys that the pipeline's inputs have. */
  private static Set<Integer> filteredStages(Plan plan) {
    Set<Integer> filtered = new HashSet<>();
    for (Stage stage : plan.stages()) {
      if (stage.feeds().stream().anyMatch(feed -> isFiltered(feed, filtered))
          || (stage.shuffle() instanceof OrderedRows rows && rows.isTopOfAll())
          || drops(stage.after(), filtered)) {
        filtered.add(stage.number());
      }
    }
    return filtered;
  }

  private static boolean isFiltered(Stage.Feed feed, Set<Integer> filtered) {
    return drops(feed.flow(), filtered)
        || (feed.origin() instanceof Stage.Earlier earlier && filtered.contains(earlier.stage()));
  }

  private static boolean drops(Flow flow, Set<Integer> filtered) {
    return flow != null
        && flow.steps().stream()
            .anyMatch(
                step ->
                    step instanceof Where
                        || step instanceof RowSteps.Filtering
                        || (step instanceof BroadcastJoin join
                            && join.join().kind() == JoinKind.INNER
                            && filtered.contains(join.stage())));
  }
}
