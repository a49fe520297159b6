package dev.troupe.app.node.formation;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.local.VoterFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node with data out of another cluster that answers at its seeds, whose Petal manager
 * would have it discard its blocks. Each voter's folder has an id. The node notes those of the
 * voters with which it has shared a Pekko cluster, and joins only by way of one of them.
 */
final class VoterIds {
  private static final Logger LOG = LoggerFactory.getLogger(VoterIds.class);

  /** Of voters that were replaced, the oldest are forgotten. */
  private static final int MAX = 64;

  private final Path file;
  private final List<String> known = new ArrayList<>();

  /** Those that a node without a vote has noted in its folder. */
  VoterIds(Path data) {
    file = data.resolve("voter-ids");
    try {
      known.addAll(Disk.lines(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A voter's own; empty while its disk cannot keep one. */
  static String ofVoter(Path data) {
    Path own = data.resolve(VoterFolder.FILE);
    try {
      if (!Files.exists(own)) {
        Disk.replace(own, UUID.randomUUID() + "\n");
      }
      return Files.readString(own).strip();
    } catch (IOException e) {
      LOG.warn("cannot keep {}: nodes with data join by way of the other voters", own, e);
      return "";
    }
  }

  /**
   * The reply, or a refusal in its place if it comes from another cluster.
   *
   * @param cluster the members of this node's Pekko cluster
   */
  JoinReply check(JoinReply reply, Set<Incarnation> cluster) {
    if (cluster.contains(reply.from())) {
      note(reply.voterId());
      return reply;
    }
    if (known.isEmpty() || known.contains(reply.voterId())) {
      return reply;
    }
    String why =
        "%s is none of the voters of this node's data: mend the seeds, or give the node an empty"
                .formatted(reply.from().address())
            + " folder. If all voters were replaced while it was away, delete "
            + file;
    return new JoinReply(
        reply.from(), "", 0, Collections.emptySortedSet(), false, false, Optional.of(why));
  }

  private void note(String id) {
    if (id.isEmpty() || known.contains(id)) {
      return;
    }
    known.add(id);
    known.subList(0, Math.max(0, known.size() - MAX)).clear();
    try {
      Disk.replace(file, String.join("\n", known) + "\n");
    } catch (IOException e) {
      LOG.warn("cannot write {}", file, e);
    }
  }
}
