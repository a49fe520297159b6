package dev.troupe.app.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.http.LongCalls.Call;
import dev.troupe.app.node.services.RunningNode;
import dev.troupe.app.node.settings.Seeds;
import dev.troupe.app.node.settings.TlsFiles;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.app.users.UsersClient;
import dev.troupe.net.peer.AllowedAccounts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The routes below {@code /users}. Before the first user they demand the secret in the node's
 * folder, so that no other account can make itself the administrator.
 */
record UserRoutes(RunningNode node, NodeStatuses others, ClusterUsers users) {
  static final String CHANGE = "/users/change";

  private static final int MAX_BYTES = 2 << 20;
  private static final String SILENT = " does not answer";

  NodeService.Route route() {
    return LongCalls.ofNode(node, UsersClient.NAME, UserRoutes::statusOf)
        .route(
            Map.of(
                "/users/list",
                call -> call.answer(call.await(atVoter().list())),
                "/users/state",
                call ->
                    call.answer(
                        call.await(atVoter().live(node.settings().tls().map(TlsFiles::ca)))),
                "/users/admin",
                call -> call.answer(true),
                CHANGE,
                this::change));
  }

  private static int statusOf(Exception failure) {
    return failure instanceof ClusterUsers.TooFewNodes
        ? 503
        : failure instanceof IllegalStateException ? 409 : 500;
  }

  private void change(Call call) throws IOException {
    String json = new String(call.body().readNBytes(MAX_BYTES), UTF_8);

    ClusterUsers voter = atVoter();
    JsonNode all = call.await(node.status().thenCompose(others::all)).path("nodes");
    ClusterUsers.Changed changed =
        call.await(voter.change(json, call.query().get("id"), nodes(all), call.origin()));

    List<String> notes = new ArrayList<>(changed.notes());
    changed.missing().forEach(why -> notes.add(why + "; it gets the change when it is back"));
    if (changed.first()) {
      notes.add("clients must log in from now on; passwords in the nodes' settings stay valid");
    }
    if (changed.first()
        && node.settings().tls().isEmpty()
        && !AllowedAccounts.namesIn(node.system().settings().config()).isEmpty()) {
      notes.add(
          "without troupe.node.tls, the accounts in troupe.allowed-accounts can still use the cluster and data ports, with all rights");
    }
    call.answer(Map.of(UsersClient.NAME, changed.users(), "notes", notes));
  }

  private ClusterUsers atVoter() {
    if (!node.settings().votes()) {
      throw new IllegalStateException(node.settings().name() + " has no vote; ask a voter");
    }
    return users;
  }

  /** Sorts the nodes that {@code troupe status} lists. */
  static ClusterUsers.Nodes nodes(JsonNode statuses) {

    SortedMap<String, String> present = new TreeMap<>();
    List<String> missing = new ArrayList<>();
    for (JsonNode other : statuses) {
      String name = other.path("name").asText();
      if (!other.path("reachable").asBoolean(true)) {
        missing.add(name + SILENT);

      } else {
        int port = other.at("/ports/cluster").asInt();
        present.put(name, new Seeds.Seed(other.path("host").asText(), port).address());
      }
    }
    return new ClusterUsers.Nodes(present, missing);
  }
}
