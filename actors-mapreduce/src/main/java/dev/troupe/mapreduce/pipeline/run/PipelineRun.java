package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.RereadInputs;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.InputCheck;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.input.InputWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/** Runs a plan as a chain, and adds up its stages' counters. */
@InternalApi
public final class PipelineRun {
  /** Fewer bytes are sorted by one task, which needs no sample. */
  private static final long SMALL_SORT_BYTES = 32 << 20;

  /** Smaller outputs wait for the chain's end, as a deletion would only hold up the next stage. */
  private static final long LARGE_OUTPUT_BYTES = 64 << 20;

  private static final int MOST_WARNINGS = 20;

  private final Plan plan;
  private final ChainRun chain;
  private final boolean needsNewWorkers;
  private final Map<Integer, Steps.Step> done = new TreeMap<>();
  private final SortedMap<String, Long> summary = new TreeMap<>();

  private PipelineRun(Plan plan, ChainRun chain, boolean needsNewWorkers) {
    this.needsNewWorkers = needsNewWorkers;
    this.plan = plan;
    this.chain = chain;
  }

  /** Returns the last stage, once it has ended. */
  public static Steps.Step run(ReviewedPlan reviewed, Steps steps) throws InterruptedException {
    if (!(steps instanceof ChainRun chain)) {
      throw new InvalidJobException("a pipeline needs the Steps that Troupe gives to a chain");
    }
    Plan plan = reviewed.plan();
    byte[] bytes = plan.toBytes();
    List<JobSpec> writers =
        plan.results().stream().map(it -> StageJob.writer(it, chain.parameters())).toList();
    chain.willWrite(writers.get(0)); // several make a new folder, whatever their kinds
    JobLoader classes = chain.backend().loader();
    List<String> warnings = new ArrayList<>(reviewed.warnings());
    warnings.forEach(classes::warnOnce); // they may explain a refusal of the input
    if (ListRun.of(chain.parameters()) == null) {
      plan.sources().forEach(source -> warnings.addAll(check(source, reviewed, chain)));
      classes
          .missingLibrary(reviewed.pipeline(), chain.parameters().asMap())
          .ifPresent(warnings::add);
      warnings.forEach(classes::warnOnce);
    }
    String path = chain.save(bytes);
    // All stages see the values that the first driver has captured, such as the time of day.
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Plan first =
        chain
            .backend()
            .writtenEarlier(path)
            .map(it -> Plan.of(it, loader, same -> same))
            .orElse(plan);
    PipelineRun run = new PipelineRun(first, chain, reviewed.needsNewWorkers());
    // Nobody may watch a run in the background begin, so its summary has them too.
    warnings.stream()
        .limit(MOST_WARNINGS)
        .forEach(text -> run.summary.put(InputWarnings.OF_PIPELINE + text, 1L));
    return run.run(path);
  }

  private Steps.Step run(String path) throws InterruptedException {
    Steps.Step last = null;
    for (Stage stage : plan.stages()) {
      checkBroadcasts(stage);
      long begun = System.nanoTime();
      last = run(stage, path, isSmallSort(stage));
      if (lacksItsFile(stage, last)) {
        last = run(stage, path, true);
      }
      done.put(stage.number(), last);
      // A stage that an earlier driver has run takes no time now.
      JobStatus job = chain.statusOf(last);
      long here = Duration.ofNanos(System.nanoTime() - begun).toMillis();
      count(
          stage, last, Duration.ofMillis(Math.max(here, job.endedMillis() - job.acceptedMillis())));
      deleteUnneeded(stage);
      if (stage.end() instanceof Destination.Result result && result.name() != null) {
        chain.keepAs(result.name(), last);
      }
    }
    return chain.summarized(last, plan.name(), summary);
  }

  private Steps.Step run(Stage stage, String path, boolean single) throws InterruptedException {
    StageJob job = new StageJob(plan, stage, path, done, single, chain.backend().outputForName());
    Map<String, String> parameters = job.inherited(chain.parameters(), chain.backend().output());
    if (needsNewWorkers) {
      parameters.put(JobFormat.NEEDS_TABLES, "true");
    }
    ListRun lists = ListRun.of(chain.parameters());
    if (lists != null) {
      lists.replaceMissingFormat(stage.number(), parameters);
    }
    List<String> inputs = inputs(stage);
    for (int i = 0; i < inputs.size(); i++) {
      if (stagesThatRead(inputs.get(i)) > 1) {
        parameters.put(RereadInputs.PREFIX + i, "true");
      }
    }
    return chain.runWith(job, inputs, parameters);
  }

  private long stagesThatRead(String input) {
    return plan.stages().stream()
        .filter(
            stage ->
                stage.feeds().stream()
                    .anyMatch(
                        feed ->
                            feed.origin() instanceof Node.Source source
                                && chain.inputs().get(source.position()).equals(input)))
        .count();
  }

  /** A stage that only maps has no task if it skips all files. A reduce task writes the columns. */
  private boolean lacksItsFile(Stage stage, Steps.Step step) {
    return stage.shuffle() == null
        && !step.counters().containsKey(StageJob.ROWS_IN)
        && ((Destination.Result) stage.end()).foldersBy().isEmpty();
  }

  private static List<String> check(Node.Source source, ReviewedPlan reviewed, ChainRun chain) {
    Map<String, String> parameters = new TreeMap<>(chain.parameters().asMap());
    if (reviewed.needsMicroseconds()) {
      parameters.put(InputCheck.MICROSECONDS, "true");
    }
    try {
      return chain
          .backend()
          .checkInput(
              chain.inputs().get(source.position()),
              source.kind() == InputKind.TABLE
                  ? Optional.of(source.type().raw())
                  : Optional.empty(),
              parameters)
          .stream()
          .map(text -> source.site() + ": " + text)
          .toList();
    } catch (InvalidJobException e) {
      throw source.site().mistake(e.getMessage(), e);
    }
  }

  private List<String> inputs(Stage stage) {
    return stage.feeds().stream()
        .map(
            feed ->
                feed.origin() instanceof Stage.Earlier earlier
                    ? done.get(earlier.stage()).folder()
                    : chain.inputs().get(((Node.Source) feed.origin()).position()))
        .toList();
  }

  private long bytesOf(int stage) {
    return done.get(stage).counter(Counters.REDUCE_OUTPUT_BYTES);
  }

  private boolean isSmallSort(Stage stage) {
    if (stage.shuffle() == null || stage.shuffle().partitioning() != Shuffle.Partitioning.RANGE) {
      return false;
    }
    long bytes = 0;
    for (Stage.Feed feed : stage.feeds()) {
      if (!(feed.origin() instanceof Stage.Earlier earlier)) {
        return false;
      }
      bytes += bytesOf(earlier.stage());
    }
    return bytes < SMALL_SORT_BYTES;
  }

  /** A task runs one flow, and holds all its broadcast tables. */
  private void checkBroadcasts(Stage stage) {
    long limit = Task.quarterOfHeap(chain.parameters());
    for (Flow flow : stage.flows()) {
      long memory = 0;
      for (BroadcastJoin join : flow.broadcasts().toList()) {
        long rows = done.get(join.stage()).counter(StageJob.ROWS_OUT);
        memory += BroadcastJoin.memory(rows, bytesOf(join.stage()));
        if (memory > limit) {
          throw BroadcastJoin.tooLarge(join.join().site(), limit);
        }
      }
    }
  }

  /**
   * The engine's records are blocks and partial states here, so its counts of them are left out.
   */
  private void count(Stage stage, Steps.Step step, Duration time) {
    String number =
        String.format(
            Locale.ROOT,
            "%" + String.valueOf(plan.stages().size()).length() + "s",
            String.valueOf(stage.number()));
    step.counters()
        .forEach(
            (name, value) -> {
              if (name.equals(StageJob.ROWS_IN) || name.equals(StageJob.ROWS_OUT)) {
                summary.put("stage " + number + " " + name, value);
              } else if (!name.matches("(map|combine|reduce) (in|out)put .*")) {
                summary.merge(name, value, Long::sum);
              }
            });
    summary.put("stage " + number + " milliseconds", time.toMillis());
  }

  private void deleteUnneeded(Stage ended) throws InterruptedException {
    Set<Integer> needed =
        plan.stages().stream()
            .skip(ended.number())
            .flatMap(Stage::needs)
            .collect(Collectors.toSet());
    for (int earlier : ended.needs().distinct().toList()) {
      if (!needed.contains(earlier) && bytesOf(earlier) >= LARGE_OUTPUT_BYTES) {
        chain.delete(done.get(earlier));
      }
    }
  }
}
