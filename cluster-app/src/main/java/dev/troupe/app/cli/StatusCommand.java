package dev.troupe.app.cli;

import dev.troupe.app.json.Json;
import dev.troupe.app.options.BaseCommand;
import dev.troupe.app.options.ClusterOptions;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.Problems;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.status.StatusTable;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows how the nodes of a cluster and their members of groups stand. */
@Command(
    name = "status",
    description = {
      "Shows the state of all nodes, groups and services.",
      "Each member has a row with its role, leader, term, commit, applied and lag."
    })
final class StatusCommand extends BaseCommand {

  @Mixin private final LocalOptions options;

  @Option(names = "--json", description = "Print one JSON object and nothing else.")
  private boolean json;

  StatusCommand() {
    this(new ClusterOptions());
  }

  StatusCommand(ClusterOptions options) {
    this.options = new LocalOptions(options);
  }

  @Override
  public Integer call() throws Exception {
    ClusterView view =
        options
            .findOrGuess()
            .map(cluster -> new ClusterView(new StatusClient().ask(cluster)))
            .orElseGet(() -> new ClusterView(List.of()));
    PrintWriter out = out();
    if (json) {
      out.println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(view.json()));
    } else if (view.nodes().isEmpty()) {
      err().println(options.cluster().nothingFound());
    } else {
      out.print(StatusTable.of(view));
      Problems.of(view).forEach(problem -> out.print("\n" + problem + "\n"));
    }
    out.flush();
    return view.exitCode();
  }
}
