package dev.troupe.app.place;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What the file of a node without a vote may leave out, so that one file serves all of them: its
 * folder, its host and its ports. The node notes the last two in its folder, for the commands and
 * for its next start.
 */
public final class FoundPlace {
  private static final String FILE = "node.place";

  private FoundPlace() {}

  /** Whether a section {@code troupe.node}, with or without the defaults, is of such a node. */
  public static boolean hasSeeds(Config node) {
    return (node.hasPath("seeds") && !node.getList("seeds").isEmpty())
        || ConfigFiles.text(node, "seed-service").isPresent();
  }

  /** The section with {@code data/NAME} beside the file, if such a node names no folder. */
  public static Config withFolder(Config node, Path file) {
    if (!hasSeeds(node) || ConfigFiles.text(node, "data").isPresent()) {
      return node;
    }
    Path folder = file.toAbsolutePath().resolveSibling("data").resolve(node.getString("name"));
    return node.withValue("data", ConfigValueFactory.fromAnyRef(folder.toString()));
  }

  /** The keys {@code host} and {@code ports} of the node's last start; empty before its first. */
  public static Config read(Path data) {
    return ConfigFiles.parseIfThere(data.resolve(FILE));
  }

  /** Notes them. */
  public static void write(Path data, String host, int redis, int http, int cluster)
      throws IOException {
    Disk.replace(
        data.resolve(FILE),
        Json.MAPPER
                .createObjectNode()
                .put("host", host)
                .set(
                    "ports",
                    JsonNodeFactory.instance
                        .objectNode()
                        .put("redis", redis)
                        .put("http", http)
                        .put("cluster", cluster))
            + "\n");
  }
}
