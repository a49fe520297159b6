package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.jobs.PageRank;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.join.FilteredJoin;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.testing.Await;
import dev.troupe.testing.LoneNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chains that the cluster drives, and keys, on a member with one slot. */
@Timeout(180)
@Tag("cluster")
class BackgroundChainTest {

  private static final List<String> IN = List.of("/in");
  private static final AtomicInteger DRIVERS = new AtomicInteger();
  private static final AtomicInteger MAPPED = new AtomicInteger();

  private static TroupeCluster cluster;
  private static MapReduceNode jobs;
  private static Gfs gfs;

  static final class Copy implements Job, Mapper<Long, String, String, Nothing> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Copy.class).mapOnly();
    }

    @Override
    public void map(Long offset, String line, Context<String, Nothing> context) {
      MAPPED.incrementAndGet();
      context.emit(line + "+", Nothing.NOTHING);
    }
  }

  /** The first driver crashes after three steps. The parameter says how the second differs. */
  public static final class Crashing implements Chain {
    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      boolean first = DRIVERS.incrementAndGet() == 1;
      String change = first ? "" : steps.parameters().get("change", "");
      // Two classes, as one lambda has in two JVMs.
      @SuppressWarnings("DuplicateBranches")
      Job copy = first ? job -> new Copy().define(job) : job -> new Copy().define(job);
      Steps.Step one = steps.run(copy, steps.inputs(), Map.of());
      Steps.Step two =
          steps.run(
              new Copy(), List.of(one.folder()), Map.of("a", change.equals("step") ? "1" : "0"));
      if (change.equals("end")) {
        return two;
      } else if (!change.equals("result")) {
        steps.delete(one);
      }
      Steps.Step three = steps.run(new Copy(), two);
      if (first || change.equals("crash")) {
        throw new OutOfMemoryError();
      }
      return change.equals("result") ? one : steps.run(new Copy(), three);
    }
  }

  /** Each driver captures another number. */
  public static final class Stamped implements Pipeline {
    @Override
    public Output define(Inputs in) {
      int driver = DRIVERS.incrementAndGet();
      return in.lines(0).map(line -> line + driver).write(OutputKind.TEXT);
    }

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      Steps.Step last = Pipeline.super.run(steps);
      if (DRIVERS.get() == 1) {
        throw new OutOfMemoryError();
      }
      return last;
    }
  }

  /** The first driver dies when the join has run, and its left input is gone by then. */
  public static final class Joined implements Pipeline {
    @Override
    public Output define(Inputs in) {
      return in.lines(0)
          .join(in.lines(1).filter(line -> !line.isEmpty()), a -> a, b -> b, (a, b) -> a)
          .write(OutputKind.TEXT);
    }

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      Steps.Step last = Pipeline.super.run(steps);
      if (DRIVERS.incrementAndGet() == 1) {
        await(gfs.deleteForGood(steps.inputs().get(0), false));
        throw new OutOfMemoryError();
      }
      return last;
    }
  }

  /** The first driver dies when it has gathered one of the two outputs. */
  public static final class TwoOutputs implements Pipeline {
    @Override
    public Output define(Inputs in) {
      var lines = in.lines().distinct();
      return Output.all(
          Map.of(
              "same", lines.write(OutputKind.TEXT),
              "length", lines.map(String::length).write(OutputKind.TEXT)));
    }

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      Steps.Step last = Pipeline.super.run(steps);
      if (DRIVERS.incrementAndGet() == 1) {
        String folder = last.folder().replaceFirst("/step-3$", "");
        await(gfs.mkdirs(folder + "/outputs"));
        await(gfs.rename(folder + "/step-2", folder + "/outputs/length", false));
        throw new OutOfMemoryError();
      }
      return last;
    }
  }

  /** Counts the words of a copy, with the job that the test has made. */
  public static final class Held implements Chain {
    static volatile HeldWordCount job;

    @Override
    public Steps.Step run(Steps steps) throws InterruptedException {
      steps.run(new Copy(), steps.inputs(), Map.of());
      return steps.run(job, steps.inputs(), Map.of());
    }
  }

  @BeforeAll
  static void start() {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(LoneNode.SETTINGS)
            .config("troupe.mapreduce { slots = 1, history = 40 }")
            .with(MapReduceNode::get)
            .start();
    jobs = cluster.on("n1", MapReduceNode::get);
    gfs = cluster.on("n1", GfsNode::get).client();
    await(gfs.writeString("/in", "a b\n"));
    await(gfs.mkdirs(JobPaths.ROOT));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void reset() {
    DRIVERS.set(0);
    MAPPED.set(0);
  }

  @AfterEach
  @Timeout(60)
  void nothingIsLeft() throws InterruptedException {
    Await.until(() -> await(gfs.list(JobPaths.ROOT)).isEmpty());
  }

  private static JobStatus end(CompletionStage<JobStatus> begun) {
    return await(jobs.client().whenEnded(await(begun).job()));
  }

  private static boolean exists(String path) {
    return await(gfs.list("/")).stream().anyMatch(file -> file.path().equals(path));
  }

  @Test
  void aSecondDriverRepeatsNoStep() {
    JobStatus ended = end(jobs.submit(Crashing.class, IN, "/resumed", Map.of()));

    assertThat(await(jobs.outputLines(ended))).containsExactly("a b++++");
    assertThat(DRIVERS).hasValue(2);
    assertThat(MAPPED).hasValue(4);
  }

  @ParameterizedTest
  @CsvSource({
    "step, has another step 2",
    "end, ends before step 3",
    "result, returns a step that it had deleted",
    "crash, own code has failed 2 times"
  })
  void aChainThatCannotBeReplayedLeavesNoOutput(String change, String error) {
    Map<String, String> parameters = Map.of("change", change, "job.attempts", "2");

    JobStatus ended = end(jobs.submit(Crashing.class, IN, "/mixed", parameters));

    assertThat(ended.error()).contains(error);
    assertThat(exists("/mixed")).isFalse();
  }

  @Test
  void aPipelineKeepsTheValuesThatItsFirstDriverHasCaptured() {
    JobStatus ended = end(jobs.submit(Stamped.class, IN, "/stamped", Map.of()));

    assertThat(await(jobs.outputLines(ended))).containsExactly("a b1");
    assertThat(DRIVERS).hasValue(2);
  }

  @ParameterizedTest
  @CsvSource({"always, 2", "auto, 0"})
  void aSecondDriverFiltersAJoinAndKeepsItSmallIfTheFirstHas(String filter, long dropped) {
    await(gfs.writeString("/left", "x\na b\ny\n"));
    Map<String, String> parameters = Map.of("job.join-filter", filter);

    JobStatus ended =
        end(jobs.submit(Joined.class, List.of("/left", "/in"), "/" + filter, parameters));

    assertThat(await(jobs.outputLines(ended))).containsExactly("a b");
    assertThat(ended.counters().getOrDefault(FilteredJoin.DROPPED, 0L)).isEqualTo(dropped);
    assertThat(DRIVERS).hasValue(2);
  }

  @Test
  void aSecondDriverGathersTheRestOfSeveralOutputs() {
    JobStatus ended = end(jobs.submit(TwoOutputs.class, IN, "/two", Map.of("job.reducers", "1")));

    assertThat(ended.error()).isEmpty();
    assertThat(await(gfs.readString("/two/length/part-r-00000"))).isEqualTo("3\n");
    assertThat(await(gfs.readString("/two/same/part-r-00000"))).isEqualTo("a b\n");
    assertThat(await(gfs.list("/two")))
        .extracting(file -> file.path())
        .containsExactly("/two/.troupe-outputs", "/two/length", "/two/same");
    assertThatThrownBy(() -> await(jobs.outputLines(ended)))
        .hasMessageContaining("folders such as /two/length");
    assertThat(DRIVERS).hasValue(2);
  }

  @Test
  void tenChainsShareOneSlot() {
    Map<String, String> parameters = Map.of(PageRank.ITERATIONS, "0", "job.reducers", "1");
    List<CompletionStage<JobStatus>> all =
        IntStream.range(0, 10)
            .mapToObj(i -> jobs.submit(PageRank.class, IN, "/ten/" + i, parameters))
            .toList();

    assertThat(all).allSatisfy(one -> assertThat(await(jobs.outputLines(end(one)))).hasSize(2));
  }

  @Test
  void aRetryJoinsAChainUntilItIsKilled() throws InterruptedException {
    await(gfs.writeString("/held", HeldWordCount.HOLD + "\nword\n"));
    List<String> in = List.of("/held");
    Map<String, String> key = Map.of("job.key", "held");
    Held.job = new HeldWordCount();
    String first = await(jobs.submit(Held.class, in, "/joined", key)).job();
    Held.job.mapping.awaitTask();

    JobStatus joined = await(jobs.submit(Held.class, in, "/joined/", key));
    assertThat(joined.job()).isEqualTo(first);
    assertThat(joined.name()).startsWith("Held, step 2: ");
    assertThatThrownBy(() -> await(jobs.submit(Held.class, IN, "/elsewhere", key)))
        .hasMessageContaining(first + ", which has other inputs and another output");

    assertThat(await(jobs.client().kill(first)).error()).isEqualTo("killed");
    assertThat(await(jobs.client().whenEnded(first + "-step-2")).error()).isEqualTo("killed");
    assertThat(exists("/joined")).isFalse();

    Held.job.mapping.open();
    Held.job.reducing.open();
    JobStatus anew = await(jobs.run(new Held(), in, "/joined", key));
    assertThat(anew.job()).isNotEqualTo(first);
    assertThat(await(jobs.outputLines(anew))).containsExactly("word\t1");
  }

  @Test
  void retriesAtOnceRunOneJobWhichIsKnownAfterItsInputHasGone() {
    await(gfs.writeString("/once/in", "b\na\n"));
    List<String> in = List.of("/once/in");
    Map<String, String> key = Map.of("job.key", "once");
    List<CompletionStage<JobStatus>> all =
        IntStream.range(0, 4).mapToObj(i -> jobs.submit(new Sort(), in, "/once/out", key)).toList();
    JobStatus done = end(all.get(0));
    assertThat(done.phase()).isEqualTo(JobPhase.DONE);
    assertThat(all).allSatisfy(one -> assertThat(await(one).job()).isEqualTo(done.job()));

    await(gfs.deleteForGood("/once/in", false));
    assertThat(await(jobs.submit(new Sort(), in, "/once/out", key))).isEqualTo(done);
    assertThatThrownBy(() -> await(jobs.submit(new WordCount(), in, "/once/out", key)))
        .hasMessageContaining("another class");
  }

  @Test
  void theTableKnowsAKeyThatTheRegistryHasForgotten() {
    await(gfs.mkdirs("/table/.troupe-keys/" + TableWrite.digest("old")));
    Map<String, String> append = Map.of("job.key", "old", "output.mode", "append");

    JobStatus ended = end(jobs.submit(Crashing.class, IN, "/table", append));

    assertThat(ended.phase()).isEqualTo(JobPhase.DONE);
    assertThat(ended.counters()).containsKey(TableCommit.REPEATED);
    assertThat(MAPPED).hasValue(0);
  }

  @Test
  void mistakesAreNamed() {
    assertThat(end(jobs.submit(PageRank.class, IN, "/in", Map.of())).error())
        .contains("/in exists already");
    assertThat(end(jobs.submit(PageRank.class, List.of("/missing"), "/no", Map.of())).error())
        .contains("there is no /missing");
    assertThat(end(jobs.submit(PageRank.class, IN, "/no", Map.of(PageRank.DAMPING, "101"))).error())
        .isEqualTo("pagerank.damping-percent must be from 0 to 100, not 101");
    assertThatThrownBy(() -> await(jobs.submit(new Sort(), IN, "/no", Map.of("job.key", ""))))
        .hasMessageContaining("job.key has 1 to 200 characters");
  }
}
