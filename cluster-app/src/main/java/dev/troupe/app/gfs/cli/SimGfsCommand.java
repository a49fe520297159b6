package dev.troupe.app.gfs.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.options.SimulationCommand;
import dev.troupe.gfs.GfsSimulation;
import dev.troupe.gfs.LargeCluster;
import dev.troupe.gfs.ObjectSimulation;
import dev.troupe.gfs.QuotaSimulation;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated runs of the file system. */
@Command(
    name = "gfs",
    description = {
      "Simulates GFS: master, chunkservers and clients.",
      "Nodes, links, clocks and disks fail, and bits rot. Then the faults end. Every "
          + "client must be served, every chunk must regain its replicas, and all "
          + "acknowledged data must be readable. Exits with 0 only if every seed passes."
    })
final class SimGfsCommand extends SimulationCommand {

  private static final List<Integer> SERVERS_OF_FIGURES = List.of(10, 30, 100, 300, 1_000);
  private static final int CHUNKS_FOR_EACH_SERVER = 500;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Chunkservers (default: " + GfsSimulation.SERVERS + ", with --large 1000).")
  private Integer nodes;

  @Option(
      names = "--large",
      description =
          "Let the master take over modelled chunkservers with 10,000 chunks for each instead, "
              + "and repair a lost one.")
  private boolean large;

  @Option(
      names = "--figures",
      description = "Measure the repair of a lost chunkserver among 10 to 1,000 instead.")
  private boolean figures;

  @Option(
      names = "--objects",
      description = "Let users race for the objects of S3 instead, in shorter runs.")
  private boolean objects;

  @Option(
      names = "--quotas",
      description = "Let users fill folders that have quotas instead, in shorter runs.")
  private boolean quotas;

  @Override
  public Integer call() throws Exception {
    if (!large && !figures) {
      return quotas ? runQuotas() : objects ? runObjects() : runSeeds();
    }
    int options = spec.commandLine().getParseResult().matchedOptions().size();
    if (options > (large && nodes != null ? 2 : 1)) {
      throw CommandFailure.usage("--large takes only --nodes, and --figures no other option");
    }
    return playOnce(large ? this::runLarge : this::runFigures);
  }

  private int runSeeds() throws Exception {
    int servers = nodes == null ? GfsSimulation.SERVERS : nodes;
    int users;
    try {
      users = new GfsSimulation("").withNodes(servers).users();
    } catch (IllegalArgumentException outOfBounds) {
      throw CommandFailure.usage("--nodes " + outOfBounds.getMessage());
    }
    return play(
        "./troupe sim gfs" + (nodes == null ? "" : " --nodes " + nodes),
        "GFS with a master, %s chunkservers and %s users".formatted(servers, users),
        GfsSimulation.FAULTS,
        replay -> new GfsSimulation(replay).withNodes(servers));
  }

  private int runObjects() throws Exception {
    if (nodes != null) {
      throw CommandFailure.usage("--objects takes no --nodes");
    }
    return play(
        "./troupe sim gfs --objects",
        "Objects on GFS",
        ObjectSimulation.FAULTS,
        ObjectSimulation::new);
  }

  private int runQuotas() throws Exception {
    if (nodes != null || objects) {
      throw CommandFailure.usage("--quotas takes neither --nodes nor --objects");
    }
    return play(
        "./troupe sim gfs --quotas", "Quotas of GFS", QuotaSimulation.FAULTS, QuotaSimulation::new);
  }

  private void runLarge() {
    int servers = nodes == null ? 1_000 : nodes;
    if (servers < 10 || servers > 1_000 || servers % 5 != 0) {
      throw CommandFailure.usage("with --large, --nodes is a multiple of 5 from 10 to 1000");
    }
    LargeCluster.Size size = new LargeCluster.Size(servers, servers * 10_000);
    line(
        "%,d chunks on %,d modelled chunkservers. The master's work takes as long as on this"
            + " machine's processor; all else is in virtual time.",
        size.chunks(), size.servers());
    LargeCluster.Result result = LargeCluster.run(size, true, text -> line("%s", text));
    line(
        "All have registered %.1f s after the takeover, though %,d parts were lost.",
        seconds(result.registration()), result.lostParts());
    line(
        "The %,d replicas of the lost chunkserver were made anew in %.1f s, at most %d at a time"
            + " on a chunkserver.",
        result.copies(), seconds(result.repair()), result.mostCopies());
    line(
        "The master's longest step took %d ms, and %,d MB of heap were in use.",
        result.longestStep().toMillis(), result.heapBytes() / 1_000_000);
  }

  private void runFigures() {
    line("The repair of one lost chunkserver with chunks of 64 MiB, in virtual time.");
    line("%12s %9s %8s %8s", "chunkservers", "replicas", "seconds", "GiB/s");
    for (int servers : SERVERS_OF_FIGURES) {
      LargeCluster.Size size = new LargeCluster.Size(servers, servers * CHUNKS_FOR_EACH_SERVER);
      LargeCluster.Result result = LargeCluster.run(size, false, text -> {});
      double seconds = seconds(result.repair());
      double gibibytes = result.copies() / 16.0;
      line("%,12d %,9d %8.1f %8.1f", servers, result.copies(), seconds, gibibytes / seconds);
    }
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1e3;
  }
}
