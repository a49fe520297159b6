package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.local.NodeLauncher;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.company.Cli.Outcome;
import dev.troupe.testing.Await;
import dev.troupe.testing.NodeLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A cluster of real processes in a folder and on ports of its own; gone when it is closed. */
public final class TestCluster implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** What users get, but compiled quickly: these nodes live for seconds. */
  static String javaOptions() {
    return String.join(
        " ",
        NodeLauncher.DEFAULT_JAVA_OPTIONS,
        "-XX:TieredStopAtLevel=1",
        "-Dtroupe.redis.request-timeout=5s", // for a busy machine
        String.join(" ", QuickStart.archiveInPlace()),
        QuickStart.SMALL_HOST_KEY,
        QuickStart.nativeLibrary());
  }

  private final Path data;
  private final int nodes;
  private final int basePort;
  private final List<Cli.Running> commands = new ArrayList<>();
  private final List<Path> logs = new ArrayList<>();

  public TestCluster(Path data, int nodes) {
    this(data, nodes, 0);
  }

  /** With free ports for so many workers. */
  TestCluster(Path data, int nodes, int workers) {
    this.data = data;
    this.nodes = nodes;
    this.basePort = Ports.freeBase(nodes + workers);
    for (int i = 1; i <= nodes; i++) {
      Place place = Place.of(data, basePort, i);
      watchLogs(place.logFile(), place.stderrFile());
    }
  }

  /** A wait that fails shows the ends of these files, as long as this cluster is open. */
  public void watchLogs(Path... files) {
    logs.addAll(List.of(files));
    NodeLogs.watch(logs);
  }

  /** The store alone, whose nodes start more quickly: for tests that ask for nothing else. */
  TestCluster storeOnly() throws IOException {
    return withRoles("store");
  }

  /** These roles in place of the usual ones. */
  public TestCluster withRoles(String... roles) throws IOException {
    Path settings = Files.createDirectories(data).resolve("troupe.conf");
    String more = "troupe.node.roles = " + List.of(roles) + "\n";
    Files.writeString(settings, more, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    return this;
  }

  public Path data() {
    return data;
  }

  /** How many voters it has. */
  int size() {
    return nodes;
  }

  public int basePort() {
    return basePort;
  }

  /** Where a node is, 1 to N. */
  public Place place(int i) {
    return Place.of(data, basePort, i);
  }

  /** A client that asks this node alone. */
  StoreClient client(int i) {
    return new StoreClient(List.of(Endpoint.of(place(i))), Optional.empty(), Cli.LIMIT);
  }

  /** Starts one node by the file that it has, with more in its environment. */
  Cli.Running startNode(int i, Map<String, String> environment) {
    return startNode(i, environment, "-Xmx512m", QuickStart.nativeLibrary());
  }

  /** Starts one node by the file that it has, with the options that {@link #up} gives. */
  Cli.Running startNode(int i) {
    List<String> options = new ArrayList<>(List.of(javaOptions().split(" ", -1)));
    options.add(QuickStart.ROOM_FOR_CLASSES);
    options.addAll(List.of(QuickStart.hugePages()));
    return startNode(i, Map.of(), options.toArray(String[]::new));
  }

  private Cli.Running startNode(int i, Map<String, String> environment, String... options) {
    List<String> command = QuickStart.java(options);
    command.addAll(List.of("node", "--config", place(i).configFile().toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    Cli.Running running = Cli.start(builder);
    commands.add(running);
    return running;
  }

  /** Kills nodes, and waits until they are gone. */
  public void kill(int... numbers) {
    for (int i : numbers) {
      LocalCluster.process(place(i)).orElseThrow().destroyForcibly();
      Await.until("n" + i + " is gone", () -> !Disk.isLocked(place(i).lockFile()));
    }
  }

  /** The value of a key as a node gives it; null if there is none. */
  String get(int i, String key) {
    try (StoreClient store = client(i)) {
      return store.read("GET", key) instanceof byte[] value ? new String(value, UTF_8) : null;
    }
  }

  /** Executes a write at a node, once. */
  Object write(int i, String... words) {
    try (StoreClient store = client(i)) {
      return store.write(words);
    }
  }

  /** Runs a command for this cluster. */
  Outcome run(String... arguments) {
    return start(arguments).await();
  }

  Cli.Running start(String... arguments) {
    Cli.Running running = Cli.start(forThis(arguments));
    commands.add(running);
    return running;
  }

  /** The same in this JVM, see {@link Cli#execute}. */
  public Outcome execute(String... arguments) {
    return Cli.execute(forThis(arguments));
  }

  private String[] forThis(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--data", data.toString(), "--base-port", Integer.toString(basePort)));
    return all.toArray(String[]::new);
  }

  public Outcome up(String... more) {
    return run(wordsOfUp(more));
  }

  /** The same in this JVM, for tests in which only the nodes' processes matter. */
  public Outcome executeUp(String... more) {
    String[] words = wordsOfUp(more);
    return QuickStart.asLauncher(() -> execute(words));
  }

  private String[] wordsOfUp(String... more) {
    List<String> all = new ArrayList<>(List.of("up", "--detach", "--nodes", "" + nodes));
    all.add("--java-options=" + javaOptions());
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  /** What {@code status --json} prints. */
  public JsonNode status() {
    return json(execute("status", "--json"));
  }

  public static JsonNode json(Outcome outcome) {
    try {
      return JSON.readTree(outcome.out());
    } catch (JsonProcessingException e) {
      throw new AssertionError("not JSON: " + outcome, e);
    }
  }

  /** One node, 1 to N, of the status. */
  JsonNode node(int i) {
    return status().path("nodes").path(i - 1);
  }

  /** Waits until the status is as wanted. */
  JsonNode await(String what, Predicate<JsonNode> wanted) {
    return Await.value(what, Cli.LIMIT, this::status, wanted);
  }

  /**
   * True if all nodes are up, their services ready, and they follow one leader and have applied all
   * that it committed.
   */
  static boolean isWhole(JsonNode status) {
    for (JsonNode node : status.path("nodes")) {
      JsonNode store = node.path("groups").path(0);
      if (!node.path("reachable").asBoolean()
          || !store.path("leader").isTextual()
          || store.path("lag").asLong(-1) != 0) {
        return false;
      }
      for (JsonNode service : node.path("services")) {
        if (!service.path("ready").asBoolean()) {
          return false;
        }
      }
    }
    return true;
  }

  /** The number of the node that leads the store. */
  static int leader(JsonNode status) {
    for (JsonNode node : status.path("nodes")) {
      if (node.at("/groups/0/role").asText().equals("leader")) {
        return Integer.parseInt(node.path("name").asText().substring(1));
      }
    }
    throw new AssertionError("no leader: " + status);
  }

  long pid(int i) {
    return node(i).path("pid").asLong();
  }

  /** Sends a signal: KILL, STOP, CONT, TERM or INT. */
  static void signal(String signal, long pid) {
    try {
      int status = new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start().waitFor();
      assertThat(status).as("kill -%s %d", signal, pid).isZero();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** All processes that were started with this cluster's folder on their command line. */
  List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(process -> names(process, data + "/n")).toList();
  }

  /** Whether a process has such words on its command line. */
  static boolean names(ProcessHandle process, String words) {
    try {
      return Files.readString(Path.of("/proc", "" + process.pid(), "cmdline")).contains(words);
    } catch (IOException e) {
      return false; // it has just ended
    }
  }

  /** Stops the nodes as users do, and looks whether that leaves any process. */
  void down() {
    execute("down").expect(0);
    assertThat(processes()).isEmpty();
  }

  /** Kills what is left, and whatever command is still at work. */
  @Override
  public void close() {
    NodeLogs.forget(logs);
    commands.forEach(command -> command.process().destroyForcibly());
    List<ProcessHandle> left =
        ProcessHandle.allProcesses()
            .filter(process -> names(process, data + "/n") || names(process, data + "/w"))
            .toList();
    left.forEach(ProcessHandle::destroyForcibly);
    left.forEach(process -> process.onExit().join());
  }
}
