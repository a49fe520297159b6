package dev.troupe.app.vm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.options.ClusterCommand;
import dev.troupe.app.options.TimeLimit;
import dev.troupe.app.process.Waits;
import dev.troupe.app.vm.GuestClient;
import dev.troupe.app.vm.GuestText;
import dev.troupe.vmft.GuestSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The guests of the role {@code vm}. */
@Command(
    name = "vm",
    description = {
      "Runs WebAssembly servers that survive their node.",
      "Each guest has a primary and a backup, and a port on every node with the role vm. "
          + "Without a subcommand this lists the guests."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]")
final class VmCommand extends ClusterCommand {
  private static final String NAME = "The guest's name.";
  private static final Duration POLL = Duration.ofMillis(250);

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      description = "How long to wait for a change, which goes on afterwards (default: 300).")
  private int timeoutSeconds = 300;

  @Override
  public Integer call() throws IOException {
    return list();
  }

  @Command(name = "list", aliases = "ls", description = "Lists the guests.")
  int list() throws IOException {
    JsonNode guests = client().list();
    return print(guests, GuestText.table(guests));
  }

  @Command(
      name = "run",
      description = {
        "Starts a guest, and waits until it has a backup.",
        "The program is for WASI preview 1, and finds its listener as descriptor 3. Troupe does "
            + "not authenticate its clients."
      })
  int run(
      @Parameters(index = "0", paramLabel = "FILE", description = "A WebAssembly module.")
          Path file,
      @Parameters(index = "1..*", paramLabel = "ARGS", description = "Its arguments, after --.")
          List<String> arguments,
      @Option(
              names = "--port",
              required = true,
              paramLabel = "N",
              description =
                  "Where clients connect; 0 for any free port. Each further node of `up` adds 100.")
          int port,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "Default: the file's, without .wasm.")
          Optional<String> name,
      @Option(names = "--env", paramLabel = "K=V", description = "A variable of its environment.")
          List<String> environment,
      @Option(names = "--no-backup", description = "Run it on one node, with which it is lost.")
          boolean noBackup)
      throws IOException {
    if (!Files.isRegularFile(file.toRealPath())) {
      throw CommandFailure.usage(file + " is not a regular file");
    }
    GuestSpec guest;
    try {
      guest =
          new GuestSpec(
              name.orElseGet(() -> nameOf(file)),
              port,
              Objects.requireNonNullElse(arguments, List.of()),
              Objects.requireNonNullElse(environment, List.of()),
              !noBackup);
    } catch (IllegalArgumentException wrong) {
      throw CommandFailure.usage(wrong.getMessage(), wrong);
    }
    try (InputStream program = Files.newInputStream(file)) {
      return describe(client().run(guest, program, Files.size(file)));
    }
  }

  private static String nameOf(Path file) {
    return file.getFileName()
        .toString()
        .replaceFirst("(?i)\\.wasm$", "")
        .replaceAll("[^A-Za-z0-9._-]", "-");
  }

  @Command(name = "logs", description = "Prints the end of a guest's standard output and error.")
  int logs(
      @Parameters(paramLabel = "GUEST", description = NAME) String name,
      @Option(
              names = {"-f", "--follow"},
              description = "Go on printing until Ctrl-C.")
          boolean follow)
      throws IOException {
    if (follow && json) {
      throw CommandFailure.usage("--json prints one object, so it cannot --follow");
    }
    GuestClient client = client();
    long from = 0;
    do {
      JsonNode log = client.logs(name, from);
      if (log.path("skipped").asLong() > 0 && !json) {
        err().println("(" + log.path("skipped") + " bytes are no longer kept)");
      }
      print(log, log.path("text").asText());
      from = log.path("next").asLong();
    } while (follow && !out().checkError() && Waits.pause(POLL));
    return ExitCode.OK;
  }

  @Command(name = "move", description = "Moves a guest's primary, with its memory and connections.")
  int move(
      @Parameters(index = "0", paramLabel = "GUEST", description = NAME) String name,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "NODE",
              description = "Default: the backup's.")
          Optional<String> node)
      throws IOException {
    return describe(client().change("move", name, node));
  }

  @Command(name = "stop", description = "Closes a guest's ports, and keeps its memory on disk.")
  int stop(@Parameters(paramLabel = "GUEST", description = NAME) String name) throws IOException {
    return describe(client().change("stop", name, Optional.empty()));
  }

  @Command(
      name = "start",
      description = {
        "Lets a guest go on from its last checkpoint.",
        "It begins with an empty memory if it has none, or has exited with code 0. `vm list` shows the checkpoint's age."
      })
  int start(
      @Parameters(paramLabel = "GUEST", description = NAME) String name,
      @Option(
              names = "--from-checkpoint",
              description = "Use the checkpoint, and fail if there is none.")
          boolean fromCheckpoint,
      @Option(names = "--empty", description = "Begin anew, and give up the checkpoint.")
          boolean empty)
      throws IOException {
    if (fromCheckpoint && empty) {
      throw CommandFailure.usage("give either --from-checkpoint or --empty");
    }
    String change = empty ? "start-empty" : fromCheckpoint ? "start-from-checkpoint" : "start";
    return describe(client().change(change, name, Optional.empty()));
  }

  @Command(
      name = "abandon",
      description = "Gives up a guest's copies on nodes that will not come back.")
  int abandon(@Parameters(paramLabel = "GUEST", description = NAME) String name)
      throws IOException {
    return describe(client().change("abandon", name, Optional.empty()));
  }

  @Command(name = "rm", description = "Ends a guest, and deletes its memory for good.")
  int remove(@Parameters(paramLabel = "GUEST", description = NAME) String name) throws IOException {
    return print(client().change("rm", name, Optional.empty()), name + ": removed\n");
  }

  private GuestClient client() {
    Duration limit = TimeLimit.of(timeoutSeconds, 1);
    return GuestClient.of(options.require().places(), screen(), limit);
  }

  private int describe(JsonNode guest) {
    return print(guest, GuestText.describe(guest));
  }
}
