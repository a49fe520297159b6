package dev.troupe.bench.s3;

import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.bench.launch.Nodes;
import dev.troupe.bench.network.Deployment;
import dev.troupe.bench.network.InitCluster;
import dev.troupe.net.users.AccessKey;
import java.io.IOException;
import java.nio.file.Files;

/** Ours: three nodes with the role {@code s3}. */
record TroupeS3(String name, Deployment where, String version) implements S3System {
  static final String NAME = "troupe";

  /** As near as GFS comes to a peer that syncs nothing. */
  static final String FLUSH = "troupe-flush";

  @Override
  public String setup() {
    return "three nodes by "
        + where.label()
        + "; three replicas sync "
        + (name.equals(FLUSH) ? "only their creation" : "each write")
        + ", and two of three nodes the master's log";
  }

  @Override
  public S3Client start(Servers servers) throws IOException, InterruptedException {
    String settings = name.equals(FLUSH) ? "troupe.gfs.sync = flush" : "";
    Nodes nodes = where.nodes(servers.folder, settings);
    servers.atEnd(nodes::close);
    nodes.start(Servers.COUNT, "--with", "s3");
    servers.processes.addAll(nodes.processes());
    int port = nodes.anyStatus().at("/nodes/0/ports/s3").asInt();
    return nodes instanceof InitCluster secured
        ? asAdministrator(secured, port)
        : S3Client.onLoopback(port);
  }

  private static S3Client asAdministrator(InitCluster nodes, int port) throws IOException {
    KnownCluster cluster = nodes.cluster();
    String user = Files.readString(nodes.admin().resolve("admin.user")).strip();
    AccessKey key = AccessKey.of(user.substring(user.indexOf(':') + 1));
    return new S3Client(
        cluster.places().get(0).host() + ":" + port,
        key.id(),
        key.secret(),
        cluster.remote().map(RemoteAccess::sockets));
  }

  @Override
  public boolean ours() {
    return true;
  }
}
