package dev.troupe.bench.redis;

import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.result.Transport;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes on this machine as {@code ./troupe up} starts them. */
public record TroupeStore(Path launcher, String version, Transport transport, boolean lease)
    implements Store {

  /** As it is delivered; built before this returns, if it was not. */
  public static TroupeStore asDelivered(Path launcher) throws IOException, InterruptedException {
    return new TroupeStore(launcher, TroupeNodes.version(launcher), Transport.DEFAULT, false);
  }

  /** The same over this transport. With TLS its clients have TLS too. */
  public TroupeStore over(Transport other) {
    return new TroupeStore(launcher, version, other, lease);
  }

  /** The same, but reading under the leader's lease; for writes, which that leaves alone, not. */
  public TroupeStore withLease() {
    return new TroupeStore(launcher, version, transport, true);
  }

  @Override
  public String name() {
    return "troupe" + transport.suffix() + (lease ? "-lease" : "");
  }

  @Override
  public String setup() {
    return "three nodes by ./troupe up over "
        + transport.label()
        + ", other settings as delivered"
        + (lease ? " but troupe.raft.read.lease = on" : "");
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public boolean measuredUnder(RedisLoad load) {
    return !lease || !load.write();
  }

  @Override
  public StoreServers servers(Path folder) {
    String settings =
        transport.laneSetting()
            + (lease ? "troupe.raft.read.lease = on\n" : "")
            + (transport.tls() ? tls(Certificate.of(folder)) : "");
    return new TroupeServers(new TroupeNodes(launcher, folder.resolve("nodes"), settings));
  }

  private static String tls(Certificate certificate) {
    return "troupe.node.tls { certificate = \"%s\", key = \"%s\", ca = \"%1$s\" }\n"
        .formatted(certificate.pem(), certificate.key());
  }
}
