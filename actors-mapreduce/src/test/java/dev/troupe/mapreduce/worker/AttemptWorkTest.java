package dev.troupe.mapreduce.worker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.output.OutputRing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AttemptWorkTest {

  private static final int PIECES = 10_000;
  private static final ByteString PIECE = ByteString.fromString("a,b\n");

  /** Four times the ring, and a little. */
  private static final byte[] OUTPUT = new byte[(32 << 20) + 5];

  static {
    new Random(1).nextBytes(OUTPUT);
  }

  private final ByteArrayOutputStream saved = new ByteArrayOutputStream(OUTPUT.length);
  private final AtomicInteger runs = new AtomicInteger();
  private volatile Runnable afterPiece = () -> {};
  private final AttemptId id = new AttemptId("job", TaskId.map(0), 0);
  private static ActorTestKit kit;

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create();
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private static <T> T stub(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void aStoppedAttemptDoesNotFetchTheRestOfItsFile(@TempDir Path folder) {
    AtomicLong read = new AtomicLong();
    Gfs gfs =
        stub(
            Gfs.class,
            (self, method, arguments) ->
                Source.repeat(PIECE)
                    .take((long) arguments[2] / PIECE.size())
                    .map(
                        piece -> {
                          read.incrementAndGet();
                          return piece;
                        }));
    AttemptWork work =
        work(
            gfs,
            stub(TaskRunner.class, (self, method, arguments) -> false),
            folder,
            AttemptWork::stop);
    JobSpec csv =
        TestJobs.spec(
            new WordCount(), Path.of("/in"), Path.of("/out"), Map.of("input.kind", "csv"));
    RunMap order =
        new RunMap(
            id,
            csv,
            FileList.whole("/in", (long) PIECES * PIECE.size()),
            List.of(),
            JobFormat.OF_JOBS);

    assertThatThrownBy(() -> work.map(order).toCompletableFuture().get(60, SECONDS))
        .hasMessageContaining("stopped");
    assertThat(read.get()).isLessThan(PIECES / 10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void norDoesItSaveTheRestOfItsOutput(boolean shortCircuit, @TempDir Path folder) {
    TaskRunner runner = reducer(shortCircuit, task -> written(task, shortCircuit));
    AttemptWork work = work(saving(Long.MAX_VALUE), runner, folder, any -> {});
    afterPiece = work::stop;

    assertThatThrownBy(() -> reduce(work, folder)).hasMessageContaining("stopped");
    assertThat(saved.size()).isLessThan(OUTPUT.length / 2);
    assertThat(runs).hasValue(1);
  }

  @Test
  void aReduceTaskHandsItsOutputOverThroughTheRing(@TempDir Path folder) throws Exception {
    reduce(reducer(true, task -> written(task, true)), Long.MAX_VALUE, folder);

    assertThat(saved.toByteArray()).isEqualTo(OUTPUT);
    assertThat(runs).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 10, 33})
  void itRunsAgainIfGfsFailsHalfWay(long failingPiece, @TempDir Path folder) throws Exception {
    TaskRunner runner = reducer(true, task -> written(task, OutputRing.in(task.folder()).exists()));
    reduce(runner, failingPiece, folder);

    assertThat(saved.toByteArray()).isEqualTo(OUTPUT);
    assertThat(runs).hasValue(2);
  }

  @Test
  void aRingThatTheTaskHasNotUsedIsNoEmptyOutput(@TempDir Path folder) throws Exception {
    reduce(reducer(true, task -> written(task, false)), Long.MAX_VALUE, folder);

    assertThat(saved.toByteArray()).isEqualTo(OUTPUT);
  }

  @Test
  void aTaskThatFailsByItselfDoesNotRunAgain(@TempDir Path folder) {
    TaskRunner runner =
        reducer(
            true,
            task -> {
              written(task, true);
              throw new TaskFailure(Fault.of(Fault.Kind.USER_CODE, "the reducer's end fails"));
            });

    assertThatThrownBy(() -> reduce(runner, Long.MAX_VALUE, folder))
        .hasMessageContaining("the reducer's end fails");
    assertThat(runs).hasValue(1);
  }

  private interface Reduce {
    ReduceResult run(ReduceTask task) throws IOException, TaskFailure;
  }

  /** Runs each task on a thread of its own. */
  private TaskRunner reducer(boolean shortCircuit, Reduce reduce) {
    return stub(
        TaskRunner.class,
        (self, method, arguments) -> {
          if (!method.getName().equals("reduce")) {
            return shortCircuit;
          }
          runs.incrementAndGet();
          CompletableFuture<ReduceResult> result = new CompletableFuture<>();
          new Thread(
                  () -> {
                    try {
                      result.complete(reduce.run((ReduceTask) arguments[0]));
                    } catch (IOException | TaskFailure e) {
                      result.completeExceptionally(e);
                    }
                  })
              .start();
          return result;
        });
  }

  private static ReduceResult written(ReduceTask task, boolean toRing) throws IOException {
    OutputRing ring = OutputRing.in(task.folder());
    Path file = toRing ? ring.path() : task.folder().resolve("output");
    try (OutputStream out =
        toRing
            ? Channels.newOutputStream(ring.writer(pauses -> {}))
            : Files.newOutputStream(file)) {
      out.write(OUTPUT);
    }
    return new ReduceResult(file, OUTPUT.length, new TreeMap<>());
  }

  /** Keeps the bytes of its last write, and fails at the n-th piece that it ever gets. */
  private Gfs saving(long failingPiece) {
    AtomicLong pieces = new AtomicLong();
    return stub(
        Gfs.class,
        (self, method, arguments) -> {
          saved.reset();
          return Sink.<ByteString>foreach(
                  piece -> {
                    if (pieces.incrementAndGet() == failingPiece) {
                      throw new IOException("no chunkserver answers");
                    }
                    saved.writeBytes(piece.toArray());
                    afterPiece.run();
                  })
              .mapMaterializedValue(done -> done.<FileStatus>thenApply(all -> null));
        });
  }

  private void reduce(TaskRunner runner, long failingPiece, Path folder) throws Exception {
    reduce(work(saving(failingPiece), runner, folder, any -> {}), folder);
  }

  private void reduce(AttemptWork work, Path folder) throws Exception {
    JobSpec spec = TestJobs.spec(new WordCount(), Path.of("/in"), Path.of("/out"), Map.of());
    RunReduce order = new RunReduce(id, spec, List.of(), List.of(), JobFormat.OF_JOBS, 0);
    work.reduce(order, folder, List.of()).toCompletableFuture().get(60, SECONDS);
  }

  private AttemptWork work(
      Gfs gfs, TaskRunner runner, Path folder, Consumer<AttemptWork> onProgress) {
    JobFiles files = new GfsJobFiles(gfs, kit.system());
    WorkerSetup setup =
        new WorkerSetup(
            "", 1, null, null, null, null, null, files, runner, Runnable::run, folder, null, null);
    Folder own = new Folder(folder);
    AtomicReference<AttemptWork> work = new AtomicReference<>();
    JobJars jars = new JobJars(files, new LocalDisk(Runnable::run), own);
    work.set(new AttemptWork(id, setup, own, jars, part -> onProgress.accept(work.get())));
    return work.get();
  }
}
