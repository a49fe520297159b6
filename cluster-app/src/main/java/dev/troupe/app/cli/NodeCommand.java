package dev.troupe.app.cli;

import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeProcess;
import dev.troupe.app.options.BaseCommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs one node in this very process. */
@Command(
    name = "node",
    description = {
      "Runs one node in the foreground; use it on each machine.",
      "The node prints one line when it serves, and logs to log/node.log in its data "
          + "folder. SIGTERM or Ctrl-C stops it."
    },
    footer = {
      "",
      "docs/operate/cluster.md describes the setup.",
      "troupe-template.conf explains each key, with its unit and default."
    })
final class NodeCommand extends BaseCommand {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      required = true,
      description = "The node's configuration file.")
  private Path config;

  @Override
  public Integer call() {
    NodeProcess.run(config, AllServices::start, this::println);
    return 0;
  }
}
