package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.cluster.voters.KnownVoters;
import dev.troupe.journal.disk.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * What a node notes in its folder. The systems know its data by its name, so the name outlasts a
 * change of its address; and the voters outlast a change of the seed nodes.
 *
 * @param voters by the settings
 * @param known by the cluster; empty if the file notes none
 */
record NodeIdentity(String name, SortedMap<String, String> voters, Optional<KnownVoters> known) {
  private static final String FILE = "identity.json";

  static Optional<NodeIdentity> read(Path folder) {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    Config noted = ConfigFactory.parseFile(file.toFile());
    Optional<KnownVoters> known =
        noted.hasPath("epoch")
            ? Optional.of(
                new KnownVoters(
                    noted.getLong("epoch"),
                    addresses(noted, "current"),
                    Set.copyOf(noted.getStringList("groups")),
                    Set.copyOf(names(noted, "lineage")),
                    names(noted, "met"),
                    generations(noted)))
            : Optional.empty();
    return Optional.of(
        new NodeIdentity(noted.getString("name"), addresses(noted, "voters"), known));
  }

  private static List<String> names(Config noted, String key) {
    return noted.hasPath(key) ? noted.getStringList(key) : List.of();
  }

  private static SortedMap<String, String> addresses(Config noted, String key) {
    SortedMap<String, String> all = new TreeMap<>();
    noted.getObject(key).unwrapped().forEach((name, at) -> all.put(name, at.toString()));
    return all;
  }

  private static Map<String, Long> generations(Config noted) {
    Map<String, Long> all = new TreeMap<>();
    if (noted.hasPath("generations")) {
      noted
          .getObject("generations")
          .unwrapped()
          .forEach((name, number) -> all.put(name, ((Number) number).longValue()));
    }
    return all;
  }

  /** False on a full disk, which ends no node: after a restart it asks the others again. */
  static boolean note(Path folder, KnownVoters now) {
    try {
      NodeIdentity kept = read(folder).orElseThrow(() -> new IOException(FILE + " is missing"));
      new NodeIdentity(kept.name, kept.voters, Optional.of(now)).write(folder);
      return true;
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeIdentity.class)
          .warn("cannot note the voters in {}: {}", folder, e.toString());
      return false;
    }
  }

  void write(Path folder) throws IOException {
    Map<String, Object> all = new HashMap<>(Map.of("name", name, "voters", voters));
    known.ifPresent(
        it ->
            all.putAll(
                Map.of(
                    "epoch",
                    it.epoch(),
                    "current",
                    it.voters(),
                    "groups",
                    it.groups(),
                    "lineage",
                    it.lineage(),
                    "met",
                    it.met(),
                    "generations",
                    it.generations())));
    String json = ConfigValueFactory.fromMap(all).render(ConfigRenderOptions.concise());
    TextFile.replace(folder.resolve(FILE), json + "\n");
  }
}
