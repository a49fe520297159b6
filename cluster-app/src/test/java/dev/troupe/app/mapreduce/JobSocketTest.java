package dev.troupe.app.mapreduce;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.place.Place;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.Split;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command and the socket of a node whose registry and file system are made up. */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "temporary folders elsewhere have long paths")
class JobSocketTest {

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final SocketClient.Limits PATIENT = new SocketClient.Limits(LONG, LONG);
  private static final String LANE = "the data lane was asked";
  private static final JobSpec SPEC =
      JobBuilder.describe(new Sort(), List.of("/in"), "/out", Map.of("é", "\0"), Optional.empty());
  private static final JobStatus STATUS =
      new JobStatus(
          "job",
          "Sort",
          "/out",
          JobPhase.MAPPING,
          new TaskCount(4, 2, 1, 0.4),
          new TaskCount(2, 0, 0, 0),
          3,
          1,
          new TreeMap<>(Map.of("words", -1L)),
          "none",
          5,
          6);

  @TempDir Path folder;
  private Place node;
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final BlockingQueue<Call> asked = new LinkedBlockingQueue<>();
  private final Map<String, byte[]> gfs = new ConcurrentHashMap<>();
  private final Map<String, String> charged = new ConcurrentHashMap<>();
  private volatile CompletableFuture<JobStatus> answer = completedFuture(STATUS);

  @BeforeEach
  void place() throws IOException {
    node = placeIn("n1");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : opened) {
      one.close();
    }
  }

  private Place placeIn(String name) throws IOException {
    return new Place("n1", Files.createDirectory(folder.resolve(name)), 1, 2, 3);
  }

  private Path path() {
    return JobSocket.path(node.data(), node.name(), node.http());
  }

  private NodeSocket open() {
    Class<?>[] types = {JobFiles.class};
    JobFiles files =
        (JobFiles) Proxy.newProxyInstance(getClass().getClassLoader(), types, this::inGfs);
    JobCalls direct = new DirectJobCalls(() -> null, files, path().getParent());
    Function<Call, CompletionStage<?>> client =
        call -> {
          if (List.of("inputs", "write", "fetch", "exists", "move", "delete", "head", "chargeTo")
              .contains(call.method().getName())) {
            return (CompletionStage<?>) call.on(direct);
          } else if (call.method().getName().equals("forCommand")) {
            return completedFuture(STATUS);
          }
          CompletableFuture<JobStatus> now = answer;
          asked.add(call);
          return now;
        };
    NodeSocket socket = NodeSocket.open(path(), JobSocket.MAX_CONNECTIONS, JobCalls.class, client);
    opened.add(socket);
    return socket;
  }

  private CompletableFuture<?> inGfs(Object proxy, Method method, Object[] arguments)
      throws IOException {
    switch (method.getName()) {
      case "write" -> gfs.put((String) arguments[0], (byte[]) arguments[1]);
      case "fetch" -> Files.write((Path) arguments[3], gfs.get(((Split) arguments[1]).path()));
      case "move" -> gfs.put((String) arguments[1], gfs.remove((String) arguments[0]));
      case "chargeTo" -> charged.put((String) arguments[0], (String) arguments[1]);
      case "delete" -> gfs.remove((String) arguments[0]);
      case "exists" -> {
        return completedFuture(gfs.containsKey((String) arguments[0]));
      }
      case "head" -> {
        byte[] all = gfs.get((String) arguments[0]);
        return completedFuture(Arrays.copyOf(all, Math.min(all.length, (int) arguments[1])));
      }
      default -> {
        return failedFuture(new IOException("no such file"));
      }
    }
    return completedFuture(Done.getInstance());
  }

  private Optional<JobClient> command(Place place, SocketClient.Limits limits) {
    Optional<JobClient> client =
        JobClient.through(
            place,
            limits,
            () -> {
              throw new IllegalStateException(LANE);
            });
    client.ifPresent(opened::add);
    return client;
  }

  private JobClient command() {
    return command(node, PATIENT).orElseThrow();
  }

  /** A socket at which nobody accepts. Its file stays when it is closed, as after kill -9. */
  private ServerSocketChannel bound() throws IOException {
    Files.createDirectories(path().getParent());
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    opened.add(server);
    return server.bind(UnixDomainSocketAddress.of(path()));
  }

  private static <T> FutureTask<T> begun(FutureTask<T> task) {
    new Thread(task).start();
    return task;
  }

  @Test
  void aJobAndItsStatusArriveUnchanged() {
    open();
    JobClient client = command();
    assertThat(List.of(client.submit("job", SPEC), client.status("job"), client.kill("job")))
        .containsOnly(STATUS);
    assertThat(asked)
        .extracting(call -> call.method().getName())
        .containsExactly("submit", "status", "kill");
    assertThat(asked).extracting(call -> call.arguments().get(0)).containsOnly("job");
    assertThat(asked.remove().arguments()).contains(SPEC);
  }

  @Test
  void soDoFilesUpToTheLimit() throws IOException {
    open();
    JobFiles files = new JobClientFiles(command());
    byte[] bytes = new byte[JobCalls.MAX_BYTES];
    new Random(1).nextBytes(bytes);
    Path jar = Files.write(folder.resolve("jar"), bytes);
    Path copy = folder.resolve("copy");
    Split split = new Split("/jar", 0, 1, 1);

    files.save(jar, "/jar", done -> {});
    files.fetch(SPEC, split, new byte[0], copy, done -> {});
    assertThat(Files.mismatch(jar, copy)).isEqualTo(-1);
    assertThat(path().getParent().toFile().list()).as("only the socket").hasSize(1);

    gfs.put("/jar", new byte[JobCalls.MAX_BYTES + 1]);
    Files.write(jar, gfs.get("/jar"));
    assertThatThrownBy(() -> files.save(jar, "/large", done -> {})).hasMessage(LANE);
    assertThat(files.fetch("/jar", copy)).isCompletedExceptionally();
    assertThatThrownBy(() -> files.fetch(SPEC, split, new byte[0], copy, done -> {}))
        .hasMessage(LANE);
  }

  @Test
  void aChainNeedsNoDataLane() throws Exception {
    open();
    JobClient client = command();
    JobSubmission.Watch watch =
        begun -> {
          gfs.put(((JobSpec) asked.take().arguments().get(1)).outputFolder(), new byte[] {7});
          TaskCount none = new TaskCount(0, 0, 0, 1);
          return new JobStatus(
              "job", "", "", JobPhase.DONE, none, none, 1, 0, new TreeMap<>(), "", 1, 2);
        };
    Chain chain = steps -> steps.run(new WordCount(), steps.inputs(), Map.of());
    JobRequest request = new JobRequest("chain", List.of(), List.of("/in", "/out"));

    try (JobLoader loader = JobLoader.of(List.of())) {
      new JobStart(client).run(chain, request, loader, Map.of(), Map.of(), watch);
    }

    new JobClientFiles(client).fetch("/out", folder.resolve("copy"));
    assertThat(folder.resolve("copy")).hasBinaryContent(new byte[] {7});
    assertThat(charged.get("/out")).as("its steps count for its output").startsWith("/.mapreduce/");
  }

  @Test
  void aCallOutlastsTheInterruptThatEndsAChain() {
    open();
    JobClient client = command();
    Thread.currentThread().interrupt();
    try {
      assertThat(client.kill("job")).isEqualTo(STATUS);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void onlyAFinalRefusalIsNotAskedAgain() {
    open();
    JobClient client = command();
    answer = failedFuture(new JobRefusedException(false, "/out exists"));
    assertThatThrownBy(() -> client.submit("job", SPEC))
        .isInstanceOf(JobRefusedException.class)
        .hasMessage("/out exists");
    answer = failedFuture(new JobRefusedException(true, "the client was closed"));
    assertThatThrownBy(() -> client.submit("job", SPEC)).hasMessage(LANE);
  }

  @Test
  void afterAFailureAllCallsTakeTheDataLane() {
    open();
    JobClient client = command();
    assertThatThrownBy(() -> new JobClientFiles(client).inputs(List.of("/in"))).hasMessage(LANE);
    assertThatThrownBy(() -> client.status("job")).hasMessage(LANE);
    assertThat(asked).isEmpty();
  }

  @Test
  void soDoTheyWhenTheNodeStops() throws Exception {
    NodeSocket socket = open();
    JobClient client = command();
    answer = new CompletableFuture<>();
    FutureTask<JobStatus> waiting = begun(new FutureTask<>(() -> client.status("job")));
    asked.take();
    socket.close();
    assertThatThrownBy(waiting::get).cause().hasMessage(LANE);
    assertThat(node.data()).isEmptyDirectory();
  }

  @Test
  void aNodeStopsSubmittingWhenItsCommandHasEnded() throws Exception {
    open();
    JobClient client = command();
    answer = new CompletableFuture<>();
    new Thread(new FutureTask<>(() -> client.submit("job", SPEC))).start();
    asked.take();
    client.close();
    assertThatThrownBy(answer::get).isInstanceOf(CancellationException.class);
  }

  @Test
  void otherCallsGoOnWhileACommandWaitsForItsJobsEnd() throws Exception {
    open();
    JobClient client = command();
    CompletableFuture<JobStatus> atNode = new CompletableFuture<>();
    answer = atNode;
    CompletableFuture<JobStatus> end = client.whenEnded("job");
    assertThat(asked.take().method().getName()).isEqualTo("whenEnded");

    answer = completedFuture(STATUS);
    assertThat(client.kill("job")).isEqualTo(STATUS);
    assertThat(end).isNotDone();
    atNode.complete(STATUS);
    assertThat(end.get()).isEqualTo(STATUS);
  }

  @Test
  void aNodeStopsWaitingForAnEndWhenItsCommandDoes() throws Exception {
    open();
    answer = new CompletableFuture<>();
    CompletableFuture<JobStatus> end = command().whenEnded("job");
    asked.take();
    end.cancel(false);
    assertThatThrownBy(answer::get).isInstanceOf(CancellationException.class);
  }

  @Test
  void aFrozenNodeIsPassedOver() throws IOException {
    bound();
    assertThat(command(node, new SocketClient.Limits(SHORT, LONG))).isEmpty();
  }

  @Test
  void aCommandBeyondTheLimitIsTurnedAway() {
    open();
    for (int i = 0; i < JobSocket.MAX_CONNECTIONS; i++) {
      assertThat(command().status("job")).isEqualTo(STATUS);
    }
    assertThat(command(node, PATIENT)).isEmpty();
  }

  @Test
  void theNextStartReplacesWhatAKilledNodeHasLeftByAFolderOfItsUserAlone() throws IOException {
    bound().close();
    Files.setPosixFilePermissions(path().getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(command(node, PATIENT)).isEmpty();
    open();
    assertThat(command().status("job")).isEqualTo(STATUS);
    assertThat(Files.getPosixFilePermissions(path().getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void closingItAgainLeavesTheSocketOfTheNextStart() {
    NodeSocket first = open();
    first.close();
    open();
    first.close();
    assertThat(command().status("job")).isEqualTo(STATUS);
  }

  @Test
  void anotherNodeWithAFolderOfTheSamePathIsNotFound() {
    open();
    assertThat(command(new Place("n1", node.data(), 1, 12, 3), PATIENT)).isEmpty();
    assertThat(command(new Place("n2", node.data(), 1, 2, 3), PATIENT)).isEmpty();
  }

  @Test
  void aNodeInAFolderWithALongPathDoesWithout() throws IOException {
    node = placeIn("long".repeat(30));
    open();
    assertThat(command(node, PATIENT)).isEmpty();
  }

  @Test
  void anInterruptBreaksNeitherAFetchNorTheStartOfTheLane() {
    open();
    gfs.put("/in", new byte[] {7});
    Supplier<MapReduceConnection> lane =
        () -> {
          throw new IllegalStateException("interrupted: " + Thread.currentThread().isInterrupted());
        };
    JobClient client = JobClient.through(node, PATIENT, lane).orElseThrow();
    opened.add(client);

    Thread.currentThread().interrupt();
    try {
      assertThat(client.fetchThroughNode(SPEC, new Split("/in", 0, 1, 1), new byte[0]))
          .contains(new byte[] {7});
      assertThatThrownBy(client::connection).hasMessage("interrupted: false");
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
