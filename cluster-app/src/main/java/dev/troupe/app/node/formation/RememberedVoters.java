package dev.troupe.app.node.formation;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.settings.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The voters as a node without a vote last heard of them. Its folder keeps them, so that the node
 * returns even if its seeds are gone. Other seeds in its file end that memory: the cluster has
 * moved, and another one may have the old addresses.
 */
final class RememberedVoters {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedVoters.class);

  private final Path file;
  private final String heading;
  private SortedSet<String> addresses = new TreeSet<>();

  RememberedVoters(Path data, Seeds seeds) {
    file = data.resolve("voters");
    heading = "# learnt from " + seeds.words();
    try {
      List<String> lines = Disk.lines(file);
      if (lines.indexOf(heading) == 0) {
        addresses.addAll(lines.subList(1, lines.size()));
      }
    } catch (IOException e) {
      LOG.warn("cannot read {}: this node asks only its seeds", file, e);
    }
  }

  SortedSet<String> addresses() {
    return addresses;
  }

  void set(SortedSet<String> now) {
    if (now.equals(addresses)) {
      return;
    }
    addresses = now;
    try {
      Disk.replace(
          file,
          Stream.concat(Stream.of(heading), now.stream())
              .collect(Collectors.joining("\n", "", "\n")));
    } catch (IOException e) {
      LOG.warn("cannot write {}: after a restart this node needs one of its seeds", file, e);
    }
  }
}
