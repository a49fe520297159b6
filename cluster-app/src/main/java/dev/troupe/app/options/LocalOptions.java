package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeFile;
import dev.troupe.app.status.StatusClient;
import dev.troupe.net.LaneSettings;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * Which cluster a command is for: that of a folder or of ports, as {@code up} has made it, or that
 * of a node which runs alone on this machine.
 */
public final class LocalOptions {

  private static final String LOOPBACK = "127\\.0\\.0\\.1|localhost";

  @Mixin private final ClusterOptions cluster;

  @Mixin private final ConfigOption config = new ConfigOption();

  @Option(
      names = "--node",
      scope = ScopeType.INHERIT,
      paramLabel = "HOST:PORT",
      description = "Use the local node with this HTTP port, such as 127.0.0.1:7411.")
  private String node;

  public LocalOptions() {
    this(new ClusterOptions());
  }

  public LocalOptions(ClusterOptions cluster) {
    this.cluster = cluster;
  }

  /** How a folder and ports say which cluster is meant. */
  public ClusterOptions cluster() {
    return cluster;
  }

  /** True if any of the options names a cluster. */
  public boolean isGiven() {
    return node != null || cluster.isGiven() || config.cluster(cluster).isPresent();
  }

  /** The files for TLS, if an administrator's folder names the cluster. */
  public Optional<LaneSettings.Tls> administratorTls() {
    return config.cluster(cluster).flatMap(KnownCluster::remote).flatMap(RemoteAccess::files);
  }

  /** The cluster's authority, if the command comes from another machine. */
  public Optional<Path> authority() {
    return find().flatMap(KnownCluster::remote).map(RemoteAccess::ca);
  }

  /** The one that was named; see {@link ClusterOptions#find}. */
  public Optional<KnownCluster> find() {
    return named().or(cluster::find);
  }

  /** The same for commands that do no harm; see {@link ClusterOptions#findOrGuess}. */
  public Optional<KnownCluster> findOrGuess() {
    return named().or(cluster::findOrGuess);
  }

  /** The same, or the command ends. */
  public KnownCluster require() {
    return findOrGuess()
        .orElseThrow(() -> new CommandFailure(ExitCode.NOBODY, cluster.nothingFound()));
  }

  private Optional<KnownCluster> named() {
    Optional<KnownCluster> found = config.cluster(cluster);
    if (node == null) {
      return found;
    }
    if (found.isPresent() || cluster.isGiven()) {
      throw CommandFailure.usage(
          "--node names the cluster, so leave out --config, --data and --base-port");
    }
    int port = port();
    return Optional.of(
        new StatusClient()
            .askPort(port)
            .map(NodeFile::cluster)
            .orElseThrow(
                () ->
                    new CommandFailure(
                        ExitCode.NOBODY,
                        "nobody answers at "
                            + node
                            + ", or that is not a node's HTTP port (7411 by default)")));
  }

  private int port() {
    int colon = node.lastIndexOf(':');
    String port = node.substring(colon + 1);
    if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
      throw CommandFailure.usage("--node must be HOST:PORT, not " + node);
    }
    if (!node.substring(0, colon).matches(LOOPBACK)) {
      throw CommandFailure.usage(
          "--node: HTTP ports are on loopback alone: run this on the node's machine, with 127.0.0.1:"
              + port
              + ", or name the administrator's folder by --config");
    }
    return Integer.parseInt(port);
  }
}
