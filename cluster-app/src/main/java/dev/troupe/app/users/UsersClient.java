package dev.troupe.app.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.users.User;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A command's calls to the routes below {@code /users}. */
public final class UsersClient {
  /** The name of the routes, of their field in a node's status, and of their part of a backup. */
  public static final String NAME = "users";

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
                        .thenComparing(NodeView::ready))
                .orElseThrow(
                    () ->
                        new CommandFailure(
                            ExitCode.NOBODY,
                            "no voter answers here; run this on a voter's machine, or give the administrator's folder with --config"));

    node = new ServiceClient(chosen.place(), NAME);
  }

  /** All users with their hashes. */
  public List<User> list() throws IOException {
    return parse(node.call("/users/list").toString());
  }

  /** All users with their hashes, and what was withdrawn. */
  public LiveUsers live() throws IOException {
    return UserJson.read(node.call("/users/state").toString(), LiveUsers.class);
  }

  /** The user as whom the command logs in. */
  public Optional<Credential> caller() {
    return CommandUser.of(chosen.place()).flatMap(Credential::parse);
  }

  /** Reads the users in an answer, a backup or a seed file. */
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

    JsonNode result =
        node.call(
            "/users/change" + id.map(it -> "?id=" + it).orElse(""),
            UserJson.write(change).getBytes(UTF_8),
            progress -> {});
    result.path("notes").forEach(note -> notes.accept(note.asText()));
    return List.of(UserJson.read(result.path(NAME).toString(), String[].class));
  }
}
