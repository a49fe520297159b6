package dev.troupe.app.cli;

import com.typesafe.config.Config;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.app.login.LoginFile;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.users.Credential;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.commons.io.function.IORunnable;
import picocli.CommandLine.Option;

/** The option by which a command that draws a secret also writes a {@link LoginFile}. */
final class LoginOption {

  @Option(
      names = "--login",
      paramLabel = "FILE",
      description = "Also write this file, which the user gives to `troupe login`.")
  private Path file;

  /**
   * The file comes first, so that no secret is lost for a wrong path or a full disk.
   *
   * @param change makes the secret valid
   */
  void around(KnownCluster cluster, Credential user, IORunnable change) throws IOException {
    if (file == null) {
      change.run();
      return;
    }
    String text = login(cluster, user).text();
    try {
      Files.createFile(file, Disk.mode("rw-------"));
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.failed("--login: " + file + " exists; name a new file", e);
    }
    boolean isValid = false;
    try {
      Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
      change.run();
      isValid = true;
    } finally {
      if (!isValid) {
        Files.delete(file);
      }
    }
  }

  private static LoginFile login(KnownCluster cluster, Credential user) throws IOException {
    List<String> hosts =
        new StatusClient()
            .ask(cluster).stream()
                .filter(NodeView::votes)
                .map(node -> node.place().host())
                .distinct()
                .toList();
    if (cluster.remote().isPresent()) {
      RemoteAccess access = cluster.remote().get();
      return new LoginFile(hosts, access.port(), TextFiles.read(access.ca()), user.text());
    }
    Config node =
        ConfigFiles.resolveOwn(ConfigFiles.parseIfThere(cluster.places().get(0).configFile()));
    String port = "troupe.node.admin-port";
    String demanded = "troupe.clients.login-required";
    if (!node.hasPath(port)
        || node.getString(port).equals("off")
        || !node.hasPath(demanded)
        || !node.getBoolean(demanded)) {
      throw CommandFailure.usage(
          "--login needs %s and %s, as `troupe init` sets them; on this machine, TROUPE_USER_FILE names a user"
              .formatted(port, demanded));
    }
    String authority = TextFiles.read(Path.of(node.getString("troupe.node.tls.ca")));
    return new LoginFile(hosts, node.getInt(port), authority, user.text());
  }
}
