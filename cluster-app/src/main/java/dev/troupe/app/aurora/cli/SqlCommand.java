package dev.troupe.app.aurora.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.aurora.DatabaseFile;
import dev.troupe.app.aurora.SqlClient;
import dev.troupe.app.aurora.SqlText;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.json.Json;
import dev.troupe.app.options.ClusterCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Aurora's database. */
@Command(
    name = "sql",
    description = {
      "Runs SQL in the database of the role aurora.",
      "The dialect is SQLite's. The statements run one by one, and the first that fails ends "
          + "the command. Without STATEMENTS or --file it reads standard input."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]")
final class SqlCommand extends ClusterCommand {

  @Parameters(paramLabel = "STATEMENTS", arity = "0..1", description = "Separated by semicolons.")
  private String statements;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Read the statements from this file.")
  private Path script;

  @Option(names = "--replica", description = "Read at a replica, which may lag behind the writer.")
  private boolean replica;

  @Override
  public Integer call() throws IOException {
    String text = text();
    if (json) {
      ObjectNode answer = Json.MAPPER.createObjectNode();
      client().execute(text, replica, answer.putArray("results")::add);
      return print(answer, "");
    }
    Screen screen = screen();
    SqlText results = new SqlText(out(), screen);
    try {
      client().stream(text, replica, results::print);
    } finally {
      screen.clear();
    }
    results.finish();
    return ExitCode.OK;
  }

  private String text() throws IOException {
    if (statements != null && script != null) {
      throw CommandFailure.usage("give STATEMENTS or --file, not both");
    } else if (statements != null) {
      return statements;
    } else if (script == null && Progress.isTerminal(0)) {
      throw new ParameterException(spec.commandLine(), "Missing statements after `sql`.");
    }
    try (InputStream in = script == null ? System.in : Files.newInputStream(script)) {
      return TextFiles.decode(SqlClient.readScript(in));
    }
  }

  @Command(name = "tables", description = "Lists the tables and views.")
  int tables() throws IOException {
    JsonNode answer = client().tables();
    ObjectNode result = Json.MAPPER.createObjectNode();
    ArrayNode tables = result.putArray("tables");
    for (JsonNode row : answer.path("rows")) {
      tables.addObject().put("name", row.get(0).asText()).put("type", row.get(1).asText());
    }
    return print(result, SqlText.table(answer));
  }

  @Command(name = "status", description = "Shows the writer, the replicas and all segments.")
  int status() throws IOException {
    JsonNode volume = client().status();
    return print(volume, SqlText.volume(volume));
  }

  @Command(
      name = "accept-loss",
      description = {
        "Goes on with the surviving segments after most disks are lost.",
        "Commits that they lack are given up for good. It refuses while a repair is possible."
      })
  int acceptLoss(
      @Option(
              names = "--lost",
              paramLabel = "NODE",
              split = ",",
              description =
                  "A node that is stopped for good. One that runs with an empty folder needs no mention.")
          List<String> lost,
      @Option(names = "--dry-run", description = "Only tell what would be kept.") boolean dryRun)
      throws IOException {
    JsonNode loss = client().acceptLoss(lost == null ? List.of() : lost, dryRun);
    return print(loss, SqlText.loss(loss));
  }

  @Command(
      name = "import",
      description = {
        "Makes a SQLite file the database's content.",
        "All of it arrives, or nothing changes. No program may write to the file meanwhile."
      })
  int load(
      @Parameters(paramLabel = "FILE", description = "A SQLite database.") Path name,
      @Option(names = "--replace", description = "Give up the tables that the database has.")
          boolean replace)
      throws IOException {
    DatabaseFile file = DatabaseFile.check(name);
    return moved(name, file.sendTo(client(), replace), "imported");
  }

  @Command(
      name = "export",
      description = {
        "Writes the database as a SQLite file.",
        "The file shows one moment, while clients go on writing. It appears only when it is whole."
      })
  int save(
      @Parameters(paramLabel = "FILE", description = "The file to write.") Path name,
      @Option(names = "--replace", description = "Replace a file that exists.") boolean replace)
      throws IOException {
    Path file = exportTarget(name, replace);
    SqlClient client = client();
    Path draft = Files.createTempFile(file.getParent(), ".troupe-export-", ".part");
    draft.toFile().deleteOnExit(); // Ctrl-C
    try (FileChannel out = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      long bytes = client.save(Channels.newOutputStream(out));
      out.force(true);
      Disk.rename(draft, file);
      return moved(name, bytes, "exported");
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static Path exportTarget(Path name, boolean replace) throws IOException {
    boolean exists = Files.exists(name);
    if (exists && !Files.isRegularFile(name)) {
      throw CommandFailure.usage(name + " is not a regular file");
    } else if (exists && !replace) {
      throw CommandFailure.failed(name + " exists; --replace replaces it");
    }
    Path file = Disk.realPath(name);
    for (Path log : List.of(Path.of(file + "-wal"), Path.of(file + "-journal"))) {
      if (Files.exists(log) && Files.size(log) > 0) {
        throw CommandFailure.failed(
            "SQLite would apply " + log + " to the export and damage it: choose another name");
      }
    }
    return file;
  }

  private int moved(Path file, long bytes, String what) {
    return print(
        Json.MAPPER.createObjectNode().put("bytes", bytes),
        String.format(Locale.ROOT, "%s: %,d bytes %s%n", file, bytes, what));
  }

  private SqlClient client() {
    return new SqlClient(options.require(), screen());
  }
}
