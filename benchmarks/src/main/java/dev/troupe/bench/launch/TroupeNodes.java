package dev.troupe.bench.launch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Node JVMs, three by default, which our own command line starts, finds and ends. */
public final class TroupeNodes extends Nodes {

  /** The first one listens 10 ports after the base, the others 10 ports after each other. */
  private static final int PORTS_OF_NODE = 10;

  /** It may have to be built before it says anything. */
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);

  private volatile boolean started;
  private List<ProcessHandle> processes = List.of();

  /**
   * @param settings for all nodes, as {@code troupe.conf} has them; none if empty
   */
  public TroupeNodes(Path launcher, Path folder, String settings) {
    super(launcher, folder, settings);
  }

  /** Which release the nodes are of; built before this returns, if it was not. */
  public static String version(Path launcher) throws IOException, InterruptedException {
    Program.Said said = Program.run(List.of(launcher.toString(), "--version"), BUILD_LIMIT);
    return said.out().strip().replaceFirst("^troupe ", "");
  }

  @Override
  public KnownCluster cluster() throws IOException {
    return KnownCluster.of(
        ClusterFile.read(folder).orElseThrow(() -> new IOException("no cluster in " + folder)));
  }

  /** Starts three on an empty folder; returns when they serve. */
  public void start() throws IOException, InterruptedException {
    start(3);
  }

  @Override
  public void start(int nodes, String... options) throws IOException, InterruptedException {
    Folders.empty(folder);
    // redis-benchmark ends at the first error, and a stall belongs among the latencies.
    Files.writeString(
        folder.resolve("troupe.conf"), "troupe.redis.request-timeout = 5 s\n" + settings);
    up(PortRow.free(PORTS_OF_NODE * (nodes + 1)), nodes, options);
    findProcesses();
  }

  /** Runs only {@code up}, on the folder as it is. */
  public void up(int basePort, int nodes, String... options)
      throws IOException, InterruptedException {
    started = true;
    Stream<String> usual =
        Stream.of(
            "--detach",
            "--base-port",
            Integer.toString(basePort),
            "--nodes",
            Integer.toString(nodes));
    troupe("up", Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }

  /** Starts those again that have ended; returns when they serve. */
  public void revive() throws IOException, InterruptedException {
    troupe("up", "--detach");
    findProcesses();
  }

  @Override
  public void restart() throws IOException, InterruptedException {
    troupe("down");
    revive();
  }

  private void findProcesses() throws IOException, InterruptedException {
    processes =
        pids(anyStatus()).stream().map(ProcessHandle::of).flatMap(Optional::stream).toList();
  }

  /** Lets their store grow to so many groups. */
  public void grow(int groups) throws IOException, InterruptedException {
    troupe("up", "--detach", "--groups", Integer.toString(groups));
  }

  /** What {@code ./troupe status --json} tells. */
  public JsonNode status() throws IOException, InterruptedException {
    return JSON.readTree(troupe("status", "--json"));
  }

  private String troupe(String command, String... options)
      throws IOException, InterruptedException {
    return troupe(LIMIT, command, options);
  }

  @Override
  protected List<String> where() {
    return List.of("--data", folder.toString());
  }

  /** Whether this node of a status leads the store. */
  public static boolean leadsStore(JsonNode node) {
    for (JsonNode member : node.path("groups")) {
      if (member.path("group").asText().equals("kv")
          && member.path("role").asText().equals("leader")) {
        return true;
      }
    }
    return false;
  }

  /** Of all nodes in a status. */
  static List<Long> pids(JsonNode status) {
    List<Long> pids = new ArrayList<>();
    status.path("nodes").forEach(node -> pids.add(node.path("pid").asLong()));
    return pids;
  }

  @Override
  public List<ProcessHandle> processes() {
    return processes;
  }

  @Override
  public void close() {
    if (!started) {
      return;
    }
    try {
      troupe("down");
    } catch (IOException e) {
      System.err.println("nodes in " + folder + " may still run: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
