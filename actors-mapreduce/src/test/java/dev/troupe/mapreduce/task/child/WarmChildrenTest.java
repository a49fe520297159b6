package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.InvertedIndex;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.LocalSplits;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** JVMs that start before their job, in a folder with a colon in its name. */
@Timeout(120)
@Tag("slow")
@Tag("processes")
class WarmChildrenTest {

  private static final Duration LONG = Duration.ofHours(1);

  /** All jobs are steps of this chain. Those whose id begins with "stage-" are a pipeline's. */
  private static final String PIPELINE = "_temporary-chain";

  @TempDir Path top;
  private Path folder;
  private ProcessTaskRunner runner;
  private SplitRun files;

  /** Counts the ways in which it sees the file of its jar, and a library of the node. */
  static final class Looks implements Mapper<Long, String, String, Long> {
    @Override
    public void map(Long offset, String line, Context<String, Long> context) throws IOException {
      ClassLoader own = Thread.currentThread().getContextClassLoader();
      for (ClassLoader loader : List.of(own, ClassLoader.getSystemClassLoader())) {
        try (InputStream in = loader.getResourceAsStream("of-the-job")) {
          context.count(new String(in.readAllBytes(), StandardCharsets.UTF_8), 1);
        }
      }
      try {
        own.loadClass("com.typesafe.config.Config");
      } catch (ClassNotFoundException e) {
        context.count("hidden", 1);
      }
    }
  }

  private void start(Duration keepWarm) throws IOException {
    folder = Files.createDirectory(top.resolve("12:00"));
    ChildSettings settings = ChildSettings.of(ConfigFactory.parseResources("reference.conf"));
    runner =
        TestRunners.of(
            folder.resolve("children"),
            settings,
            List.of(),
            keepWarm,
            (attempt, own) -> OutputStream.nullOutputStream());
    files = new SplitRun(runner, folder, 1 << 20);
  }

  @AfterEach
  void close() {
    runner.close();
    assertThat(jvms()).isEmpty();
  }

  private List<Long> jvms() {
    return ProcessHandle.current()
        .children()
        .filter(child -> usesFolder(child.info().commandLine().orElse("")))
        .map(ProcessHandle::pid)
        .toList();
  }

  private boolean usesFolder(String command) {
    Matcher temporary = Pattern.compile("tmpdir=(\\S+)").matcher(command);
    try {
      return temporary.find()
          && Path.of(temporary.group(1)).toRealPath().startsWith(folder.toRealPath());
    } catch (IOException e) {
      return true; // a JVM that has outlived its folder must not go unnoticed
    }
  }

  private MapResult run(String id, Job job, Optional<Path> jar) throws Exception {
    return SplitRun.await(runner.map(task(id, job, jar), progress -> {}));
  }

  private MapTask task(String id, Job job, Optional<Path> jar) throws Exception {
    Path input = Files.writeString(folder.resolve("input"), "word");
    boolean stage = id.startsWith("stage-");
    JobSpec spec =
        TestJobs.spec(
                job,
                input,
                folder.resolve("out"),
                stage ? Map.of(PipelineStage.NUMBER, "1") : Map.of())
            .withOutputFolder(JobPaths.folder(PIPELINE) + "/step-1");
    MapTask like = files.mapTask(spec, 0, LocalSplits.of(spec, 1 << 20).get(0));
    AttemptId attempt = new AttemptId(id, like.id().task(), 0);
    return new MapTask(
        attempt, spec, like.split(), like.input(), like.head(), List.of(), like.folder(), jar);
  }

  private Map<String, Long> runFromJar(String id, Class<? extends Mapper<?, ?, ?, ?>> mapper)
      throws Exception {
    Path jar = folder.resolve(id + ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("of-the-job"));
      out.write(id.getBytes(StandardCharsets.UTF_8));
    }
    return run(id, TestJobs.of(mapper), Optional.of(jar)).counters();
  }

  /** Judges one listing, as a starting process has no command line during each of its execs. */
  private long awaitAnother(long used) {
    List<Long> seen =
        Await.value(
            "a warm JVM",
            Await.LIMIT,
            this::jvms,
            all -> all.stream().anyMatch(pid -> pid != used));
    assertThat(seen).hasSize(1);
    return seen.get(0);
  }

  /** Not through the runner, which ends a job on another thread. */
  @Test
  void aJobThatHadNoTaskHereWarmsNoJvm() throws Exception {
    start(LONG);
    new Children(
            folder.resolve("children"),
            new ChildCommand(List.of()),
            ChildSettings.of(ConfigFactory.parseResources("reference.conf")),
            LONG,
            Runnable::run,
            Optional.empty(),
            new Containers(LimitSettings.WITHOUT_NODE, folder))
        .endJob("far");

    assertThat(jvms()).isEmpty();
  }

  @Test
  void aJvmThatCannotUnloadItsJobIsReplacedBeforeTheNextJob() throws Exception {
    start(LONG);
    runFromJar("first", Looks.class);
    assertThat(jvms()).hasSize(1);
    long used = jvms().get(0);

    runner.endJob("first");
    long warm = awaitAnother(used);

    assertThat(runFromJar("second", BadMappers.CountsRuns.class))
        .containsKeys("runs 1", "process " + warm);
    assertThat(runFromJar("at-the-same-time", BadMappers.CountsRuns.class))
        .containsKey("runs 1")
        .doesNotContainKey("process " + warm);
  }

  /** Counts the loaders that it has run under. */
  static final class CountsLoaders implements Mapper<Long, String, String, Long> {
    private static final Set<ClassLoader> SEEN = new HashSet<>();

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      SEEN.add(Thread.currentThread().getContextClassLoader());
      context.count(SEEN.size() + " in " + ProcessHandle.current().pid(), 1);
    }
  }

  @Test
  void theStagesOfAPipelineShareAJvmAndItsLoaderUntilThePipelineEnds() throws Exception {
    start(LONG);
    runFromJar("stage-1", CountsLoaders.class);
    long used = jvms().get(0);
    runner.endJob("stage-1");

    assertThat(runFromJar("stage-2", CountsLoaders.class)).containsKey("1 in " + used);
    assertThat(jvms()).containsExactly(used);

    runner.endJob("stage-2");
    runner.endJob(PIPELINE);
    awaitAnother(used); // the mapper, which is on the class path here, still holds the loader
  }

  @Test
  void aStageWithoutAJarLeavesNoWarmJvm() throws Exception {
    start(LONG);
    run("stage-1", new WordCount(), Optional.empty());
    long used = jvms().get(0);

    assertThat(runFromJar("other", CountsLoaders.class)).doesNotContainKey("1 in " + used);
  }

  @Test
  void aJvmStaysWarmUntilItsSystemClassLoaderTakesAJar() throws Exception {
    start(LONG);
    run("count", new WordCount(), Optional.empty());
    List<Long> first = jvms();
    runner.endJob("count");
    long shared = Files.size(run("index", new InvertedIndex(), Optional.empty()).output());
    assertThat(runFromJar("own", Looks.class)).containsEntry("own", 2L).containsKey("hidden");
    assertThat(jvms()).containsAll(first);

    runner.endJob("own");
    Scripts.awaitEnd(first.get(0));
    assertThat(run("index-2", new InvertedIndex(), Optional.empty()).output()).hasSize(shared);
  }

  @Test
  void aWarmJvmEndsAfterAWhile() throws Exception {
    start(Duration.ofMillis(100));
    run("count", new WordCount(), Optional.empty());
    Await.until("its end", () -> folder.resolve("children").toFile().list().length == 0);
    assertThat(jvms()).isEmpty();
  }

  @Test
  void aFrozenJvmShowsNoProgressSoThatItsTaskGetsABackup() throws Exception {
    start(LONG);
    run("count", new WordCount(), Optional.empty());
    assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + jvms().get(0)).start().waitFor())
        .isZero();
    CountDownLatch moved = new CountDownLatch(1);
    runner.map(task("next", new WordCount(), Optional.empty()), progress -> moved.countDown());
    assertThat(moved.await(1, TimeUnit.SECONDS)).isFalse();
    runner.close();
    Await.until("its end", () -> folder.resolve("children").toFile().list().length == 0);
  }
}
