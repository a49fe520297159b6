package dev.troupe.mapreduce;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceRun;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.files.FileList;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttemptWorkTest {

  private static final int PIECES = 10_000;
  private static final ByteString PIECE = ByteString.fromString("a,b\n");

  private final AttemptId id = new AttemptId("job", TaskId.map(0), 0);
  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void stop() {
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
        stoppedAtFirstProgress(
            gfs, stub(TaskRunner.class, (self, method, arguments) -> false), folder);
    JobSpec csv =
        TestJobs.spec(
            new WordCount(), Path.of("/in"), Path.of("/out"), Map.of("input.kind", "csv"));
    RunMap order =
        new RunMap(
            id,
            csv,
            FileList.whole("/in", (long) PIECES * PIECE.size()),
            List.of(),
            JobFormat.CURRENT);

    assertThatThrownBy(() -> work.map(order).toCompletableFuture().get(60, SECONDS))
        .hasMessageContaining("stopped");
    assertThat(read.get()).isLessThan(PIECES / 10);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void norDoesItSaveTheRestOfItsOutput(boolean shortCircuit, @TempDir Path folder) {
    int length = 16 << 20;
    AtomicLong saved = new AtomicLong();
    Gfs gfs =
        stub(
            Gfs.class,
            (self, method, arguments) ->
                Sink.<ByteString>foreach(piece -> saved.addAndGet(piece.size())));
    TaskRunner runner =
        stub(
            TaskRunner.class,
            (self, method, arguments) -> {
              if (!method.getName().equals("reduce")) {
                return shortCircuit;
              }
              Path output = ((ReduceTask) arguments[0]).folder().resolve(ReduceRun.OUTPUT);
              return CompletableFuture.completedFuture(
                  new ReduceResult(Files.write(output, new byte[length]), length, new TreeMap<>()));
            });
    JobSpec spec = TestJobs.spec(new WordCount(), Path.of("/in"), Path.of("/out"), Map.of());
    RunReduce order = new RunReduce(id, spec, List.of(), List.of(), JobFormat.CURRENT, 0);
    AttemptWork work = stoppedAtFirstProgress(gfs, runner, folder);
    assertThatThrownBy(
            () -> work.reduce(order, folder, List.of()).toCompletableFuture().get(60, SECONDS))
        .hasMessageContaining("stopped");
    assertThat(saved.get()).isLessThan(length / 2);
  }

  private AttemptWork stoppedAtFirstProgress(Gfs gfs, TaskRunner runner, Path folder) {
    JobFiles files = new GfsJobFiles(gfs, kit.system());
    WorkerSetup setup =
        new WorkerSetup(
            "", 1, null, null, null, null, null, files, runner, Runnable::run, folder, null);
    WorkerFolder own = new WorkerFolder(folder);
    AtomicReference<AttemptWork> work = new AtomicReference<>();
    JobJars jars = new JobJars(files, new LocalDisk(Runnable::run), own);
    work.set(new AttemptWork(id, setup, own, jars, part -> work.get().stop()));
    return work.get();
  }
}
