package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.login.LoginFile;
import dev.troupe.app.routes.NodeAccounts;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.PortSearch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Which cluster on this machine a command is for. */
public final class ClusterOptions {

  public static final int DEFAULT_BASE_PORT = ClusterFile.USUAL_BASE_PORT;
  private static final Path DEFAULT_DATA = Path.of("data");

  @Option(
      names = "--data",
      scope = ScopeType.INHERIT,
      paramLabel = "DIR",
      description = "The cluster's folder (default: data).")
  private Path data;

  @Option(
      names = "--base-port",
      scope = ScopeType.INHERIT,
      paramLabel = "N",
      description =
          "Node i listens at N + 10 i for Redis; the HTTP, cluster and data ports follow "
              + "(default: the folder's last value, at first 7400). If the folder has no cluster, "
              + "the command looks for nodes at these ports.")
  private Integer basePort;

  private final Path usualData;
  private final int usualPort;
  private PortSearch search;

  public ClusterOptions() {
    this(DEFAULT_DATA, DEFAULT_BASE_PORT);
  }

  /** With other defaults, for tests. */
  public ClusterOptions(Path usualData, int usualPort) {
    this.usualData = usualData;
    this.usualPort = usualPort;
  }

  /** The folder, absolute. */
  public Path data() {
    return (data == null ? usualData : data).toAbsolutePath().normalize();
  }

  /** True if a folder or ports were named. */
  boolean isGiven() {
    return data != null || basePort != null;
  }

  public Optional<Integer> basePort() {
    return Optional.ofNullable(basePort);
  }

  /** The cluster of an earlier {@code up}, if there was one; a differing port is wrong usage. */
  Optional<ClusterFile> existing() {
    basePort().ifPresent(ClusterFile::checkBasePort);
    Optional<ClusterFile> cluster = ClusterFile.read(data());
    cluster.ifPresent(this::checkSamePort);
    return cluster;
  }

  /**
   * The cluster of an earlier {@code up}: the folder's, or else the one whose nodes answer at the
   * given base port. A folder that was given has the last word: a cluster of another one is {@link
   * #elsewhere()}, and not for this command.
   */
  Optional<KnownCluster> find() {
    Optional<ClusterFile> file = data == null ? ClusterFile.read(data()) : existing();
    if (file.isPresent() && (basePort == null || basePort == file.get().basePort())) {
      return file.map(KnownCluster::of);
    }
    return basePort == null ? Optional.empty() : search(basePort).cluster().filter(this::isMeant);
  }

  /**
   * The same for commands that do no harm: where neither folder nor port was given and the usual
   * folder has no cluster, that of the kept login, or else the one that answers at the usual ports;
   * and where no cluster of {@code up} has the ports, the node that runs alone on this machine.
   */
  Optional<KnownCluster> findOrGuess() {
    Optional<KnownCluster> found = find();
    if (found.isPresent() || data != null) {
      return found;
    }
    Path login = LoginFile.usualFolder().resolve(LoginFile.KEPT);
    if (basePort == null && Files.exists(login)) {
      return AdminFile.cluster(login);
    }
    PortSearch ports = search(basePort == null ? usualPort : basePort);
    if (basePort == null) {
      ports.requireAccounts(NodeAccounts.ofGuess());
    }
    return ports.cluster().or(ports::alone);
  }

  /** The cluster that answers at the given base port, but is not of the given folder. */
  public Optional<KnownCluster> elsewhere() {
    return basePort == null
        ? Optional.empty()
        : search(basePort).cluster().filter(found -> !isMeant(found));
  }

  /** Ports of nodes, at the given base port, that are held by what does not answer. */
  public List<Integer> silent() {
    return basePort == null ? List.of() : search(basePort).silent();
  }

  private PortSearch search(int port) {
    if (search == null) {
      ClusterFile.checkBasePort(port);
      search = new PortSearch(port);
    }
    return search;
  }

  private boolean isMeant(KnownCluster found) {
    return data == null || Disk.isSame(data(), found.data());
  }

  /** Says that {@link #find()} found nothing, and what there is instead. */
  public String nothingFound() {
    String ports =
        search == null ? "" : ", and none that answers at base port " + search.basePort();
    return elsewhere()
        .map(
            other ->
                "no cluster in %s; at base port %s is that of %s"
                    .formatted(data(), basePort, other.data()))
        .orElse("no cluster in " + data() + ports + "; `troupe up` makes one");
  }

  private void checkSamePort(ClusterFile cluster) {
    if (basePort != null && basePort != cluster.basePort()) {
      throw CommandFailure.usage(
          "--base-port %s differs from the %s that the cluster in %s was made with"
              .formatted(basePort, cluster.basePort(), data()));
    }
  }
}
