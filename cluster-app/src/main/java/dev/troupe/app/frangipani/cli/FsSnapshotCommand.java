package dev.troupe.app.frangipani.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.json.Json;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.Fsck;
import dev.troupe.frangipani.petal.Snapshot;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Snapshots of Frangipani's whole disk. */
@Command(
    name = "snapshot",
    description = {
      "Takes, lists and deletes snapshots of all files.",
      "ls, stat, cat, get and fsck read one with --snapshot NAME."
    },
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      FsSnapshotCommand.Create.class,
      FsSnapshotCommand.Ls.class,
      FsSnapshotCommand.Delete.class
    })
final class FsSnapshotCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Missing command after `fs snapshot`.");
  }

  private static ObjectNode entry(Snapshot snapshot) {
    return Json.MAPPER
        .createObjectNode()
        .put("name", snapshot.name())
        .put("taken", Instant.ofEpochMilli(snapshot.takenMillis()).toString());
  }

  @Command(
      name = "create",
      description = {
        "Takes a snapshot while all workstations go on.",
        "It lacks what other workstations have not written to Petal yet."
      })
  static final class Create extends FsBase {
    @Parameters(paramLabel = "NAME", description = "1 to 64 letters, digits, '.', '_' and '-'.")
    private String name;

    @Override
    int work(FsConnection connection) {
      if (name.startsWith(Fsck.SNAPSHOT_PREFIX)) {
        throw CommandFailure.usage(
            "names that begin with "
                + Fsck.SNAPSHOT_PREFIX
                + " belong to fsck, which deletes them");
      }
      result.setAll(entry(connection.client().await(client -> client.snapshot(name))));
      return ExitCode.OK;
    }
  }

  @Command(name = "list", aliases = "ls", description = "Lists the snapshots.")
  static final class Ls extends FsBase {
    @Override
    int work(FsConnection connection) {
      ArrayNode all = result.putArray("snapshots");
      for (Snapshot snapshot :
          connection.client().await(FrangipaniClient::map).snapshots().taken()) {
        all.add(entry(snapshot));
        say("%s  %s", Instant.ofEpochSecond(snapshot.takenMillis() / 1000), snapshot.name());
      }
      return ExitCode.OK;
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes snapshots, and frees the blocks that only they need.")
  static final class Delete extends FsBase {
    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The snapshots.")
    private List<String> names;

    @Override
    int work(FsConnection connection) {
      for (String name : names) {
        connection.client().await(client -> client.deleteSnapshot(name));
        result.withArray("deleted").add(name);
      }
      return ExitCode.OK;
    }
  }
}
