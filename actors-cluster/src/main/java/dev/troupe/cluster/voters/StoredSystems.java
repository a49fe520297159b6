package dev.troupe.cluster.voters;

import dev.troupe.cluster.migration.EarlierFolder;
import dev.troupe.journal.disk.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Records in a node's folder which systems may have data on the node. */
record StoredSystems(Path data) {
  /** Listed here, since a system that has not started may be off the class path too. */
  private static final List<String> ROLES =
      List.of("aurora", "craq", "frangipani", "gfs", "store", "vm");

  /** A system's own folder does not always tell: the data may be elsewhere. */
  void note(String role) {
    if (!ROLES.contains(role)) {
      throw new IllegalArgumentException(role + " is none of " + ROLES);
    }
    try {
      if (!Files.exists(marker(role))) {
        TextFile.replace(marker(role), "This system must run when the node retires.\n");
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(StoredSystems.class)
          .warn("cannot write {}: {}", marker(role), e.toString());
    }
  }

  List<String> read() {
    return ROLES.stream()
        .filter(it -> Files.exists(marker(it)) || EarlierFolder.mayHaveData(data, it))
        .toList();
  }

  private Path marker(String role) {
    return data.resolve("node").resolve(role + ".used");
  }

  /** Only a system that runs can tell what is left on a member. */
  static Handover mayAnswer(String node, List<String> stored, Set<String> started) {
    List<String> missing = stored.stream().filter(it -> !started.contains(it)).toList();
    return missing.isEmpty()
        ? Handover.DONE
        : Handover.waiting(
            "%s has data of %s, and must start these systems first".formatted(node, missing));
  }
}
