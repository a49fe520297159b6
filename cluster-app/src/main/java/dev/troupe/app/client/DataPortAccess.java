package dev.troupe.app.client;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;

/** Decides whether a command may use the data port, where no user's rights are checked. */
public final class DataPortAccess {

  private DataPortAccess() {}

  /**
   * For commands that pass by the users' rights. It protects nothing, but a command that was given
   * a user must not quietly do more than that user may.
   */
  public static void requireAdministrator(KnownCluster cluster) {
    if (cluster.remote().filter(RemoteAccess::isLogin).isPresent()) {
      throw CommandFailure.failed(
          "this command uses the data port, for which a login is not enough; give the administrator's folder with --config");
    } else if (CommandUser.ofEnvironment().isEmpty()) {
      return;
    }
    for (NodeView node : new StatusClient().ask(cluster.places())) {
      if (node.status().filter(it -> it.path("users").asBoolean()).isPresent()) {
        try {
          new ServiceClient(node.place(), "users").call("/users/admin");
          if (LaneNodes.tls(cluster).isEmpty() && NodeRoutes.isStrangerTo(node.place())) {
            throw new IOException("without TLS it also admits only the node's own account");
          }
          return;
        } catch (IOException | CommandFailure e) {
          throw CommandFailure.failed(
              "this command uses the data port, which is for administrators: " + e.getMessage(), e);
        }
      }
    }
  }

  /** Whether the command's user may pass by the rights. Else a node has to make its calls. */
  public static boolean mayUseDataPort(KnownCluster cluster) {
    try {
      requireAdministrator(cluster);
      return true;
    } catch (CommandFailure onlyLogin) {
      return false;
    }
  }
}
