package dev.troupe.app.routes;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.place.Place;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.peer.Peers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Keeps a command from a port that another account has opened in place of a stopped node. */
public final class NodeAccounts {
  private NodeAccounts() {}

  /**
   * The owners of the node's folder and lock. All accounts if the command cannot see the folder:
   * the user has then named the node by its port.
   */
  public static AllowedAccounts of(Place node) {
    Optional<Long> owner = ownerOf(node.data());
    if (owner.isEmpty() || Peers.OWN_UID < 0) {
      return AllowedAccounts.ALL;
    }
    Set<Long> uids = new HashSet<>(Set.of(owner.get()));
    ownerOf(node.lockFile()).ifPresent(uids::add);
    return new AllowedAccounts(false, uids);
  }

  /**
   * Also those whom the node's settings admit, as other nodes of the machine may run under them.
   */
  public static AllowedAccounts ofCluster(Place node) {
    AllowedAccounts own = of(node);
    AllowedAccounts listed = listedIn(node.configFile());
    Set<Long> uids = new HashSet<>(own.uids());
    uids.addAll(listed.uids());
    return new AllowedAccounts(own.all() || listed.all(), uids);
  }

  private static AllowedAccounts listedIn(Path file) {
    try {
      Config settings = ConfigFiles.parseIfThere(file);
      return AllowedAccounts.of(ConfigFiles.resolveOwn(settings));
    } catch (ConfigException beingEdited) {
      return AllowedAccounts.OWN;
    }
  }

  /** For a node that the user has not named: only root can have made the package's account. */
  public static AllowedAccounts ofGuess() {
    try {
      return Peers.OWN_UID < 0
          ? AllowedAccounts.ALL
          : AllowedAccounts.of(ConfigFactory.parseString(AllowedAccounts.SETTING + " = [troupe]"));
    } catch (ConfigException noPackage) {
      return AllowedAccounts.OWN;
    }
  }

  private static Optional<Long> ownerOf(Path file) {
    try {
      return file.toString().isEmpty()
          ? Optional.empty()
          : Optional.of(Integer.toUnsignedLong((Integer) Files.getAttribute(file, "unix:uid")));
    } catch (IOException | UnsupportedOperationException unseen) {
      return Optional.empty();
    }
  }
}
