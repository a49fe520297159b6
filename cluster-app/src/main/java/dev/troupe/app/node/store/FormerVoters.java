package dev.troupe.app.node.store;

import dev.troupe.app.disk.Disk;
import dev.troupe.raft.Configuration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers who has left the store's group, which its log forgets. That tells a repeated {@code
 * members replace} from one with a mistyped name.
 */
final class FormerVoters {
  private static final Logger LOG = LoggerFactory.getLogger(FormerVoters.class);

  private final Path file;
  private final SortedSet<String> former = new TreeSet<>();
  private Set<String> voters = Set.of();

  FormerVoters(Path data) {
    file = data.resolve("store.former");
    try {
      former.addAll(Disk.lines(file));
    } catch (IOException e) {
      LOG.warn("cannot read {}", file, e);
    }
  }

  synchronized void update(Configuration now) {
    if (now.isEmpty()) { // the member did not answer
      return;
    }
    List<String> before = names();
    former.addAll(voters);
    voters = now.allVoters();
    former.removeAll(voters);
    if (!names().equals(before)) {
      try {
        Disk.replace(file, String.join("\n", former));
      } catch (IOException e) {
        LOG.warn("cannot write {}", file, e);
      }
    }
  }

  synchronized List<String> names() {
    return List.copyOf(former);
  }
}
