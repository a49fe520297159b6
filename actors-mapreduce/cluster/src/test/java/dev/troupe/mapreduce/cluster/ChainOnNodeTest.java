package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.jobs.PageRank;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.leftover.FolderLease;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.testing.LoneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chains, and the shapes of jobs that they are made of, in an application's member. */
@Timeout(180)
@Tag("cluster")
class ChainOnNodeTest {

  static final class Plain implements Mapper<Long, String, String, String> {
    @Override
    public void map(Long offset, String line, Context<String, String> context) {
      context.emit(line, "plain");
    }
  }

  static final class Labelled implements Mapper<Long, String, String, String> {
    @Override
    public void map(Long offset, String line, Context<String, String> context) throws IOException {
      context.emit(line, Files.readString(context.sideFile("label")));
    }
  }

  private static TroupeCluster cluster;
  private static MapReduceNode jobs;
  private static Gfs gfs;

  @BeforeAll
  static void start() {
    cluster = TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start();
    jobs = cluster.on("n1", MapReduceNode::get);
    gfs = cluster.on("n1", GfsNode::get).client();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static JobStatus run(
      Job job, List<String> inputs, String output, Map<String, String> parameters) {
    JobStatus begun = await(jobs.submit(job, inputs, output, parameters));
    return await(jobs.client().whenEnded(begun.job()));
  }

  private static List<String> paths(String folder) {
    return await(gfs.list(folder)).stream().map(FileStatus::path).toList();
  }

  private static JobStatus entryOf(String output) {
    List<JobStatus> found =
        await(jobs.client().list()).stream()
            .filter(job -> job.outputFolder().equals(output))
            .toList();
    assertThat(found).hasSize(1);
    return found.get(0);
  }

  private static List<String> chainFolders() {
    return paths(JobPaths.ROOT).stream().filter(path -> path.contains("/_temporary-")).toList();
  }

  @Test
  void aFolderHasLastChangedWithItsNewestFile() {
    JobFiles files = new GfsJobFiles(gfs, cluster.on("n1", ClusterNode::get).system());
    assertThat(await(files.lastChange("/times"))).isEmpty();
    await(gfs.mkdirs("/times"));
    await(gfs.setTimes("/times", 5, -1));
    assertThat(await(files.lastChange("/times"))).hasValue(5);

    await(gfs.writeString("/times/old", "old"));
    await(gfs.setTimes("/times/old", 7, -1));
    assertThat(await(files.lastChange("/times"))).hasValue(7);

    long began = System.currentTimeMillis();
    FolderLease lease = FolderLease.hold(files, "/times", Duration.ofMillis(10));
    try (lease) {
      long last = began;
      for (int renewals = 0; renewals < 2; ) {
        long now = await(files.lastChange("/times")).orElseThrow();
        renewals += now > last ? 1 : 0;
        last = Math.max(last, now);
      }
    }
    await(files.delete("/times"));
    assertThat(await(files.lastChange("/times"))).isEmpty();
  }

  @Test
  void aMapOnlyJobKeepsTheOrderOfManySplits() {
    List<String> lines = IntStream.range(0, 40).mapToObj(i -> "line " + (99 - i)).toList();
    await(gfs.writeString("/order/in", lines.stream().collect(Collectors.joining("\n"))));
    Job job = builder -> builder.mapper(Plain.class).mapOnly();

    JobStatus ended = run(job, List.of("/order/in"), "/order/out", Map.of("job.split-bytes", "64"));

    assertThat(await(jobs.outputLines(ended)))
        .isEqualTo(lines.stream().map(line -> line + "\tplain").toList());
    assertThat(paths("/order/out"))
        .hasSize(ended.maps().total())
        .contains("/order/out/part-m-00001");
  }

  @Test
  void aMapOnlyJobWithoutInputMakesAnEmptyFolder() {
    await(gfs.mkdirs("/empty/in"));
    Job job = builder -> builder.mapper(Plain.class).mapOnly();

    assertThat(await(jobs.outputLines(run(job, List.of("/empty/in"), "/empty/out", Map.of()))))
        .isEmpty();
  }

  @Test
  void twoMappersReadOneFileAndOneOfThemASideFile() {
    await(gfs.writeString("/two/in", "b\na\n"));
    await(gfs.writeString("/two/label", "labelled"));
    Job job =
        builder ->
            builder
                .mapper(0, Labelled.class)
                .mapper(1, Plain.class)
                .sideFile("label", "/two/label")
                .partitioner(RangePartitioner.class)
                .reducer(Same.class);

    JobStatus ended = run(job, List.of("/two/in", "/two/in"), "/two/out", Map.of());

    assertThat(await(jobs.outputLines(ended)))
        .containsExactly("a\tlabelled", "a\tplain", "b\tlabelled", "b\tplain");
  }

  @Test
  void aMissingSideFileIsRefusedByItsPath() {
    await(gfs.writeString("/missing/in", "a\n"));
    Job job = builder -> builder.mapper(Labelled.class).sideFile("label", "/nowhere").mapOnly();

    assertThatThrownBy(() -> run(job, List.of("/missing/in"), "/missing/out", Map.of()))
        .hasCauseInstanceOf(JobRefusedException.class)
        .hasMessageContaining("/nowhere");
  }

  @Test
  void pageRankLeavesOnlyItsOutput() {
    await(gfs.writeString("/rank/in", "a b\n"));
    Map<String, String> parameters = Map.of(PageRank.ITERATIONS, "1", "job.reducers", "2");
    List<String> inputs = List.of("/rank/in");

    JobStatus ended = await(jobs.run(new PageRank(), inputs, "/rank/out", parameters));

    assertThat(await(jobs.outputLines(ended))).containsExactly("b\t1.425000000", "a\t0.575000000");
    assertThat(entryOf("/rank/out"))
        .extracting(JobStatus::job, JobStatus::name, JobStatus::inputs, JobStatus::phase)
        .containsExactly(ended.job(), "PageRank", inputs, JobPhase.DONE);
    assertThat(await(jobs.client().status(ended.job() + "-step-1")).phase())
        .isEqualTo(JobPhase.DONE);
    assertThat(paths("/rank")).containsExactly("/rank/in", "/rank/out");
    assertThat(chainFolders()).isEmpty();
    assertThatThrownBy(() -> await(jobs.run(new PageRank(), inputs, "/rank/out", parameters)))
        .hasCauseInstanceOf(InvalidJobException.class)
        .hasMessageContaining("exists already");
  }

  @Test
  void aStepThatFailsEndsTheChainAndLeavesNothing() {
    await(gfs.writeString("/fail/in", "a\n"));
    Chain chain =
        steps ->
            steps.run(
                job -> job.mapper(Labelled.class).mapOnly(),
                steps.run(new WordCount(), steps.inputs(), Map.of()));

    JobStatus ended = await(jobs.run(chain, List.of("/fail/in"), "/fail/out", Map.of()));

    assertThat(ended.phase()).isEqualTo(JobPhase.FAILED);
    assertThat(ended.error()).contains("no side file label");
    assertThat(paths("/fail")).containsExactly("/fail/in");
    assertThat(chainFolders()).isEmpty();
  }

  @Test
  void aChainWhoseCommitIsRefusedHasFailed() {
    await(gfs.writeString("/taken/in", "a\n"));
    Chain chain =
        steps -> {
          Steps.Step step = steps.run(new WordCount(), steps.inputs(), Map.of());
          await(gfs.writeString("/taken/out", "another's"));
          return step;
        };

    assertThatThrownBy(() -> await(jobs.run(chain, List.of("/taken/in"), "/taken/out", Map.of())))
        .hasMessageContaining("/taken/out");

    assertThat(entryOf("/taken/out").phase()).isEqualTo(JobPhase.FAILED);
    assertThat(entryOf("/taken/out").error()).contains("/taken/out");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChainThatIsKilledBetweenItsStepsGoesNoFurther(boolean hasMoreSteps) {
    String folder = "/between-" + hasMoreSteps;
    await(gfs.writeString(folder + "/in", "a\n"));
    Chain chain =
        steps -> {
          Steps.Step step = steps.run(new WordCount(), steps.inputs(), Map.of());
          JobStatus entry = entryOf(folder + "/out");
          assertThat(entry.phase().isLast()).isFalse();
          await(jobs.client().kill(entry.job()));
          return hasMoreSteps ? steps.run(new WordCount(), steps.inputs(), Map.of()) : step;
        };

    JobStatus ended = await(jobs.run(chain, List.of(folder + "/in"), folder + "/out", Map.of()));

    assertThat(ended.error()).isEqualTo("killed");
    assertThat(paths(folder)).containsExactly(folder + "/in");
    assertThat(chainFolders()).isEmpty();
  }

  @Test
  void aCancelledChainEndsItsJobAndLeavesNothing() throws InterruptedException {
    await(gfs.writeString("/cancel/in", "a\n" + HeldWordCount.HOLD));
    HeldWordCount held = new HeldWordCount();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    Chain chain =
        steps -> {
          thread.complete(Thread.currentThread());
          steps.run(new WordCount(), steps.inputs(), Map.of());
          return steps.run(held, steps.inputs(), Map.of());
        };
    CompletionStage<JobStatus> end =
        jobs.run(chain, List.of("/cancel/in"), "/cancel/out", Map.of());

    held.mapping.awaitTask();
    assertThat(chainFolders()).singleElement().asString().matches(".*-[0-9a-f]{16}");
    end.toCompletableFuture().cancel(true);
    await(thread).join();
    held.mapping.open();

    JobStatus entry = entryOf("/cancel/out");
    assertThat(entry.error()).isEqualTo("killed");
    assertThat(await(jobs.client().status(entry.job() + "-step-2")).error()).isEqualTo("killed");
    assertThat(paths("/cancel")).containsExactly("/cancel/in");
    assertThat(chainFolders()).isEmpty();
  }
}
