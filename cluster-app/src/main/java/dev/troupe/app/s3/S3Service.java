package dev.troupe.app.s3;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.spec.ServiceSpec;
import dev.troupe.cluster.Once;
import dev.troupe.cluster.PortBinding;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.s3.S3Server;
import dev.troupe.gfs.s3.S3Settings;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * An S3 port to the files of GFS on each node that has the role. Users need their rights to GFS.
 */
@ServiceSpec(
    role = "s3",
    onDemand = "objects in GFS",
    heapMegabytes = 256,
    needs = GfsNode.ROLE,
    gatewayTo = GfsNode.ROLE,
    settings = "s3",
    ports = @ServiceSpec.Port(name = "s3", number = 17413, section = S3Settings.SECTION),
    rights = ServiceSpec.Rights.NONE)
public final class S3Service implements NodeService {

  /** With {@code tls} the data port keeps local accounts from the files, and so must this one. */
  @Override
  public void check(Config config) {
    if (!S3Settings.of(config).http().access().loginRequired()
        && !config.getString("troupe.node.tls.certificate").isEmpty()
        && config.getStringList("pekko.cluster.roles").contains(name())) {
      throw new ConfigException.BadValue(
          "troupe.clients.login-required",
          "must be on for a node with tls and the role s3, or every local account could use all files");
    }
  }

  @Override
  public long spareHeapBytes(Config config) {
    return S3Settings.of(config).heapBytes();
  }

  @Override
  public Running start(NodeContext node) throws IOException {
    S3Settings settings = S3Settings.of(node.system().settings().config());
    GfsNode gfs = GfsNode.get(node.system());
    Supplier<Gfs> client = new Once<>(() -> gfs.connect(node.network(), settings.client()));
    int port = node.port("s3");
    S3Server server =
        PortBinding.await(
            S3Server.bind(node.system(), settings, port, client),
            "port %s (troupe.node.ports.s3)".formatted(port));
    return new S3Part(
        server, settings.http().url(node.settings().self().host(), port), Users.get(node.system()));
  }
}
