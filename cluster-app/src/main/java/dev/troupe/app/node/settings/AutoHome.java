package dev.troupe.app.node.settings;

import com.typesafe.config.ConfigException;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.spec.Pinning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Which node has a pinned master if no setting names one: the first by name at a node's first
 * start, and the same for as long as it is listed. A node that is added must not take its place, as
 * it would begin with an empty journal.
 */
final class AutoHome {
  private AutoHome() {}

  /**
   * @param nodes those that play the role, in the order of their names
   */
  static String choose(NodeSettings node, String role, List<String> nodes) {
    Optional<String> before = stored(node, role);
    if (before.isPresent()) {
      return before.filter(nodes::contains).orElse(nodes.get(0));
    }
    return nodes.stream()
        .filter(name -> !(node.joins() && name.equals(node.name())))
        .findFirst()
        .orElse(nodes.get(0));
  }

  /**
   * @throws ConfigException if the master has its state on another of the members
   */
  static void store(NodeSettings node, String role, String home) {
    Optional<String> before = stored(node, role);
    if (!before.equals(Optional.of(home))) {
      if (before.filter(node.members()::containsKey).isPresent()) {
        throw new ConfigException.Generic(
            ("the master of %s has its state on %s, and would begin empty on %s: keep the role there,"
                    + " and name that node in %s; or, to give that state up, delete %s on all nodes")
                .formatted(
                    role,
                    before.get(),
                    home,
                    Pinning.SETTINGS.get(role),
                    Pinning.homeFile(node.data(), role)));
      }
      try {
        Disk.replace(Pinning.homeFile(node.data(), role), home + "\n");
      } catch (IOException e) { // a full disk ends no start; the next one tries again
        LoggerFactory.getLogger(AutoHome.class)
            .warn("cannot write {}", Pinning.homeFile(node.data(), role), e);
      }
    }
  }

  private static Optional<String> stored(NodeSettings node, String role) {
    Path file = Pinning.homeFile(node.data(), role);
    try {
      return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
