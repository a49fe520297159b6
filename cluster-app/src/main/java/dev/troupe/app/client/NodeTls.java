package dev.troupe.app.client;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import java.nio.file.Path;
import java.util.Optional;

/** The TLS with which a command reaches the Redis ports, by a node's configuration file. */
public final class NodeTls {
  private static final String SECTION = "troupe.node.";
  private static final String CLIENTS = "troupe.clients.";

  private NodeTls() {}

  /**
   * Empty unless the file requires TLS. While it does not, other nodes may have no certificate yet.
   */
  public static Optional<ClientTls> ofRedisPorts(Path file) {
    try {
      Config node = ConfigFiles.resolveOwn(ConfigFiles.parse(file));
      if (node.hasPath("troupe.admin")) {
        return Optional.of(ClientTls.trusting(Path.of(node.getString("troupe.admin.tls.ca"))));
      }
      Optional<Path> common = file(node, CLIENTS + "certificate");
      boolean usual = isOn(node, CLIENTS + "tls-required", true);
      boolean hasTls = file(node, SECTION + "tls.certificate").isPresent();
      boolean required =
          isOn(node, SECTION + "redis-tls.required", usual && hasTls)
              || (usual && common.isPresent());
      Optional<Path> shown = file(node, SECTION + "redis-tls.certificate").or(() -> common);
      return required
          ? Optional.of(ClientTls.trusting(file(node, SECTION + "tls.ca"), shown))
          : Optional.empty();
    } catch (BadTlsFile | ConfigException e) {
      throw CommandFailure.usage(
          "--config: " + e.getMessage() + "; give the authority's certificate with --cacert", e);
    }
  }

  private static boolean isOn(Config node, String key, boolean byDefault) {
    return (node.hasPath(key) && !node.getString(key).equals("auto"))
        ? node.getBoolean(key)
        : byDefault;
  }

  private static Optional<Path> file(Config node, String key) {
    return ConfigFiles.text(node, key).map(Path::of);
  }
}
