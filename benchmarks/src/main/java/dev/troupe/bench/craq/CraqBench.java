package dev.troupe.bench.craq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.Program;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** The same clients drive the chains of three nodes, one memcached, and the nodes' Raft store. */
public record CraqBench(
    Path launcher,
    Path folder,
    int clients,
    int pipeline,
    int runs,
    Duration time,
    Duration warmUp,
    Consumer<String> progress) {

  /** A batch must fit into the sockets' buffers, as a client reads only after it has sent it. */
  public static final int MAX_PIPELINE = 128;

  private static final String OURS = "craq";
  private static final String MEMCACHED = "memcached";
  private static final String STORE = "raft store";
  private static final Work MIX = new Work("mix", "request");

  public static final List<String> SYSTEMS = List.of(OURS, MEMCACHED, STORE);

  /** The writes come first, so that the reads find their values. */
  public static final List<Work> WORKS =
      List.of(new Work("write", "request"), new Work("read", "request"), MIX);

  /** By work, how many of ten requests write. The mix is memcaslap's. */
  private static final Map<String, Integer> WRITES = Map.of("write", 10, "read", 0, "mix", 1);

  private static final String ROLES = "troupe.node { roles = [store, gfs], with = [craq] }\n";
  private static final Duration SETTLING = Duration.ofMinutes(2);

  /** The table's figures, and for each run the longest wait of a write after a kill. */
  public record Figures(Stints stints, List<Long> pauseMillis) {}

  /** Measures, and leaves no server and no data behind. */
  public Figures run() throws IOException, InterruptedException {
    Path program = Program.find("memcached", "install Debian's package of that name");
    TroupeNodes nodes = new TroupeNodes(launcher, folder, ROLES);
    int port = FreePorts.find(1).get(0);
    // memcached refuses to run as root, and ignores -u otherwise.
    Process memcached =
        new ProcessBuilder(program.toString(), "-l", "127.0.0.1", "-p", "" + port, "-u", "nobody")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    AtExit servers =
        AtExit.of(
            () -> {
              memcached.destroy();
              nodes.close();
            });
    try (servers) {
      progress.accept("starting memcached, and Troupe " + TroupeNodes.version(launcher));
      nodes.start();
      awaitSettled(nodes);
      Stints stints = new Stints();
      for (int run = 0; run <= runs; run++) {
        progress.accept(run == 0 ? "warming up" : "run " + run + " of " + runs);
        for (Work work : WORKS) {
          for (String system : SYSTEMS) {
            boolean peer = system.equals(MEMCACHED);
            boolean isWarm = peer || work.equals(MIX);
            Duration length = run > 0 ? time : isWarm ? Duration.ZERO : warmUp.dividedBy(4);
            Clients load =
                new Clients(
                    peer ? List.of(port) : ports(nodes, system),
                    system.equals(STORE),
                    clients,
                    pipeline);
            StopWatch watch =
                new StopWatch(peer ? List.of(memcached.toHandle()) : nodes.processes());
            Stint stint = watch.time(all -> load.run(WRITES.get(work.name()), length, all));
            progress.accept(
                "  %s, %s: %s a second".formatted(work.name(), system, (long) stint.perSecond()));
            if (run > 0) {
              stints.add(work, system, stint);
            }
          }
        }
      }
      List<Long> pauses = new ArrayList<>();
      for (int run = 0; run < runs; run++) {
        progress.accept("kill " + (run + 1) + " of " + runs);
        pauses.add(pauseMillis(nodes, run % 3, run > 0));
        progress.accept("  pause of " + pauses.get(run) + " ms");
      }
      return new Figures(stints, pauses);
    } finally {
      Folders.delete(folder);
    }
  }

  /** Every node for the chains; for the store its leader, which spares it a hop. */
  private static List<Integer> ports(TroupeNodes nodes, String system)
      throws IOException, InterruptedException {
    List<Integer> ports = new ArrayList<>();
    for (JsonNode node : nodes.anyStatus().path("nodes")) {
      if (system.equals(OURS)) {
        ports.add(node.at("/ports/memcached").asInt());
      } else if (node.at("/groups/0/role").asText().equals("leader")) {
        ports.add(node.at("/ports/redis").asInt());
      }
    }
    return ports;
  }

  /** Each node is in every chain, so the first writes after the kill wait for the whole pause. */
  private long pauseMillis(TroupeNodes nodes, int victim, boolean revive)
      throws IOException, InterruptedException {
    if (revive) {
      nodes.revive();
      awaitSettled(nodes);
    }
    Clients load =
        new Clients(List.of(ports(nodes, OURS).get((victim + 1) % 3)), false, clients, 1);
    Histogram latencies = StopWatch.latencies();
    nodes.processes().get(victim).destroyForcibly();
    load.run(WRITES.get("write"), Duration.ofSeconds(1), latencies);
    return latencies.getMaxValue() / 1_000;
  }

  private static void awaitSettled(TroupeNodes nodes) throws IOException, InterruptedException {
    new Polling(SETTLING, Duration.ZERO)
        .until("the chains do not settle", List.of(), () -> requireSettled(nodes));
  }

  private static void requireSettled(TroupeNodes nodes) throws IOException, InterruptedException {
    JsonNode now = new ObjectMapper().readTree(nodes.troupe(SETTLING, "chains", "--json"));
    if (!now.path("settled").asBoolean() || now.at("/chains/0/members").size() != 3) {
      throw new IOException(now.path("nodes").toString());
    }
  }
}
