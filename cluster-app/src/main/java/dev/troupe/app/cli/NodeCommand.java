package dev.troupe.app.cli;

import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeProcess;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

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
final class NodeCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      required = true,
      description = "The node's configuration file.")
  private Path config;

  @Override
  public Integer call() {
    NodeProcess.run(config, AllServices::start, this::say);
    return 0;
  }

  private void say(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }
}
