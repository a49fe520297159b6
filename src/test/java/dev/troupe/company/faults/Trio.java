package dev.troupe.company.faults;

import static dev.troupe.testing.TimeFactor.dilated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.place.Place;
import dev.troupe.company.QuickStart;
import dev.troupe.company.TestCluster;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.JavaProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A {@link TestCluster} of three whose processes, 0 to 2, the test starts, kills, freezes and cuts.
 */
public final class Trio implements AutoCloseable {

  public static final int NODES = 3;
  public static final List<Integer> ALL = List.of(0, 1, 2);

  /** For starts and elections on a busy machine. */
  public static final Duration LIMIT = dilated(Duration.ofMinutes(3));

  private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final Path[] data = new Path[NODES];
  private final TestCluster cluster;
  private final JavaProcess[] processes = new JavaProcess[NODES];
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(STATUS_LIMIT).build();
  private String settings = "troupe.redis.request-timeout = 5 s\n"; // for a busy machine
  private String roles = "roles = [store]";
  private String[] heapAndCollector = NodeLauncher.DEFAULT_JAVA_OPTIONS.split(" ");
  private boolean fullSpeed;
  private boolean lanes;
  private Links links;

  public Trio(Path folder) {
    this.folder = folder;
    cluster = new TestCluster(folder, NODES);
    ALL.forEach(i -> data[i] = folder.resolve("n" + (i + 1)));
  }

  /** More of the nodes' configuration, for all of them. */
  public Trio with(String hocon) {
    settings = settings + hocon + "\n";
    return this;
  }

  /** Every system, as users get them, not the store alone, which starts more quickly. */
  public Trio withAllSystems() {
    roles = ""; // the default
    return this;
  }

  /** The store, GFS and MapReduce. */
  Trio withFilesAndJobs() {
    roles = "roles = [store, gfs, mapreduce]";
    return this;
  }

  /** The JVM that users get, rather than one that starts quickly: for long runs. */
  Trio atFullSpeed() {
    fullSpeed = true;
    return this;
  }

  /** In place of the default heap and collector. */
  public Trio withJavaOptions(String... options) {
    heapAndCollector = options.clone();
    return this;
  }

  /** Where a node keeps its data, if not in the folder of all. */
  public Trio dataOf(int i, Path place) {
    data[i] = place;
    cluster.watchLogs(logFile(i));
    return this;
  }

  /** Raft on its lanes, if so; else on Pekko's remoting, as delivered. */
  Trio withLanes(boolean wanted) {
    lanes = wanted;
    return with("troupe.raft.lane.enabled = " + wanted);
  }

  /** With {@link #links} between the nodes that can be cut. */
  Trio linked() {
    links = new Links(List.of(this::clusterPort, this::lanePort, i -> place(i).port("data")));
    return this;
  }

  /** The ways between the nodes, if they are {@link #linked}. */
  Links links() {
    return links;
  }

  /**
   * Writes roles and settings for nodes that are started as by {@code up}, not by {@link #start}.
   * They have no {@link #process} here.
   */
  TestCluster asCluster() throws IOException {
    Files.writeString(
        folder.resolve("troupe.conf"), "troupe.node { %s }\n%s".formatted(roles, settings));
    return cluster;
  }

  /** Starts them all and waits until they serve; whatever was started is ended if they do not. */
  public Trio startAll() {
    try {
      ALL.forEach(this::start);
      awaitWhole();
      if (lanes) { // else a test of the lanes would be one of Artery
        ALL.forEach(i -> Await.eventually("a lane from node " + i, LIMIT, () -> hasLane(i)));
      }
      return this;
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private boolean hasLane(int i) {
    try (Stream<String> lines = Files.lines(logFile(i))) {
      // Older releases log the second.
      return lines.anyMatch(
          line -> line.contains("direct connection from ") || line.contains("lane from "));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void start(int i) {
    start(i, QuickStart.classPath(), QuickStart.archive(), QuickStart.nativeLibrary());
  }

  /** Starts a node from a checkout that its {@code ./troupe} has built. */
  void startFrom(Path checkout, int i) {
    Path target = checkout.resolve("cluster-app/target");
    start(i, target.resolve("cluster-app.jar").toString(), target.resolve("troupe/classes.jsa"));
  }

  private void start(int i, String classPath, Path archive, String... javaOptions) {
    Path file = folder.resolve("n" + (i + 1) + ".conf");
    try {
      Files.writeString(file, config(i));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    processes[i] =
        JavaProcess.of("dev.troupe.app.Main")
            .classPath(classPath)
            .jvmArgs(javaOptions)
            .jvmArgs(QuickStart.hugePages())
            .jvmArgs(QuickStart.archiveInPlace())
            .jvmArgs(QuickStart.ROOM_FOR_CLASSES)
            .jvmArgs(heapAndCollector)
            .jvmArgs("-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData")
            .jvmArgs(
                "-XX:TieredStopAtLevel=" + (fullSpeed ? 4 : 1),
                "-XX:SharedArchiveFile=" + archive,
                "-Xshare:auto",
                "-Xlog:disable",
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-Dio.netty.tryReflectionSetAccessible=true")
            .jvmArgs(
                links == null
                    ? new String[0]
                    : new String[] {"-Djdk.net.hosts.file=" + Links.hostsFile(i, folder)})
            .args("node", "--config", file.toString())
            .in(folder, "n" + (i + 1))
            .start();
  }

  private String config(int i) {
    String members =
        ALL.stream()
            .map(
                m ->
                    "n%d { host = \"%s\", cluster-port = %d, redis-port = %d }"
                        .formatted(m + 1, host(m), clusterPort(m), redisPort(m)))
            .collect(Collectors.joining("\n"));
    return """
    troupe.node {
      name = n%d
      data = "%s"
      host = "127.0.0.1"
      %s
      ports { redis = %d, http = %d, cluster = %d }
      members {
        %s
      }
    }
    troupe.raft.lane.port = %d
    %s
    """
        .formatted(
            i + 1,
            data[i],
            roles,
            redisPort(i),
            httpPort(i),
            clusterPort(i),
            members,
            links == null ? 0 : lanePort(i),
            settings);
  }

  private String host(int i) {
    return links == null ? "127.0.0.1" : Links.host(i);
  }

  /** From which the ports of all nodes are counted, as commands know them. */
  int basePort() {
    return cluster.basePort();
  }

  /** Where a node keeps its data. */
  public Path data(int i) {
    return data[i];
  }

  int redisPort(int i) {
    return place(i).redis();
  }

  int clusterPort(int i) {
    return place(i).cluster();
  }

  private int lanePort(int i) {
    return clusterPort(i) + 2;
  }

  private int httpPort(int i) {
    return place(i).http();
  }

  public Place place(int i) {
    return cluster.place(i + 1);
  }

  public JavaProcess process(int i) {
    return processes[i];
  }

  public Path logFile(int i) {
    return data[i].resolve("log").resolve("node.log");
  }

  /** What a node says of itself; missing if it does not answer. */
  public JsonNode status(int i) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort(i) + "/status"))
            .timeout(STATUS_LIMIT)
            .build();
    try {
      return JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (IOException e) {
      return MissingNode.getInstance();
    } catch (InterruptedException e) {
      throw Await.interrupted(e);
    }
  }

  /** A value of a node's status, as soon as the node answers and knows it. */
  JsonNode awaitValue(int i, String pointer) {
    return Await.value(
        "n" + (i + 1) + " tells " + pointer,
        LIMIT,
        () -> status(i).at(pointer),
        value -> value.isValueNode() && !value.isNull());
  }

  /** Waits until a node tells how it stands. */
  void awaitAnswer(int i) {
    Await.eventually("n" + (i + 1) + " answers", LIMIT, () -> !status(i).isMissingNode());
  }

  /** The node that leads, of the latest term if two believe that they do. */
  OptionalInt leader() {
    int best = -1;
    long term = -1;
    for (int i : ALL) {
      JsonNode group = status(i).at("/groups/0");
      if (group.path("role").asText().equals("leader") && group.path("term").asLong() > term) {
        term = group.path("term").asLong();
        best = i;
      }
    }
    return best < 0 ? OptionalInt.empty() : OptionalInt.of(best);
  }

  int awaitLeader() {
    return Await.value("a leader", LIMIT, this::leader, OptionalInt::isPresent).getAsInt();
  }

  /** Waits until all nodes follow one leader and have what it had committed when last asked. */
  public void awaitWhole() {
    try {
      Await.eventually("three nodes with one leader", LIMIT, this::isWhole);
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage() + this, late);
    }
  }

  private boolean isWhole() {
    ALL.forEach(this::checkAlive);
    OptionalInt leader = leader();
    if (leader.isEmpty()) {
      return false;
    }
    long commit = status(leader.getAsInt()).at("/groups/0/commit").asLong();
    String name = "n" + (leader.getAsInt() + 1);
    return IntStream.range(0, NODES)
        .mapToObj(i -> status(i).at("/groups/0"))
        .allMatch(
            group ->
                group.path("leader").asText().equals(name)
                    && !group.path("role").asText().equals("learner")
                    && group.path("applied").asLong(-1) >= commit);
  }

  /** No node ends by itself, whatever is done to it. */
  public void checkAlive(int i) {
    if (processes[i] != null && !processes[i].isAlive()) {
      throw new AssertionError("n" + (i + 1) + " has ended by itself: " + processes[i].lines());
    }
  }

  @Override
  public String toString() {
    return ALL.stream()
        .map(i -> "\n  n" + (i + 1) + " " + status(i) + " " + logFile(i))
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    for (JavaProcess process : processes) {
      if (process != null) {
        process.close();
      }
    }
    if (links != null) {
      links.close();
    }
    cluster.close();
  }
}
