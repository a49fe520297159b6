package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node notes in its folder. The systems know its data by its name, so the name outlasts a
 * change of its address; and the voters outlast a change of the seed nodes.
 */
record NodeIdentity(String name, SortedMap<String, String> voters) {
  private static final String FILE = "identity.json";

  static Optional<NodeIdentity> read(Path folder) {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Config noted = ConfigFactory.parseFile(file.toFile());
    SortedMap<String, String> voters = new TreeMap<>();
    noted.getObject("voters").unwrapped().forEach((name, at) -> voters.put(name, at.toString()));
    return Optional.of(new NodeIdentity(noted.getString("name"), voters));
  }

  void write(Path folder) throws IOException {
    String json =
        ConfigValueFactory.fromMap(Map.of("name", name, "voters", voters))
            .render(ConfigRenderOptions.concise());
    TextFile.replace(folder.resolve(FILE), json + "\n");
  }
}
