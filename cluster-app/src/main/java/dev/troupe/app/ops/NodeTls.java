package dev.troupe.app.ops;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigResolveOptions;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** The TLS with which a command reaches the Redis ports, by a node's configuration file. */
@InternalApi
public final class NodeTls {
  private static final String SECTION = "troupe.node.";

  private NodeTls() {}

  /**
   * Empty unless the file requires TLS. While it does not, other nodes may have no certificate yet.
   */
  public static Optional<ClientTls> ofRedisPorts(Path file) {
    try {
      Config node =
          ConfigFiles.parse(file).resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
      if (node.hasPath("troupe.admin")) {
        return Optional.of(ClientTls.trusting(Path.of(node.getString("troupe.admin.tls.ca"))));
      }
      String required = SECTION + "redis-tls.required";
      if (!node.hasPath(required) || !node.getBoolean(required)) {
        return Optional.empty();
      }
      return Optional.of(
          ClientTls.trusting(path(node, "tls.ca"), path(node, "redis-tls.certificate")));
    } catch (BadTlsFile | ConfigException e) {
      throw new CommandFailure(
          ExitCode.USAGE, "--config: " + e.getMessage() + "; --cacert names whom to trust", e);
    }
  }

  private static Optional<Path> path(Config node, String key) {
    return Optional.of(SECTION + key)
        .filter(node::hasPath)
        .map(node::getString)
        .filter(text -> !text.isEmpty())
        .map(Path::of);
  }
}
