package dev.troupe.app.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.node.LongCalls.Call;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.app.users.UsersClient;
import dev.troupe.net.users.Login;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/**
 * The routes below {@code /users}. Before the first user they demand the secret in the node's
 * folder, so that no other account can make itself the administrator.
 */
record UserRoutes(NodeSystem node, StatusExchange others, ClusterUsers users) {
  static final String CHANGE = "/users/change";

  private static final int MOST_BYTES = 2 << 20;
  private static final ThreadFactory THREADS = new DefaultThreadFactory("troupe-users", true);

  NodeService.Route route() {
    LongCalls calls =
        new LongCalls(
            node.system(), node.settings().data(), UsersClient.NAME, false, UserRoutes::statusOf);
    node.system().classicSystem().registerOnTermination(calls::close);
    return calls.route(
        Map.of(
            "/users/list",
            call -> call.answer(atAllNodes(call, users::list)),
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
    String json = new String(call.body().readNBytes(MOST_BYTES), UTF_8);
    String by = call.user().map(Login::name).orElse("the node's account");
    ClusterUsers.Changed changed = atAllNodes(call, all -> users.change(json, all, by));
    List<String> notes = new ArrayList<>();
    changed.missing().forEach(why -> notes.add(why + "; it gets the change when it is back"));
    if (changed.first()) {
      notes.add("clients must log in from now on; passwords in the nodes' settings stay valid");
    }
    if (changed.first() && node.settings().tls().isEmpty()) {
      notes.add(
          "without troupe.node.tls, every account of this machine can still use the cluster and data ports, with all rights");
    }
    call.answer(Map.of(UsersClient.NAME, changed.users(), "notes", notes));
  }

  /** On another thread, since a silent node takes longer than the port waits for a first line. */
  private <T> T atAllNodes(Call call, Function<List<ClusterUsers.Member>, T> work)
      throws IOException {
    List<ClusterUsers.Member> all = members(call);
    return call.await(
        CompletableFuture.supplyAsync(
            () -> work.apply(all), task -> THREADS.newThread(task).start()));
  }

  /** The nodes that {@code troupe status} lists. */
  private List<ClusterUsers.Member> members(Call call) throws IOException {
    if (!node.settings().votes()) {
      throw new IllegalStateException(node.settings().name() + " has no vote; ask a voter");
    }
    var nonVoters = NonVoterList.of(node.system()).current(node.cluster());
    List<ClusterUsers.Member> members = new ArrayList<>();
    for (JsonNode other : call.await(node.status().thenCompose(others::all)).path("nodes")) {
      String name = other.path("name").asText();
      Seeds.Seed at =
          new Seeds.Seed(other.path("host").asText(), other.at("/ports/cluster").asInt());
      members.add(new ClusterUsers.Member(name, at.address(), !nonVoters.containsKey(name)));
    }
    return members;
  }
}
