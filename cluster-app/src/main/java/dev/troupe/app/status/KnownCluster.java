package dev.troupe.app.status;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.place.RestoreMark;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A cluster as a client command finds it: by its folder, by the file or the answer of one of its
 * nodes, or by its ports alone (see {@link PortSearch}).
 *
 * @param data its folder, or that of its only node on this machine
 * @param places its nodes on this machine; of a cluster without its file those that answered, and
 *     whom they named
 * @param elsewhere other nodes of it, as a node's file lists them
 * @param passwordFile file with the password of the Redis ports, if that is known
 * @param restores whether the command may use the services that a restore has closed
 */
public record KnownCluster(
    Path data,
    List<Place> places,
    List<Place> elsewhere,
    Optional<Path> passwordFile,
    boolean restores) {

  public KnownCluster(
      Path data, List<Place> places, List<Place> elsewhere, Optional<Path> passwordFile) {
    this(data, places, elsewhere, passwordFile, false);
  }

  /** One of which no other nodes are known. */
  public KnownCluster(Path data, List<Place> places, Optional<Path> passwordFile) {
    this(data, places, List.of(), passwordFile);
  }

  public KnownCluster forRestore() {
    return new KnownCluster(data, places, elsewhere, passwordFile, true);
  }

  /** Ends the command if this node's mark keeps it from the service. */
  public void requireOpen(String role, RestoreMark mark) {
    if (!restores) {
      mark.requireOpen(role);
    }
  }

  /** The failure of a command that has asked all nodes in vain. */
  public CommandFailure nobodyAnswers() {
    return new CommandFailure(
        ExitCode.NOBODY,
        "no node of the cluster in "
            + data
            + " answers; start the nodes, or name another cluster with --data or --config");
  }

  /** Present if the command reaches the places from another machine. */
  public Optional<RemoteAccess> remote() {
    return places.stream().findFirst().flatMap(Place::remote);
  }

  /** The cluster of a folder. */
  public static KnownCluster of(ClusterFile file) {
    return new KnownCluster(file.data(), file.places(), file.passwordFile());
  }
}
