package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.login.AdminFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeFile;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** A node of this machine by its file, or a whole cluster by the administrator's folder. */
final class ConfigOption {

  @Option(
      names = "--config",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "Use the local node that runs with this configuration file; or, from any machine, "
              + "the cluster of this administrator's folder of `troupe init`, or of this folder of `troupe login`.")
  private Path file;

  private KnownCluster found;

  Optional<Path> file() {
    return Optional.ofNullable(file).map(AdminFile::in).map(Path::toAbsolutePath);
  }

  /** The node of the file, with the others that it lists; nothing if no file was given. */
  Optional<KnownCluster> cluster(ClusterOptions others) {
    if (file != null && others.isGiven()) {
      throw CommandFailure.usage("--config names the cluster: give neither --data nor --base-port");
    }
    if (file != null && found == null) {
      found = AdminFile.cluster(AdminFile.in(file)).orElseGet(() -> NodeFile.locate(file));
    }
    return Optional.ofNullable(found);
  }
}
