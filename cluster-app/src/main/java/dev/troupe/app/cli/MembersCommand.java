package dev.troupe.app.cli;

import static dev.troupe.app.cli.MembersRequest.best;
import static dev.troupe.app.cli.MembersRequest.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.json.Json;
import dev.troupe.app.local.HandStarted;
import dev.troupe.app.options.ClusterCommand;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.Majority;
import dev.troupe.app.status.MembersTable;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Who is in the store's group; below it the commands that change that. */
@Command(
    name = "members",
    description = {
      "Lists, adds, replaces and removes nodes.",
      "The list names the absent voters, and says how many more may fail. A local node "
          + "passes each request to the leader."
    },
    synopsisSubcommandLabel = "[SUBCOMMAND]",
    subcommands = {
      MembersCommands.Add.class,
      ReplaceCommand.class,
      MembersCommands.Remove.class,
      MembersCommands.Transfer.class,
    })
final class MembersCommand extends ClusterCommand {
  private static final Duration USUAL_LIMIT = Duration.ofSeconds(30);

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "SECONDS",
      description =
          "How long a change may take, or a removal may make no progress, 1 to 60 (default: 30).")
  private Integer timeoutSeconds;

  @Override
  public Integer call() throws Exception {
    ClusterView view = new ClusterView(new StatusClient().ask(options.require()));
    return show(group(best(view.nodes())).orElseThrow(), view);
  }

  KnownCluster cluster() {
    return options.require();
  }

  int show(JsonNode group, ClusterView view) throws Exception {
    print(group, view);
    return group.path("leader").isTextual() ? ExitCode.OK : ExitCode.DEGRADED;
  }

  /** Asks for a change, and shows what has become of the group. */
  int change(ObjectNode change) throws Exception {
    Duration limit = limit();
    KnownCluster cluster = options.require();
    JsonNode group = new MembersRequest(cluster).send(change, limit);
    ClusterView view = new ClusterView(new StatusClient().ask(cluster));
    HandStarted.remember(cluster, change, view);
    if (change.path("change").asText().equals("remove")) {
      warnOfMaster(change.path("member").asText(), view);
    }
    if (group.has("warning")) {
      err().println(group.path("warning").asText());
    }
    print(group, view);
    return ExitCode.OK;
  }

  private Duration limit() {
    return givenLimit().orElse(USUAL_LIMIT);
  }

  Optional<Duration> givenLimit() {
    if (timeoutSeconds == null) {
      return Optional.empty();
    } else if (timeoutSeconds < 1 || timeoutSeconds > MembersClient.MOST_LIMIT.toSeconds()) {
      throw CommandFailure.usage("--timeout must be 1 to 60, not " + timeoutSeconds);
    }
    return Optional.of(Duration.ofSeconds(timeoutSeconds));
  }

  /** The node checks the same once more; asking it step by step gives the progress. */
  int remove(String name, boolean force) throws Exception {
    Duration limit = limit();
    PrintWriter err = err();
    if (force) {
      int status = change(MembersClient.remove(name).put("force", true));
      err.println(name + " is removed. Keep its folder until `troupe status` shows no lost data");
      return status;
    }
    MembersRequest request = new MembersRequest(options.require());
    RetirementWatch watch = new RetirementWatch(name, err);
    try {
      JsonNode last = watch.await(() -> request.send(MembersClient.retire(name), limit), limit);
      int status = change(MembersClient.remove(name));
      err.println(
          last.path("known").asBoolean(true)
              ? name + " is removed, and may be switched off"
              : "the cluster has no node " + name);
      return status;
    } catch (CommandFailure failure) {
      throw watch.explain(failure);
    }
  }

  int keep(String name) throws Exception {
    Duration limit = limit();
    KnownCluster cluster = options.require();
    new MembersRequest(cluster).send(MembersClient.keep(name), limit);
    HandStarted.remember(cluster, MembersClient.keep(name), new ClusterView(List.of()));
    err().println(name + " stays in the cluster, and takes data again");
    return call();
  }

  private void warnOfMaster(String name, ClusterView view) {
    if (view.nodes().stream()
        .filter(NodeView::votes)
        .filter(node -> !node.services().has("masters")) // those move by themselves
        .anyMatch(node -> node.services().at("/gfs/master").asText().equals(name))) {
      err()
          .println(
              name
                  + " still has the master of GFS: without this node and its folder no file can be read");
    }
  }

  private void print(JsonNode group, ClusterView view) throws Exception {
    PrintWriter out = out();
    Optional<String> leader =
        group(best(view.nodes())).map(latest -> latest.path("leader").textValue());
    Majority majority = Majority.of(group, view.away(ClusterView.STORE));
    Set<String> unknown = view.withUnknownStorage(ClusterView.STORE);
    if (json) {
      ObjectNode object = Json.MAPPER.createObjectNode().put("leader", leader.orElse(null));
      for (String kind : new String[] {"voters", "outgoing", "learners"}) {
        object.set(kind, group.path(kind));
      }
      majority.away().forEach(object.putArray("away")::add);
      unknown.forEach(object.putArray("unknownStorage")::add);
      object.put("mayFail", majority.mayFail());
      view.nonVoters().forEach(object.putObject(ClusterView.NON_VOTERS)::put);
      view.missingNonVoters().forEach(object.putArray("missing")::add);
      out.println(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(object));
    } else {
      out.print(MembersTable.of(group, leader));
      out.println(majority.words());
      unknown.forEach(
          name -> out.println(name + " counts as away: its storage is not yet known to the group"));
      out.print(MembersTable.ofNonVoters(view));
    }
    out.flush();
  }
}
