package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.NodeFile;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** A node of this machine, by the file with which it was started. */
final class ConfigOption {

  @Option(
      names = "--config",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description = "Use the local node that runs with this configuration file.")
  private Path file;

  Optional<Path> file() {
    return Optional.ofNullable(file).map(Path::toAbsolutePath);
  }

  /** The node of the file, with the others that it lists; nothing if no file was given. */
  Optional<KnownCluster> cluster(ClusterOptions others) {
    if (file != null && others.isGiven()) {
      throw CommandFailure.usage("--config names the cluster: give neither --data nor --base-port");
    }
    return Optional.ofNullable(file).map(NodeFile::locate);
  }
}
