package dev.troupe.mapreduce.task.reuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.child.ProcessTaskRunner;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.mapreduce.task.sandbox.SandboxSettings;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import dev.troupe.userjob.Leaves;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.spi.FileTypeDetector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that leave something in their JVM, each followed by one that must not find it. */
@Timeout(300)
@Tag("slow")
@Tag("processes")
class ReusedJvmTest {

  private static final Right JOBS = Right.parse("mapreduce", true);
  private static final String ADMINISTRATOR = "";

  @TempDir Path top;
  private Sandboxes sandboxes;
  private ProcessTaskRunner runner;
  private SplitRun files;
  private int jobs;

  @BeforeEach
  void start() throws IOException {
    Users users = new Users();
    users.update(List.of(User.of("ann", "a", JOBS), User.of("bob", "b", JOBS)));
    Config config = ConfigFactory.parseResources("reference.conf");
    sandboxes = new Sandboxes(SandboxSettings.of(config), top, users, Runnable::run);
    runner =
        new ProcessTaskRunner(
            top.resolve("children"),
            ChildSettings.of(config),
            List.of(),
            Duration.ofHours(1),
            (attempt, own) -> OutputStream.nullOutputStream(),
            Optional.of(sandboxes),
            new Containers(LimitSettings.WITHOUT_NODE, top));
    files = new SplitRun(runner, top, 1 << 20);
  }

  @AfterEach
  void close() {
    runner.close();
  }

  private Path jar(String id, String leave) throws IOException {
    Path jar = Files.createDirectory(top.resolve("jars-" + jobs)).resolve("job.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("of-the-job"));
      out.write(id.getBytes(StandardCharsets.UTF_8));
      if (leave.equals("provider")) {
        out.putNextEntry(new JarEntry("META-INF/services/" + FileTypeDetector.class.getName()));
        out.write(Leaves.Detector.class.getName().getBytes(StandardCharsets.UTF_8));
      }
      for (Class<?> type : Leaves.class.getNestMembers()) {
        String file = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(file));
        try (InputStream in = Leaves.class.getClassLoader().getResourceAsStream(file)) {
          in.transferTo(out);
        }
      }
    }
    return jar;
  }

  /** Runs a job to its end, checks that it has found a JVM as new, and returns its counters. */
  private Map<String, Long> run(String user, String leave) throws Exception {
    String id = (user.isEmpty() ? "" : user + "__") + "x-%016x".formatted(++jobs);
    Path input = Files.writeString(top.resolve("input"), "word");
    JobSpec spec =
        TestJobs.spec(TestJobs.of(Leaves.class), input, top.resolve("out"), Map.of("leave", leave));
    MapTask like = files.mapTask(spec, 0, LocalSplits.of(spec, 1 << 20).get(0));
    MapTask task =
        new MapTask(
            new AttemptId(id, like.id().task(), 0),
            spec,
            like.split(),
            like.input(),
            like.head(),
            List.of(),
            like.folder(),
            Optional.of(jar(id, leave)));
    Map<String, Long> counters = SplitRun.await(runner.map(task, progress -> {})).counters();
    assertThat(counters).as(leave).containsKey(id + " 0 null null en_US UTC main 3");
    runner.endJob(id);
    Await.until("the JVM's verdict", () -> !runner.processes().exist());
    return counters;
  }

  private long process(String user, String leave) throws Exception {
    return run(user, leave).get("process");
  }

  @Test
  void aJvmServesTheNextJobIfAllHasGoneWithTheLoader() throws Exception {
    long first = process(ADMINISTRATOR, "nothing");
    for (String leave :
        List.of("static field", "full heap", "thread-local", "thread's name", "records")) {
      process(ADMINISTRATOR, leave);
      assertThat(process(ADMINISTRATOR, "nothing")).as("after " + leave).isEqualTo(first);
    }
  }

  @Test
  void aJvmEndsIfAJobMayHaveLeftAnything() throws Exception {
    String before = "nothing";
    long used = 0;
    for (String leave :
        List.of(
            "thread",
            "program",
            "closed output",
            "listing",
            "property",
            "property taken back",
            "merged property",
            "locale",
            "time zone",
            "stream",
            "shutdown hook",
            "logger",
            "native method",
            "system resource",
            "nothing")) {
      long next = process(ADMINISTRATOR, leave);
      assertThat(next).as("after " + before).isNotEqualTo(used);
      before = leave;
      used = next;
    }
  }

  @Test
  void theSystemClassLoaderOfAUsedJvmSeesOnlyTheJarOfItsPresentJob() throws Exception {
    long first = process(ADMINISTRATOR, "nothing");
    assertThat(run(ADMINISTRATOR, "system resource"))
        .containsEntry("process", first)
        .containsKey("system: x-0000000000000002");
  }

  @Test
  void aJobGetsItsProviderAlthoughAnEarlierJobHasLookedForOne() throws Exception {
    assertThat(run(ADMINISTRATOR, "search for providers")).containsKey("type null");
    assertThat(run(ADMINISTRATOR, "provider")).containsKey("type text/x-own");
    assertThat(run(ADMINISTRATOR, "search for providers")).containsKey("type null");
  }

  /** Each sandbox numbers its processes alone, so its folder tells it from the others. */
  @Test
  void eachUserKeepsHerOwnSandboxWhichLosesEachJobsJar() throws Exception {
    assumeTrue(sandboxes.trouble().isEmpty(), sandboxes.trouble());
    run("ann", "static field");
    List<Path> ofAnn = folders();
    run("bob", "static field");
    List<Path> ofBoth = folders();
    assertThat(ofBoth).hasSize(2).containsAll(ofAnn);

    run("ann", "static field");
    run("bob", "static field");
    assertThat(folders()).isEqualTo(ofBoth);
    assertThat(ofBoth).allSatisfy(folder -> assertThat(folder.resolve("in/jars")).doesNotExist());
  }

  private List<Path> folders() throws IOException {
    try (Stream<Path> all = Files.list(top.resolve("children"))) {
      return all.sorted().toList();
    }
  }
}
