package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real tasks under the node's watch. The trial "neighbours" has cgroups and an account's limit. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("slow")
@Tag("processes")
class TaskLimitsTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              "troupe.mapreduce.task.limits { memory = 256MiB, processes = 100, cgroups = off }")
          .withFallback(ConfigFactory.parseResources("reference.conf"));

  /** Perl that fills so many megabytes. */
  private static final String FILL = "$x = q(x); $x x= %d_000_000;";

  @TempDir Path folder;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private ProcessTaskRunner runner;

  @BeforeEach
  void start() throws IOException {
    runner =
        new ProcessTaskRunner(
            folder.resolve("children"),
            ChildSettings.of(CONFIG),
            List.of(),
            Duration.ZERO,
            (attempt, own) -> log,
            Optional.empty(),
            new Containers(LimitSettings.of(CONFIG), folder));
  }

  @AfterEach
  void close() {
    runner.close();
  }

  private List<String> run(String script, Map<String, String> parameters) throws Exception {
    SplitRun files = new SplitRun(runner, folder, 1 << 20);
    SplitRun.await(runner.map(Scripts.task(files, folder, script, parameters), progress -> {}));
    return printed();
  }

  private List<String> printed() {
    return log.toString(StandardCharsets.UTF_8).lines().map(String::strip).toList();
  }

  private String failure(String script) {
    Fault fault = catchThrowableOfType(TaskFailure.class, () -> run(script, Map.of())).fault();
    assertThat(fault.kind().isLasting()).as(fault.text()).isTrue();
    return fault.text();
  }

  @Test
  void orphansCountAndEndAlsoIfTheTaskEndsWell() {
    assertThat(failure("for i in $(seq 100); do sleep 100 & echo $!; done"))
        .matches("the task uses 1\\d\\d processes and threads; its limit is 100, which .*");
    assertThat(printed()).isNotEmpty().allSatisfy(pid -> Scripts.awaitEnd(Long.parseLong(pid)));
  }

  @Test
  void theMemoryOfAllProgramsIsAddedUp() {
    String worker = "perl -e '" + FILL.formatted(90) + " sleep 100' & ";
    assertThat(failure(worker.repeat(3) + "wait"))
        .matches("the task uses \\d+ MiB of memory; its limit is 256 MiB, which .*");
  }

  @Test
  void memoryThatForkedWorkersShareCountsOnce() throws Exception {
    String workers = "for (1..6) { fork or do { sleep 1; exit } } 1 while wait > 0; print q(done)";
    assertThat(run("perl -e '" + FILL.formatted(60) + workers + "'", Map.of()))
        .containsExactly("done");
  }

  @Test
  void aJobThatNeedsTheHeapItWasNotGivenIsToldBothFigures() throws Exception {
    SplitRun files = new SplitRun(runner, folder, 1 << 20);
    Path input = Files.writeString(folder.resolve("in"), "bad\n");
    Map<String, String> heap = Map.of("job.heap-megabytes", "4096");
    JobSpec job =
        TestJobs.spec(TestJobs.of(BadMappers.Eats.class), input, folder.resolve("out"), heap);
    MapTask task = files.mapTask(job, 0, LocalSplits.of(job, 1 << 20).get(0));
    Fault fault =
        catchThrowableOfType(TaskFailure.class, () -> SplitRun.await(runner.map(task, any -> {})))
            .fault();
    assertThat(fault.kind().isLasting()).isTrue();
    assertThat(fault.text()).contains("192 MiB", "4096", "limits.memory ");
  }

  @Test
  void aTaskRanksBehindItsNodeAndGetsNoLargerHeapThanFits() throws Exception {
    String script =
        "cat /proc/self/oom_score_adj; grep -ao 'Xmx[0-9]*m' /proc/$PPID/cmdline; "
            + "cut -d ' ' -f 19 /proc/%d/stat; nice".formatted(ProcessHandle.current().pid());
    List<String> lines = run(script, Map.of("job.heap-megabytes", "1000000"));
    String nice = Integer.toString(Math.min(19, Integer.parseInt(lines.get(2)) + 5));
    assertThat(lines).containsExactly("1000", "Xmx192m", lines.get(2), nice);
  }
}
