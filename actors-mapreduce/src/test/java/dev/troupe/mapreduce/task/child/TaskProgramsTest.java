package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a task starts or writes ends with the task. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("slow")
@Tag("processes")
class TaskProgramsTest {

  private static final ChildSettings SETTINGS =
      ChildSettings.of(
          ConfigFactory.parseString("troupe.mapreduce.task.log-limit = 100KiB")
              .withFallback(ConfigFactory.parseResources("reference.conf")));

  @TempDir Path folder;
  private ProcessTaskRunner runner;
  private SplitRun files;
  private MapTask last;

  @BeforeEach
  void start() throws IOException {
    runner = TestRunners.of(folder.resolve("children"), SETTINGS);
    files = new SplitRun(runner, folder, 1 << 20);
  }

  @AfterEach
  void close() {
    runner.close();
  }

  /** The pid of the JVM that ran it. */
  private long run(String script, Map<String, String> parameters) throws Exception {
    last = Scripts.task(files, folder, script, parameters);
    return SplitRun.await(runner.map(last, progress -> {})).counters().get("process");
  }

  private Fault fault(String script, Map<String, String> parameters) {
    return catchThrowableOfType(TaskFailure.class, () -> run(script, parameters)).fault();
  }

  private List<String> log() throws IOException {
    return Files.readAllLines(last.folder().resolve("log"));
  }

  private void awaitEndOfPidsInLog(int count) throws IOException {
    assertThat(log()).hasSize(count).allSatisfy(pid -> Scripts.awaitEnd(Long.parseLong(pid)));
  }

  @Test
  void aProgramPrintsToTheLogAndReadsNothing() throws Exception {
    long first = run("echo out; cat; echo err > /dev/stderr; echo end", Map.of());
    assertThat(log()).containsExactly("out", "err", "end");
    assertThat(run("true", Map.of())).isEqualTo(first);
    assertThat(last.folder().resolve("log")).doesNotExist();
  }

  @Test
  void programsEndWithATaskThatEndsWell() throws Exception {
    // Their shell ends, so they are no descendants; timeout also makes a group of its own.
    String daemon = "echo $(setsid sh -c 'echo $$; exec sleep 100 >&2' &)";
    long first = run("sleep 100 & echo $!; timeout 100 sleep 100 & echo $!; " + daemon, Map.of());
    awaitEndOfPidsInLog(3);
    assertThat(run("true", Map.of())).isNotEqualTo(first);
  }

  @Test
  void programsEndWithATaskThatTakesTooLong() throws Exception {
    Fault fault =
        fault("sleep 100 & echo $!\necho $$; exec sleep 100", Map.of("job.silence-seconds", "3"));
    assertThat(fault.kind()).isEqualTo(Fault.Kind.TIME_OUT);
    awaitEndOfPidsInLog(2);
  }

  @Test
  void programsEndWithAJvmThatIsKilled() throws Exception {
    Fault fault = fault("sleep 100 & echo $!; kill -9 $PPID; wait", Map.of());
    assertThat(fault.text()).contains("signal 9");
    awaitEndOfPidsInLog(1);
  }

  @Test
  void aProgramThatPrintsWithoutEndIsEnded() throws Exception {
    assertThat(fault("exec yes $$", Map.of()).kind()).isEqualTo(Fault.Kind.TOO_MUCH_OUTPUT);
    assertThat(last.folder().resolve("log")).hasSize(100 << 10);
    Scripts.awaitEnd(Long.parseLong(log().get(0)));
  }

  @Test
  void temporaryFilesAreDeletedButNotWhatTheyLinkTo() throws Exception {
    Path kept = Files.createFile(Files.createDirectory(folder.resolve("kept")).resolve("file"));
    run(
        "mktemp; mkdir -p a/b; ln -s '%s' a/link; chmod 0 a; echo $PWD/a"
            .formatted(kept.getParent()),
        Map.of());
    assertThat(log()).hasSize(2).allSatisfy(file -> assertThat(Path.of(file)).doesNotExist());
    assertThat(folder.resolve("children")).isEmptyDirectory();
    assertThat(kept).exists();
  }
}
