package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.RereadInputs;
import dev.troupe.mapreduce.migration.StageVersion;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.pipeline.type.Target;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.files.ListingRules;
import java.lang.invoke.SerializedLambda;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a plan as a chain, and adds up its stages' counters. */
public final class PipelineRun {
  /** Fewer bytes are sorted by one task, which needs no sample. */
  private static final long SMALL_SORT_BYTES = 32 << 20;

  /** Smaller outputs wait for the chain's end, as a deletion would only hold up the next stage. */
  private static final long LARGE_OUTPUT_BYTES = 64 << 20;

  private final Plan plan;
  private final ChainRun chain;
  private final Map<String, String> ofAllStages;
  private final Map<Integer, Steps.Step> done = new TreeMap<>();
  private final IdentityHashMap<Stage.Feed, Long> sizes = new IdentityHashMap<>();
  private final SortedMap<String, Long> summary = new TreeMap<>();

  private PipelineRun(Plan plan, ChainRun chain, Map<String, String> ofAllStages) {
    this.ofAllStages = new TreeMap<>(ofAllStages);
    this.ofAllStages.putAll(StageVersion.mark(plan));
    this.plan = plan;
    this.chain = chain;
  }

  /** Returns the last stage, once it has ended. */
  public static Steps.Step run(ReviewedPlan reviewed, Steps steps) throws InterruptedException {
    if (!(steps instanceof ChainRun chain)) {
      throw new InvalidJobException("a pipeline needs the Steps that Troupe gives to a chain");
    }
    Plan plan = reviewed.plan();
    JobLoader classes = chain.backend().loader();
    classes.uses(reviewed.pipeline());
    byte[] bytes = plan.toBytes(captured -> classes.uses(classOf(captured)));
    List<JobSpec> writers =
        plan.results().stream().map(it -> StageJob.writer(it, chain.parameters())).toList();
    chain.willWrite(writers.get(0)); // several make a new folder, whatever their kinds
    if (ListRun.of(chain.parameters()) == null) {
      plan.sources().forEach(source -> check(source, plan, chain));
      // Each input has a mapper of its own, so no stage would see that two have one file.
      if (reviewed.unitesInputs()
          && chain.inputs().size() > 1
          && chain.nextStepOfEarlierRun().isEmpty()) {
        ListingRules.checkOnce(
            chain.inputs(), chain.parameters().asMap(), chain.backend()::absoluteFiles);
      }
      classes.checkLibraries(reviewed.pipeline(), chain.parameters().asMap());
    }
    String path = chain.save(bytes);
    // All stages see the values that the first driver has captured, such as the time of day.
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Plan first = chain.backend().writtenEarlier(path).map(it -> Plan.of(it, loader)).orElse(plan);
    return new PipelineRun(first, chain, reviewed.ofAllStages()).run(path);
  }

  private static String classOf(Object captured) {
    if (captured instanceof SerializedLambda lambda) {
      return lambda.getCapturingClass();
    }
    return captured instanceof Target method ? method.owner() : captured.getClass().getName();
  }

  private Steps.Step run(String path) throws InterruptedException {
    Steps.Step last = null;
    int next = 1;
    while (next <= plan.stages().size()) {
      Stage stage = plan.stage(next);
      checkBroadcasts(stage);
      long begun = System.nanoTime();
      Optional<JoinHalves> halves = withFirstHalfDone(stage, path);
      Stage small = isSmall(stage, path) ? SmallStageRules.last(plan, stage) : null;
      Stage first = halves.map(JoinHalves::second).orElse(stage);
      StageJob job =
          new StageJob(plan, first, path, done, isSmallSort(stage), small, reducers(stage, path));
      last = run(job);
      if (lacksItsFile(stage, last)) {
        last = run(job(stage, path, true));
      }
      Stage end = job.last();
      done.put(end.number(), last);
      List<Steps.Step> jobs =
          halves.isPresent() ? List.of(done.get(halves.get().gathered()), last) : List.of(last);
      count(stage.number(), end.number(), jobs, Duration.ofNanos(System.nanoTime() - begun));
      deleteUnneeded(stage, halves);
      if (end.end() instanceof Destination.Result result && result.name() != null) {
        chain.keepAs(result.name(), last);
      }
      next = end.number() + 1;
    }
    return chain.summarized(last, plan.name(), summary);
  }

  /** The input's size and the cluster version may have changed since an earlier driver's run. */
  private boolean isSmall(Stage stage, String path) {
    return SmallStageRules.mayBeSmall(stage, chain.parameters())
        && chain
            .nextStepOfEarlierRun()
            .map(step -> step.name().endsWith(PipelineStage.IN_ONE_TASK))
            .orElseGet(
                () ->
                    chain.backend().runsSmallStages()
                        && SmallStageRules.isSmall(
                            stage, feed -> bytesOf(feed, job(stage, path, false))));
  }

  private int reducers(Stage stage, String path) {
    if (!LargeStageRules.mayGrow(stage, chain.parameters())) {
      return StageJob.USUAL_REDUCERS;
    }
    Optional<JobStatus> earlier = chain.nextStepOfEarlierRun();
    if (earlier.isPresent()) {
      return LargeStageRules.reducersOfJob(earlier.get().name());
    }
    // A driver of release 0.6 could not go on with such a stage.
    return chain.backend().runsSmallStages()
        ? LargeStageRules.reducers(
            stage.feeds().stream().mapToLong(feed -> bytesOf(feed, job(stage, path, false))).sum())
        : StageJob.USUAL_REDUCERS;
  }

  /** Empty if the stage is to run whole. */
  private Optional<JoinHalves> withFirstHalfDone(Stage stage, String path)
      throws InterruptedException {
    JoinHalves join = JoinHalves.of(plan, stage).orElse(null);
    if (join == null || !JoinFilterRules.mayHelp(plan, join, chain.inputs(), chain.parameters())) {
      return Optional.empty();
    }
    StageJob first = job(join.first(), path, false);
    // The inputs' sizes may have changed since an earlier driver has decided.
    boolean pays =
        chain
            .nextStepOfEarlierRun()
            .map(step -> step.name().contains(PipelineStage.PREPARES))
            .orElseGet(
                () ->
                    JoinFilterRules.pays(
                        join, feed -> bytesOf(feed, job(stage, path, false)), chain.parameters()));
    if (!pays) {
      return Optional.empty();
    }
    done.put(join.gathered(), run(first));
    return Optional.of(join);
  }

  private long bytesOf(Stage.Feed feed, StageJob job) {
    if (feed.origin() instanceof Stage.Earlier earlier) {
      return bytesOf(earlier.stage());
    }
    JobSpec spec =
        JobBuilder.describe(job, inputs(job.stage()), "/out", parameters(job), Optional.empty());
    int position = job.stage().feeds().indexOf(feed);
    return sizes.computeIfAbsent(
        feed, unknown -> chain.backend().bytesToRead(MapperInputs.of(spec).get(position)));
  }

  private Steps.Step run(StageJob job) throws InterruptedException {
    return chain.runWith(job, inputs(job.stage()), parameters(job));
  }

  private StageJob job(Stage stage, String path, boolean single) {
    return new StageJob(plan, stage, path, done, single, null, StageJob.USUAL_REDUCERS);
  }

  private Map<String, String> parameters(StageJob job) {
    Stage stage = job.stage();
    Map<String, String> parameters = job.inherited(chain.parameters(), chain.backend().output());
    parameters.putAll(ofAllStages);
    ListRun lists = ListRun.of(chain.parameters());
    if (lists != null && job.last().end() instanceof Destination.Result) {
      lists.replaceMissingFormat(job.last().number(), parameters);
    }
    List<String> inputs = inputs(stage);
    for (int i = 0; i < inputs.size(); i++) {
      if (stagesThatRead(inputs.get(i)) > 1) {
        parameters.put(RereadInputs.PREFIX + i, "true");
      }
    }
    return parameters;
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
        && !(stage.end() instanceof Destination.Result result && !result.foldersBy().isEmpty());
  }

  private static void check(Node.Source source, Plan plan, ChainRun chain) {
    Map<String, String> parameters = chain.parameters().asMap();
    Optional<Class<?>> row =
        source.kind() == InputKind.TABLE ? Optional.of(source.type().raw()) : Optional.empty();
    List<Node.Source> alike =
        plan.sources().stream().filter(other -> other.type().equals(source.type())).toList();
    try {
      chain.backend().checkInput(chain.inputs().get(source.position()), row, parameters);
      if (row.isPresent() && source.equals(alike.get(alike.size() - 1))) {
        List<String> inputs =
            alike.stream().map(one -> chain.inputs().get(one.position())).distinct().toList();
        chain.backend().checkOptionals(inputs, row.get(), parameters);
      }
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
    boolean onlyMaps = stage > 0 && plan.stage(stage).shuffle() == null;
    return done.get(stage)
        .counter(onlyMaps ? Counters.MAP_OUTPUT_BYTES : Counters.REDUCE_OUTPUT_BYTES);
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
   * The time of stages that have shared a task counts for the last of them.
   */
  private void count(int first, int last, List<Steps.Step> jobs, Duration here) {
    long millis = 0;
    for (Steps.Step step : jobs) {
      step.counters()
          .forEach(
              (name, value) -> {
                if (name.equals(StageJob.ROWS_IN) || name.equals(StageJob.ROWS_OUT)) {
                  int stage = name.equals(StageJob.ROWS_IN) ? first : last;
                  summary.merge(counter(stage, name), value, Long::sum);
                } else if (name.matches(StageJob.ROWS_INTO + "\\d{1,9}")) {
                  int stage = Integer.parseInt(name.substring(StageJob.ROWS_INTO.length()));
                  summary.put(counter(stage - 1, StageJob.ROWS_OUT), value);
                  summary.put(counter(stage, StageJob.ROWS_IN), value);
                } else if (!name.matches("(map|combine|reduce) (in|out)put .*")) {
                  summary.merge(name, value, Long::sum);
                }
              });
      JobStatus job = chain.statusOf(step);
      millis += job.endedMillis() - job.acceptedMillis();
    }
    // A stage that an earlier driver has run takes no time now.
    summary.put(counter(last, "milliseconds"), Math.max(here.toMillis(), millis));
  }

  /** Pads the number, so that the names sort by it. */
  private String counter(int stage, String name) {
    int digits = String.valueOf(plan.stages().size()).length();
    return String.format(Locale.ROOT, "stage %" + digits + "s %s", String.valueOf(stage), name);
  }

  private void deleteUnneeded(Stage ended, Optional<JoinHalves> halves)
      throws InterruptedException {
    Set<Integer> needed =
        plan.stages().stream()
            .skip(ended.number())
            .flatMap(Stage::needs)
            .collect(Collectors.toSet());
    Stream<Integer> read = Stream.concat(ended.needs(), halves.stream().map(JoinHalves::gathered));
    for (int earlier : read.distinct().toList()) {
      if (!needed.contains(earlier) && bytesOf(earlier) >= LARGE_OUTPUT_BYTES) {
        chain.delete(done.get(earlier));
      }
    }
  }
}
