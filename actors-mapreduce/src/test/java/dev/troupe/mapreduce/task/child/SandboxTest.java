package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.mapreduce.task.sandbox.SandboxSettings;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs users' tasks under the real bubblewrap, also tasks that try to get out. */
@Timeout(180)
@Tag("slow")
@Tag("processes")
class SandboxTest {

  private static final Right JOBS = Right.parse("mapreduce", true);

  private final Users users = new Users();
  @TempDir Path top;
  private Path secret;
  private ProcessTaskRunner runner;
  private SplitRun files;

  /** Runs its parameter in a shell, and counts what that prints. */
  static final class Shell implements Mapper<Long, String, String, Long> {
    private static int runs;

    @Override
    public void map(Long offset, String line, Context<String, Long> context) throws Exception {
      context.count("run " + ++runs, 1);
      Process shell = new ProcessBuilder("sh", "-c", context.parameters().get("script")).start();
      shell.inputReader(StandardCharsets.UTF_8).lines().forEach(said -> context.count(said, 1));
      shell.waitFor();
      context.emit(line, offset);
    }
  }

  /** Counts whether a port of loopback takes a connection. */
  static final class Calls implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      try (Socket socket =
          new Socket(
              InetAddress.getLoopbackAddress(), (int) context.parameters().get("port", 0L))) {
        context.count("connected " + socket.isConnected(), 1);
      } catch (IOException e) {
        context.count("refused", 1);
      }
    }
  }

  private Sandboxes sandboxes(String settings) {
    Config config =
        ConfigFactory.parseString(settings)
            .withFallback(ConfigFactory.parseResources("reference.conf"));
    Sandboxes sandboxes = new Sandboxes(SandboxSettings.of(config), top, users, Runnable::run);
    assertThat(sandboxes.trouble()).isNotEqualTo(Sandboxes.UNTRIED);
    return sandboxes;
  }

  @BeforeEach
  void start() throws IOException {
    users.update(List.of(User.of("ann", "a", JOBS), User.of("bob", "b", JOBS)));
    // The node's folder lies within one that tasks may see.
    Files.writeString(Files.createDirectories(top.resolve("opt/node")).resolve("secret"), "secret");
    Files.writeString(top.resolve("opt/program"), "program");
    secret = Files.writeString(top.resolve("key.pem"), "secret");
    startRunner(
        "pekko.remote.artery.transport = tls-tcp, troupe { node.data = \"%s/opt/node\", mapreduce.task.sandbox.read-only = [\"%<s/opt\"] }"
            .formatted(top));
  }

  private void startRunner(String settings) throws IOException {
    Sandboxes sandboxes = sandboxes(settings);
    assumeTrue(sandboxes.trouble().isEmpty(), sandboxes.trouble());
    runner =
        new ProcessTaskRunner(
            top.resolve("children"),
            ChildSettings.of(ConfigFactory.parseResources("reference.conf")),
            ClassPath.placeOf(SandboxTest.class).stream().toList(),
            Duration.ZERO,
            (attempt, own) -> OutputStream.nullOutputStream(),
            Optional.of(sandboxes),
            new Containers(LimitSettings.WITHOUT_NODE, top));
    files = new SplitRun(runner, top, 1 << 20);
  }

  @AfterEach
  void leavesNothing() throws IOException {
    if (runner != null) {
      runner.close();
      assertThat(top.resolve("children")).isEmptyDirectory();
      assertThat(secret).hasContent("secret");
    }
  }

  private MapResult run(String user, Job job, Map<String, String> parameters) throws Exception {
    Path input = Files.writeString(top.resolve("input"), "word");
    JobSpec spec = TestJobs.spec(job, input, top.resolve("out"), parameters);
    MapTask like = files.mapTask(spec, 0, LocalSplits.of(spec, 1 << 20).get(0));
    AttemptId id = new AttemptId(user + "__x-0123456789abcdef", like.id().task(), 0);
    MapTask task =
        new MapTask(
            id,
            spec,
            like.split(),
            like.input(),
            like.head(),
            List.of(),
            like.folder(),
            Optional.empty());
    return SplitRun.await(runner.map(task, progress -> {}));
  }

  private Set<String> shell(String user, String script) throws Exception {
    return run(user, TestJobs.of(Shell.class), Map.of("script", script)).counters().keySet();
  }

  @Test
  void aTaskReadsProgramsButNoFileOrProcessOfTheNode() throws Exception {
    String script =
        """
        cat %1$s/key.pem %1$s/opt/node/secret /proc/%2$s/comm %1$s/opt/program; echo
        for f in /usr/x /x /dev/x %1$s/opt/x /in/x /in/input/*; do (: >> $f) && echo wrote; done
        (: > /tmp/x; : > /var/tmp/x; : > /dev/shm/y; : > /troupe-task/z) && echo own
        """;
    assertThat(shell("ann", script.formatted(top, ProcessHandle.current().pid())))
        .contains("program", "own")
        .noneMatch(said -> said.matches("(?s).*(secret|java|wrote).*"));
  }

  @Test
  void theNetworkNeedsItsOwnRight() throws Exception {
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Map<String, String> given = Map.of("port", String.valueOf(port.getLocalPort()));
      assertThat(run("ann", TestJobs.of(Calls.class), given).counters()).containsKey("refused");
      users.update(List.of(User.of("ann", "a", JOBS, Right.parse("network", true))));
      assertThat(run("ann", TestJobs.of(Calls.class), given).counters())
          .containsKey("connected true");
    }
  }

  @Test
  void withoutTlsNoTaskGetsTheNetwork() throws Exception {
    runner.close();
    startRunner("");
    users.update(List.of(User.of("ann", "a", JOBS, Right.parse("network", true))));
    assertThatThrownBy(() -> shell("ann", "true")).hasMessageContaining("troupe.node.tls");
    assertThat(sandboxes("troupe.allowed-accounts = [\"*\"]").isNetworkUnsafe()).isFalse();
  }

  @Test
  void aJvmServesTheNextTaskUnlessADaemonIsLeft() throws Exception {
    shell("ann", "true");
    assertThat(shell("ann", "setsid sleep 85085 > /dev/null 2>&1 &")).contains("run 2");
    assertThat(shell("ann", "true")).contains("run 1");
    assertThat(ProcessHandle.allProcesses().flatMap(one -> one.info().commandLine().stream()))
        .noneMatch(line -> line.endsWith("sleep 85085"));
  }

  @Test
  void aWarmJvmStaysWithItsUser() throws Exception {
    Duration hour = Duration.ofHours(1);
    Children children =
        new Children(
            top.resolve("children"),
            new ChildCommand(List.of()),
            ChildSettings.of(ConfigFactory.parseResources("reference.conf")),
            hour,
            Runnable::run,
            Optional.of(sandboxes("")),
            new Containers(LimitSettings.WITHOUT_NODE, top));
    // With two tasks at once, four warm JVMs may stay.
    ChildDemand small = new ChildDemand(16, Optional.empty(), false);
    List<ChildProcess> two =
        List.of(children.take(Optional.empty(), small), children.take(Optional.empty(), small));
    two.forEach(child -> children.giveBack(Optional.empty(), child, false));
    List<ChildProcess> taken = new ArrayList<>();
    for (Optional<String> user :
        List.of(
            Optional.of("ann"), Optional.of("bob"), Optional.<String>empty(), Optional.of("ann"))) {
      taken.add(children.take(Optional.empty(), new ChildDemand(32, user, false)));
      children.giveBack(Optional.empty(), taken.get(taken.size() - 1), true);
    }
    children.close();
    assertThat(taken.subList(0, 3)).doesNotHaveDuplicates();
    assertThat(taken.get(3)).isSameAs(taken.get(0));
  }

  @Test
  void aLinkIsNoOutput() {
    Job mapOnly = job -> job.mapper(Shell.class).mapOnly();
    String script =
        "(while :; do ln -sf " + secret + " /troupe-task/map-output; done) > /dev/null 2>&1 &";
    Map<String, String> given = Map.of("script", script + " sleep 0.2");
    assertThatThrownBy(() -> run("ann", mapOnly, given)).isInstanceOf(TaskFailure.class);
  }

  @Test
  void linksAndDeepClosedFoldersAreDeletedAndNotFollowed() throws Exception {
    String script =
        """
        for folder in /troupe-task /tmp/task; do
          cd $folder; ln -s %s link
          for i in $(seq 30); do mkdir %s; cd -P %<s; done
          mkdir closed; : > closed/file; chmod 0 closed; echo deep
        done
        """;
    assertThat(shell("ann", script.formatted(top, "x".repeat(200)))).contains("deep");
  }

  @Test
  void aShortenedStatusHarmsOnlyItsTask() throws Exception {
    assertThatThrownBy(() -> shell("ann", ": > /run/status; sleep 0.5; kill -9 $PPID"))
        .isInstanceOf(TaskFailure.class);
    assertThat(shell("bob", "echo well")).contains("well");
  }

  @Test
  void aMissingProgramIsNamed() {
    assertThat(sandboxes("troupe.mapreduce.task.sandbox.program = no-bwrap").trouble())
        .isEqualTo("no-bwrap is missing; install bubblewrap, which needs Linux");
  }

  /** As bubblewrap does in a container, whose /proc/sys is read-only. */
  @Test
  void aSandboxDoesWithoutForbiddingNamespacesWhereThatFails() throws IOException {
    Path program = top.resolve("bwrap");
    Files.writeString(program, "#!/bin/sh\ncase \"$*\" in *--disable-userns*) exit 1 ;; esac\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    assertThat(sandboxes("troupe.mapreduce.task.sandbox.program = \"" + program + "\"").trouble())
        .isEmpty();
  }
}
