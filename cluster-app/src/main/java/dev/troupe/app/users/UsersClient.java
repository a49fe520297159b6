package dev.troupe.app.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.NodeView;
import dev.troupe.app.ops.StatusClient;
import dev.troupe.app.ops.client.CommandUser;
import dev.troupe.app.ops.client.ServiceClient;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/** A command's calls to the routes below {@code /users}. */
@InternalApi
public final class UsersClient {
  /** The name of the routes, of their field in a node's status, and of their part of a backup. */
  public static final String NAME = "users";

  /** A field in the status of the nodes that record them. */
  public static final String KNOWS_WITHDRAWALS = "withdrawals";

  /** A field in the status of the nodes that keep users' ids. */
  public static final String KNOWS_IDS = "user-ids";

  private final ServiceClient node;
  private final NodeView chosen;

  /** Chooses a voter, because only voters know all nodes. */
  public UsersClient(KnownCluster cluster) {
    chosen =
        new StatusClient()
            .ask(cluster.places()).stream()
                .filter(it -> it.reachable() && it.votes())
                .max(
                    Comparator.comparing(
                            (NodeView it) -> it.services().path(NAME).hasNonNull("leader"))
                        .thenComparing(it -> it.status().orElseThrow().has(KNOWS_IDS))
                        .thenComparing(NodeView::ready))
                .orElseThrow(
                    () ->
                        new CommandFailure(
                            ExitCode.NOBODY,
                            "no voter answers here; run this on a voter's machine, or give the administrator's folder with --config"));
    if (!isUpgraded(chosen)) {
      throw new CommandFailure(
          ExitCode.DEGRADED,
          chosen.place().name()
              + " is not upgraded yet, and knows no users; upgrade all nodes first");
    }
    node = new ServiceClient(chosen.place(), NAME);
  }

  private static boolean isUpgraded(NodeView node) {
    return node.status().orElseThrow().has(NAME);
  }

  /** All users with their hashes, as JSON. */
  public String export() throws IOException {
    return node.call("/users/list").toString();
  }

  private static boolean knowsWithdrawals(NodeView node) {
    return node.status().orElseThrow().has(KNOWS_WITHDRAWALS);
  }

  /** All users with their hashes, and what was withdrawn. */
  public LiveUsers live() throws IOException {
    if (knowsWithdrawals(chosen)) {
      return UserJson.read(node.call("/users/state").toString(), LiveUsers.class);
    }
    List<User> users = parse(export());
    boolean neverHadUsers = users.isEmpty() && !chosen.services().has(NAME);
    return new LiveUsers(
        0, new UserState(users, neverHadUsers ? Withdrawals.NONE : Withdrawals.UNKNOWN), 0);
  }

  /** The user as whom the command logs in. */
  public Optional<Credential> caller() {
    return CommandUser.of(chosen.place()).flatMap(Credential::parse);
  }

  /** Reads the result of {@link #export}. */
  public static List<User> parse(String json) {
    return List.of(UserJson.read(json, User[].class));
  }

  /** Returns the names of the users that it has changed. */
  public List<String> change(UserChange change, Consumer<String> notes) throws IOException {
    return change(change, Optional.empty(), notes);
  }

  /** The same, with the id of an earlier user whom an added one is to continue. */
  public List<String> change(UserChange change, Optional<String> id, Consumer<String> notes)
      throws IOException {
    if (!chosen.status().orElseThrow().has(KNOWS_IDS)
        && (id.isPresent() || change.users().stream().anyMatch(it -> !it.tag().isEmpty()))) {
      throw new CommandFailure(
          ExitCode.DEGRADED, chosen.place().name() + " knows no ids of users; upgrade the nodes");
    }
    if (change.kind() == UserChange.Kind.REPLACE && !knowsWithdrawals(chosen)) {
      throw new CommandFailure(
          ExitCode.DEGRADED,
          "the backup knows of access that was withdrawn; upgrade the nodes, so that it can be ended");
    }
    JsonNode result =
        node.call(
            "/users/change" + id.map(it -> "?id=" + it).orElse(""),
            UserJson.write(change).getBytes(UTF_8),
            progress -> {});
    result.path("notes").forEach(note -> notes.accept(note.asText()));
    return List.of(UserJson.read(result.path(NAME).toString(), String[].class));
  }
}
