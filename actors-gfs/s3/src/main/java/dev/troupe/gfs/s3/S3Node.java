package dev.troupe.gfs.s3;

import com.typesafe.config.Config;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.Once;
import dev.troupe.cluster.PortBinding;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.net.CheckedConfig;
import java.io.IOException;
import java.net.URI;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;

/** The S3 port of one member of a Pekko cluster. Its settings are in {@code troupe.s3}. */
public final class S3Node implements Extension {
  private static final NodeExtensionId<S3Node> ID = new NodeExtensionId<>(S3Node::new);
  private static final String SECTION = "troupe.cluster.s3";

  private final URI endpoint;

  private S3Node(ActorSystem<?> system) throws IOException {
    Config config = system.settings().config();
    S3Settings settings = S3Settings.of(config);
    int port = new CheckedConfig(config, SECTION).count("port", 0, 65_535);
    ClusterNode node = ClusterNode.get(system);
    GfsNode gfs = GfsNode.get(system);
    Supplier<Gfs> client = new Once<>(() -> gfs.connect(node.network(), settings.client()));
    S3Server server =
        PortBinding.await(
            S3Server.bind(system, settings, port, client),
            "port %s (%s.port)".formatted(port, SECTION));
    node.atStop(server);
    endpoint = server.endpoint();
  }

  /**
   * The one of this ActorSystem. The first call starts GFS and opens the port, and does not wait
   * for the cluster. The port closes with the ActorSystem.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   * @throws java.io.UncheckedIOException if the port is taken
   */
  public static S3Node get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /** The URL for a client on this machine, such as {@code http://127.0.0.1:17413}. */
  public URI endpoint() {
    return endpoint;
  }
}
