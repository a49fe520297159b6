package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.output.OutputRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real child JVMs: what their classes do ends them at most, and is told as what it is. */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class ProcessTaskRunnerTest {

  private static final ChildSettings SETTINGS =
      ChildSettings.of(
          ConfigFactory.parseString(
                  "troupe.mapreduce.task { log-limit = 100KiB, check-interval = 20ms }")
              .withFallback(ConfigFactory.parseResources("reference.conf")));

  @TempDir Path folder;
  private Path input;
  private ProcessTaskRunner runner;
  private SplitRun files;

  @BeforeEach
  void start() throws IOException {
    input = Files.writeString(folder.resolve("input"), "good\nbad\nend");
    runner = TestRunners.of(folder.resolve("children"), SETTINGS);
    files = new SplitRun(runner, folder, 1 << 20);
  }

  @AfterEach
  void close() {
    runner.close();
  }

  private MapTask task(Class<? extends Mapper<?, ?, ?, ?>> mapper, Map<String, String> parameters)
      throws IOException {
    JobSpec job = TestJobs.spec(TestJobs.of(mapper), input, folder.resolve("out"), parameters);
    return files.mapTask(job, 0, LocalSplits.of(job, 1 << 20).get(0));
  }

  private Fault fault(Class<? extends Mapper<?, ?, ?, ?>> mapper, String... parameters)
      throws IOException {
    MapTask task =
        task(mapper, parameters.length == 0 ? Map.of() : Map.of(parameters[0], parameters[1]));
    TaskFailure failure =
        catchThrowableOfType(
            TaskFailure.class, () -> SplitRun.await(runner.map(task, progress -> {})));
    return failure.fault();
  }

  @Test
  void aJobInChildrenGivesWhatTheSequentialRunGives() throws Exception {
    Path text = Files.writeString(folder.resolve("text"), "the cat\nsees the dog\n".repeat(500));
    Path output = folder.resolve("sequential");
    LocalRunner.run(
        TestJobs.spec(new WordCount(), text, output, Map.of()), getClass().getClassLoader());
    List<String> parts =
        new SplitRun(runner, folder, 3_000)
            .run(TestJobs.spec(new WordCount(), text, output, Map.of()));
    for (int i = 0; i < parts.size(); i++) {
      assertThat(parts.get(i)).isEqualTo(Files.readString(output.resolve(LocalRunner.partName(i))));
    }
    assertThat(String.join("", parts)).contains("cat\t500\n", "the\t1000\n");
  }

  @Test
  void anExceptionIsToldWithItsOwnTrace() throws Exception {
    Fault fault = fault(BadMappers.Throws.class);
    assertThat(fault.kind()).isEqualTo(Fault.Kind.USER_CODE);
    assertThat(fault.record()).isEqualTo(1);
    assertThat(fault.text()).contains("BadMappers$Throws", "record 1", "IllegalStateException: no");
    assertThat(fault.trace())
        .contains("BadMappers$Throws.misbehave", "Caused by: java.io.IOException: the cause");
    assertThat(folder.resolve("attempt-0/log")).hasContent("about to fail\n");
    assertThat(fault(BadMappers.Overflows.class).text()).contains("StackOverflowError");
  }

  @Test
  void aLoopIsEndedAndItsPlaceTold() throws Exception {
    Fault fault = fault(BadMappers.Loops.class, "job.silence-seconds", "2");
    assertThat(fault.kind()).isEqualTo(Fault.Kind.TIME_OUT);
    assertThat(fault.text()).contains("no progress for 2 s");
    assertThat(fault.trace()).contains("BadMappers$Loops.misbehave");
    assertThat(fault.record()).isEqualTo(1);
  }

  /** Else a good key could be skipped, and an attempt whose write hangs would get no backup. */
  @Test
  void waitingForTheWorkerIsNeitherSilenceNorProgressNorTheFaultOfAKey() throws Exception {
    Files.writeString(input, ("x".repeat(999) + "\n").repeat(12_000));
    Map<String, String> limits =
        Map.of(
            RangePartitioner.BOUNDS,
            "",
            "job.reducers",
            "1",
            "job.silence-seconds",
            "3",
            "job.limit-seconds",
            "8");
    JobSpec job = TestJobs.spec(new Sort(), input, folder.resolve("out"), limits);
    MapTask map = files.mapTask(job, 0, LocalSplits.of(job, 64 << 20).get(0));
    MapResult mapped = SplitRun.await(runner.map(map, progress -> {}));
    Path work = Files.createDirectory(folder.resolve("reduce"));
    OutputRing.in(work).create();
    var segment = new ReduceTask.Segment(0, mapped.output(), 0, mapped.lengths().get(0));
    AttemptId id = new AttemptId(map.id().job(), TaskId.reduce(0), 0);
    ReduceTask task = new ReduceTask(id, job, List.of(segment), List.of(), work, map.jar());
    AtomicLong lastProgress = new AtomicLong();

    TaskFailure failure =
        catchThrowableOfType(
            TaskFailure.class,
            () -> SplitRun.await(runner.reduce(task, now -> lastProgress.set(System.nanoTime()))));

    assertThat(failure.fault().text()).contains("not done within 8 s");
    assertThat(failure.fault().record()).isEqualTo(-1);
    assertThat(Duration.ofNanos(System.nanoTime() - lastProgress.get()))
        .isGreaterThan(Duration.ofSeconds(1));
  }

  @Test
  void printingWithoutEndIsEnded() throws Exception {
    assertThat(fault(BadMappers.Prints.class).kind()).isEqualTo(Fault.Kind.TOO_MUCH_OUTPUT);
    assertThat(folder.resolve("attempt-0/log")).hasSize(100 << 10);
    assertThat(fault(BadMappers.PrintsPastTheLog.class).kind())
        .isEqualTo(Fault.Kind.TOO_MUCH_OUTPUT);
  }

  @Test
  void eatingMemoryIsToldWithTheOptionThatGivesMore() throws Exception {
    Fault fault = fault(BadMappers.Eats.class, "job.heap-megabytes", "64");
    assertThat(fault.kind()).isEqualTo(Fault.Kind.OUT_OF_MEMORY);
    assertThat(fault.text()).contains("64 MB", "-D job.heap-megabytes");
    assertThat(fault.record()).isEqualTo(1);
  }

  @Test
  void exitingIsTold() throws Exception {
    Fault exit = fault(BadMappers.Exits.class);
    assertThat(exit.kind()).isEqualTo(Fault.Kind.EXIT);
    assertThat(exit.text()).contains("exit code 0", "System.exit");
    assertThat(exit.record()).isEqualTo(1);
  }

  @Test
  void whateverTheJvmPrintsIsTheLogOfItsAttempt() throws Exception {
    run(BadMappers.Babbles.class);
    run(BadMappers.Babbles.class);
    assertThat(folder.resolve("attempt-0/log")).hasContent("to System.err\nto 1\n");
    assertThat(folder.resolve("attempt-1/log")).hasContent("to System.err\nto 1\n");
  }

  @Test
  void aChildServesTheTasksOfItsJobUntilTheJobEnds() throws Exception {
    MapResult first = run(BadMappers.CountsRuns.class);
    MapResult second = run(BadMappers.CountsRuns.class);
    assertThat(first.counters()).containsEntry("runs 1", 1L);
    assertThat(second.counters()).containsEntry("runs 2", 1L);
    assertThat(second.counters()).containsEntry(Counters.MAP_INPUT_RECORDS, 3L);
    ProcessHandle child = process(second);
    runner.endJob("job");
    child.onExit().get(30, TimeUnit.SECONDS);
    assertThat(run(BadMappers.CountsRuns.class).counters()).containsEntry("runs 1", 1L);
  }

  private MapResult run(Class<? extends Mapper<?, ?, ?, ?>> mapper) throws Exception {
    return SplitRun.await(runner.map(task(mapper, Map.of()), progress -> {}));
  }

  private static ProcessHandle process(MapResult result) {
    String name =
        result.counters().keySet().stream()
            .filter(counter -> counter.startsWith("process "))
            .findFirst()
            .orElseThrow();
    return ProcessHandle.of(Long.parseLong(name.substring("process ".length()))).orElseThrow();
  }

  @Test
  void anAttemptCanBeStoppedWhileItRuns() throws Exception {
    MapTask task = task(BadMappers.Loops.class, Map.of());
    CompletableFuture<TaskProgress> atWork = new CompletableFuture<>();
    List<Long> done = new ArrayList<>();
    CompletionStage<MapResult> result =
        runner.map(
            task,
            progress -> {
              done.add(progress.done());
              if (progress.records() == 1) {
                atWork.complete(progress);
              }
            });
    assertThat(atWork.get(60, TimeUnit.SECONDS)).isEqualTo(new TaskProgress(5, 12, 1));
    assertThat(done).isSorted();
    runner.stop(task.id());
    TaskFailure failure = catchThrowableOfType(TaskFailure.class, () -> SplitRun.await(result));
    assertThat(failure.fault().kind()).isEqualTo(Fault.Kind.STOPPED);
  }

  @Test
  void aClosedRunnerTakesNoTasks() throws Exception {
    runner.close();
    assertThat(fault(BadMappers.CountsRuns.class).kind()).isEqualTo(Fault.Kind.STOPPED);
  }
}
