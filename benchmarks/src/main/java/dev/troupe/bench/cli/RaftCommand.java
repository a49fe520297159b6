package dev.troupe.bench.cli;

import dev.troupe.bench.drive.RaftBench;
import dev.troupe.bench.peer.Peer;
import dev.troupe.bench.peer.Peers;
import dev.troupe.bench.plan.Layout;
import dev.troupe.bench.plan.Load;
import dev.troupe.bench.plan.Plan;
import dev.troupe.bench.plot.Plot;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Report;
import dev.troupe.bench.result.Samples;
import dev.troupe.bench.result.Table;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Replicated commands a second, and what each costs. */
@Command(
    name = RaftCommand.NAME,
    description = {
      "Measures Raft's throughput and latency, alone or beside a peer.",
      "One client sends commands of 256 bytes to three servers on loopback. A majority "
          + "syncs each command before its answer."
    })
final class RaftCommand extends ReportingCommand {

  static final String NAME = "raft";

  private static final int COMMAND_BYTES = 256;

  @Mixin private Transports transports;

  @Option(
      names = "--peer",
      paramLabel = "NAME",
      defaultValue = "none",
      description =
          "The system to compare with: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).",
      completionCandidates = PeerNames.class)
  private String peer;

  @Option(
      names = "--layout",
      paramLabel = "LAYOUT",
      defaultValue = "sockets",
      description =
          "Where the replicas are: sockets, each in a JVM of its own, or in-process, all in the "
              + "client's, without sockets to the client (default: ${DEFAULT-VALUE}).")
  private Layout layout;

  @Option(
      names = "--outstanding",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,16,64,256,1024",
      description = "Requests under way at a time, one point each (default: ${DEFAULT-VALUE}).")
  private List<Integer> outstanding;

  @Mixin private PointOptions points;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "40",
      description = "Warm-up time of each run, shared by all points (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(names = "--reads", description = "Measure linearizable reads too.")
  private boolean reads;

  @Override
  public Integer call() throws Exception {
    Plan plan = plan();
    PrintWriter out = spec.commandLine().getOut(); // while System.out is still the table's
    if (layout == Layout.IN_PROCESS) {
      System.setOut(System.err); // what the systems' libraries print is not for the table
    }
    Machine machine = reporting.machine();
    reporting.introduce(plan.peers());
    Samples samples = new RaftBench(plan, reporting::progress).run();
    out.println(new Table(samples, plan.peers(), "outstanding").of(plan.loads()));
    Instant now = Reporting.now();
    Path file = reporting.file(NAME, now, "json");
    new Report(NAME, machine, plan.figures(), plan.peers(), plan.loads(), samples)
        .writeTo(file, now);
    Path drawing = reporting.file(NAME, now, "png");
    new Plot(machine, plan, samples).writeTo(drawing, now);
    reporting.progress("all samples are in " + file + ", and drawn in " + drawing);
    return 0;
  }

  private Plan plan() {
    reporting.checkTimes(points.seconds, warmUp, points.runs);
    return new Plan(
        layout,
        peers(),
        loads(),
        points.runs,
        Duration.ofSeconds(warmUp),
        Duration.ofSeconds(points.seconds),
        COMMAND_BYTES,
        reporting.data());
  }

  private List<Peer> peers() {
    List<Peer> peers = new ArrayList<>();
    for (boolean tls : transports.tls()) {
      transports.ours(tls).forEach(transport -> peers.add(Peers.ours(transport)));
      if (!peer.equals(PeerNames.NONE)) {
        peers.add(other(tls));
      }
    }
    return peers;
  }

  private Peer other(boolean tls) {
    Peer plain =
        Peers.others().stream()
            .filter(other -> other.name().equals(peer))
            .findFirst()
            .orElseThrow(() -> mistake("--peer is not one of " + PeerNames.all() + ": " + peer));
    return tls
        ? plain
            .withTls()
            .orElseThrow(() -> mistake("--tls on: the adapter of " + peer + " has no TLS"))
        : plain;
  }

  private List<Load> loads() {
    try {
      Stream<Load> writes = outstanding.stream().map(count -> new Load(true, count));
      Stream<Load> queries = outstanding.stream().map(count -> new Load(false, count));
      return (reads ? Stream.concat(writes, queries) : writes).distinct().toList();
    } catch (IllegalArgumentException e) {
      throw mistake("--" + e.getMessage());
    }
  }
}
