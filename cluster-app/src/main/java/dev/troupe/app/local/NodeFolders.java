package dev.troupe.app.local;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What {@code up} looks at in the folders of a cluster that has run before. */
public final class NodeFolders {

  private NodeFolders() {}

  /** A line for each node that has lost its data, and for what follows from that. */
  public static List<String> losses(ClusterFile cluster) {
    List<Place> all =
        Stream.concat(cluster.voters().stream(), KeptNodes.of(cluster).stream()).toList();
    List<Place> lost = all.stream().filter(place -> !hasJournal(place)).toList();
    List<String> lines = new ArrayList<>();
    for (Place place : lost) {
      Path missing = Files.isDirectory(place.data()) ? journal(place) : place.data();
      lines.add(
          "%s: %s is missing or empty: the node starts without its data"
              .formatted(place.name(), missing));
      if (lost.size() < all.size() && KeptNodes.hasMaster(cluster, place)) {
        lines.add(
            place.name()
                + " had the pinned masters: all names of files are lost with its journal. The chunks stay on the disks (docs/operate/backup.md)");
      }
    }
    if (!lost.isEmpty()) {
      lines.add(outlook(cluster.voters()));
    }
    return lines;
  }

  private static String outlook(List<Place> members) {
    long whole = members.stream().filter(NodeFolders::hasJournal).count();
    if (whole == 0) {
      return "No node has data: the cluster begins empty.";
    }
    return whole > members.size() / 2
        ? "A new storage has no vote until the other nodes have brought it up to date."
        : "The nodes with data are no majority, and will elect no leader: see \"A majority of disks is lost\" in docs/operate/backup.md.";
  }

  private static Path journal(Place place) {
    return place.data().resolve("journal");
  }

  private static boolean hasJournal(Place place) {
    String[] files = journal(place).toFile().list();
    return files != null && files.length > 0;
  }

  /** Makes a cluster ready for other ports; wrong usage if it cannot have them. */
  public static void prepareMove(ClusterFile before, int basePort) throws IOException {
    String differs =
        "--base-port %s differs from the %s of the cluster in %s"
            .formatted(basePort, before.basePort(), before.data());
    if (before.ownPlaces().stream().anyMatch(place -> Disk.isLocked(place.lockFile()))) {
      throw CommandFailure.usage(
          differs + ", which is running; to move it, run `troupe down` first");
    }
    if (!before.later().added().isEmpty()) {
      throw CommandFailure.usage(
          differs
              + ", whose added nodes have files of their own: see \"New addresses\" in docs/operate/backup.md");
    }
    for (Place place : before.ownPlaces()) {
      Files.deleteIfExists(place.pidFile()); // in a copied folder it names a node of the original
    }
  }
}
