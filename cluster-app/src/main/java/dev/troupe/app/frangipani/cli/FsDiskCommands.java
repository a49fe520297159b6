package dev.troupe.app.frangipani.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.Counting;
import dev.troupe.frangipani.Finding;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.Fsck;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Usage;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands that look at Frangipani's disk as a whole. */
final class FsDiskCommands {
  private FsDiskCommands() {}

  @Command(
      name = "df",
      description = {
        "Shows the used and the free room, and Petal's servers.",
        "Bytes are those of one copy, snapshots included."
      })
  static final class Df extends FsBase {
    @Override
    int work(FsConnection connection) {
      Usage usage = connection.client().await(FrangipaniClient::usage);
      PetalMap map = connection.client().await(FrangipaniClient::map);
      result
          .put("usedBytes", usage.used())
          .put("availableBytes", usage.available())
          .put("partitions", map.partitions().size())
          .put("degradedPartitions", map.degraded());
      say("used        %,d bytes", usage.used());
      say("available   %,d bytes", usage.available());
      say("partitions  %s, %s degraded", map.partitions().size(), map.degraded());
      map.servers().stream()
          .sorted(Comparator.comparing(server -> server.address().node()))
          .forEach(server -> show(server, map));
      return ExitCode.OK;
    }

    private void show(Server server, PetalMap map) {
      String node = server.address().node();
      long partitions =
          map.partitions().stream()
              .filter(partition -> partition.replicas().contains(server.disk()))
              .count();
      result
          .withArray("servers")
          .addObject()
          .put("node", node)
          .put("up", server.up())
          .put("partitions", partitions);
      say(
          "server      %s is %s, with %s partitions",
          node, server.up() ? "up" : "down", partitions);
    }
  }

  @Command(
      name = "fsck",
      description = {
        "Checks the file system's structure while all workstations go on.",
        "It takes a snapshot for that, and deletes those that killed checks have left. It exits with 1 if faults remain."
      })
  static final class Check extends FsBase {

    @Option(
        names = "--repair",
        description = "Repair the faults; files without a name go to /lost+found.")
    private boolean repair;

    @Option(
        names = "--snapshot",
        paramLabel = "NAME",
        description = "Check this snapshot, not the live files.")
    private String name;

    @Override
    int work(FsConnection connection) {
      if (repair && name != null) {
        throw CommandFailure.usage(
            "a snapshot cannot be repaired: leave out --repair or --snapshot");
      }
      Fsck.Report report;
      try (Counting progress = new Counting(err(), "blocks checked")) {
        report = connection.client().await(client -> begin(new Fsck(client, progress::show)));
      }
      show(report);
      return report.left().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private CompletionStage<Fsck.Report> begin(Fsck fsck) {
      if (repair) {
        return fsck.repair();
      }
      return name == null ? fsck.check() : fsck.check(name);
    }

    private void show(Fsck.Report report) {
      result
          .put("clean", report.left().isEmpty())
          .setAll(Json.MAPPER.<ObjectNode>valueToTree(report));
      Set<Finding> left = new LinkedHashSet<>(report.left());
      report.found().stream()
          .filter(finding -> !left.contains(finding))
          .forEach(finding -> say("repaired: %s", finding));
      left.forEach(finding -> say("%s", finding));
      say(
          "%,d files, %,d folders, %,d bytes: %s",
          report.files(),
          report.directories(),
          report.bytes(),
          left.isEmpty()
              ? "clean"
              : left.size() + (repair ? " faults remain" : " faults; see --repair"));
    }
  }
}
