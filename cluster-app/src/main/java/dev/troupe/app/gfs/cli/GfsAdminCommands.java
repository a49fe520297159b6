package dev.troupe.app.gfs.cli;

import static dev.troupe.app.TextTable.count;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.json.Json;
import dev.troupe.app.process.Waits;
import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.FileHealth;
import dev.troupe.gfs.Gfs;
import dev.troupe.journal.budget.Sizes;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands by which an operator looks after GFS' replicas and disks. */
final class GfsAdminCommands {
  private GfsAdminCommands() {}

  static GfsConnection connection(RemoteFiles files) {
    return ((GfsFiles) files).connection();
  }

  private static Screen slowScreen(PrintWriter err) {
    return new Screen(err, Progress.isTerminal(), Duration.ofSeconds(10));
  }

  @Command(
      name = "fsck",
      description = {
        "Names the files whose chunks are lost, under-replicated or misplaced.",
        "Asks the master, reads no data and changes nothing. Exits with 3 if a chunk cannot be "
            + "read, with 5 if one only lacks replicas or racks, and else with 0."
      })
  static final class Fsck extends FileCommand {
    @Parameters(
        paramLabel = "PATH",
        arity = "0..1",
        defaultValue = "/",
        description = "A file or folder (default: /, or with a login your home folder).")
    private String path;

    @Option(
        names = "--limit",
        paramLabel = "N",
        defaultValue = "100",
        description = "Files to name, unreadable ones first (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Override
    public void work(RemoteFiles files) {
      if (limit < 0) {
        throw CommandFailure.usage("--limit must not be negative");
      }
      FsckReport report = new FsckReport(limit);
      Screen screen = slowScreen(err());
      GfsConnection connection = connection(files);
      try {
        GfsConnection.await(
            connection
                .gfs()
                .check(path)
                .runForeach(step -> add(report, step, screen), connection.system()));
      } finally {
        screen.clear();
      }
      for (FileHealth file : report.named()) {
        say("%s", FsckReport.line(file));
      }
      report.summary(path).forEach(line -> say("%s", line));
      report.write(result.put("path", path));
      status = report.exitCode();
    }

    private static void add(FsckReport report, CheckedFiles step, Screen screen) {
      if (report.files() > 0) {
        String text = count(report.files(), "file") + " checked";
        screen.progress(text, text);
      }
      report.add(step);
    }
  }

  @Command(name = "df", description = "Shows how full each chunkserver is.")
  static final class Df extends FileCommand {
    @Override
    public void work(RemoteFiles files) {
      List<ChunkServerUsage> all = GfsConnection.await(connection(files).gfs().usage());
      ChunkServerUsage total =
          new ChunkServerUsage(
              "total",
              "",
              "",
              all.stream().mapToInt(ChunkServerUsage::replicas).sum(),
              all.stream().mapToLong(ChunkServerUsage::usedBytes).sum(),
              all.stream()
                  .filter(server -> server.state().equals("serving"))
                  .mapToLong(ChunkServerUsage::freeBytes)
                  .sum());
      int nodes = all.stream().mapToInt(one -> one.node().length()).reduce(5, Math::max);
      int racks = all.stream().mapToInt(one -> one.rack().length()).reduce(4, Math::max);
      String format = "%-" + nodes + "s  %-" + racks + "s  %-8s %11s %11s %11s %5s";
      say(format, "node", "rack", "state", "replicas", "used", "free", "full");
      all.forEach(server -> row(format, server));
      row(format, total);
      ArrayNode servers = Json.MAPPER.valueToTree(all);
      result
          .put("replicas", total.replicas())
          .put("usedBytes", total.usedBytes())
          .put("freeBytes", total.freeBytes())
          .set("chunkServers", servers);
    }

    private void row(String format, ChunkServerUsage server) {
      double space = Math.max(1.0, (double) server.usedBytes() + server.freeBytes());
      say(
          format,
          server.node(),
          server.rack(),
          server.state(),
          String.format(Locale.ROOT, "%,d", server.replicas()),
          Sizes.of(server.usedBytes()),
          Sizes.of(server.freeBytes()),
          Math.round(100 * server.usedBytes() / space) + "%");
    }
  }

  @Command(
      name = "balance",
      description = {
        "Moves replicas until the chunkservers are about equally full.",
        "The master does this slowly by itself, and at full speed while this command runs. "
            + "Exits with 5 if the disks stay uneven."
      })
  static final class Balance extends FileCommand {
    private static final Duration POLL = Duration.ofMillis(300);

    @Option(
        names = "--threshold",
        paramLabel = "PERCENT",
        defaultValue = "10",
        description =
            "How much more or less than its share a chunkserver may hold, 1 to 100 "
                + "(default: ${DEFAULT-VALUE}).")
    private int threshold;

    @Override
    public void work(RemoteFiles files) {
      if (threshold < 1 || threshold > 100) {
        throw CommandFailure.usage("--threshold must be 1 to 100");
      }
      Balancing end = await(connection(files).gfs());
      boolean balanced = end.bytesToMove() == 0;
      String moved = "moved %s (%s)".formatted(count(end.movedChunks(), "chunk"), moved(end));
      if (balanced) {
        say("balanced within %d%%: %s", threshold, moved);
      } else {
        say(
            "not balanced: %s, and %s is left: %s",
            moved, Sizes.of(end.bytesToMove()), end.remark());
      }
      result
          .put("balanced", balanced)
          .put("movedChunks", end.movedChunks())
          .put("movedBytes", end.movedBytes())
          .put("bytesToMove", end.bytesToMove())
          .put("remark", end.remark());
      status = balanced ? ExitCode.OK : ExitCode.AT_RISK;
    }

    private static String moved(Balancing now) {
      return Sizes.of(now.movedBytes());
    }

    private Balancing await(Gfs gfs) {
      Screen screen = slowScreen(err());
      try {
        Balancing now = GfsConnection.await(gfs.balance(threshold));
        while (!now.done()) {
          if (now.bytesToMove() > 0 || !now.remark().isEmpty()) {
            String text = moved(now) + " moved, " + Sizes.of(now.bytesToMove()) + " to go";
            screen.progress(
                now.movedBytes(),
                now.movedBytes() + now.bytesToMove(),
                now.remark().isEmpty() ? text : now.remark());
          }
          if (!Waits.pause(POLL)) {
            throw CommandFailure.failed("interrupted");
          }
          now = GfsConnection.await(gfs.balance(threshold));
        }
        return now;
      } finally {
        screen.clear();
      }
    }
  }
}
