package dev.troupe.gfs.webhdfs;

import static dev.troupe.testing.Await.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.net.tls.PemFiles;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;

/** GFS in this JVM, with a WebHDFS port on each node. */
final class Nodes implements AutoCloseable {

  private final TroupeCluster cluster;
  private final Map<String, WebHdfsServer.Node> known = new ConcurrentHashMap<>();
  private final List<WebHdfsServer> ports = new ArrayList<>();

  Nodes(int count) {
    cluster =
        TroupeCluster.ofVoters(count)
            .config("troupe.gfs { sync = flush, replication = " + count + " }")
            .config("troupe.gfs { heartbeat = 200ms, server-lease = 2s, master.start-wait = 2s }")
            .with(GfsNode::get)
            .start();
    for (String name : cluster.names()) {
      int dataPort = cluster.on(name, ClusterNode::get).address("").port();
      Optional<URI> url = Optional.of(url(open(name, "", Optional.empty())));
      known.put(name, new WebHdfsServer.Node(name, "127.0.0.1", dataPort, url));
    }
  }

  static URI url(WebHdfsServer port) {
    return URI.create("http://127.0.0.1:" + port.port());
  }

  /** A further port on a node, with these keys of {@code troupe.webhdfs}. */
  WebHdfsServer open(String node, String keys, Optional<PemFiles> tls) {
    ActorSystem<?> system = cluster.system(node);
    WebHdfsSettings settings =
        WebHdfsSettings.of(
            ConfigFactory.parseString("troupe.webhdfs { " + keys + " }")
                .withFallback(system.settings().config()));
    Gfs gfs = GfsNode.get(system).connect(ClusterNode.get(system).network(), settings.client());
    var setup = new WebHdfsServer.Setup(settings, node, 0, () -> gfs, () -> known, tls);
    WebHdfsServer port = await(WebHdfsServer.bind(system, setup));
    ports.add(port);
    return port;
  }

  WebHdfsServer open(String keys) {
    return open("n1", keys, Optional.empty());
  }

  /** Counted from 0. */
  WebHdfsServer port(int node) {
    return ports.get(node);
  }

  Gfs gfs() {
    return cluster.on("n1", GfsNode::get).client();
  }

  /** What n1's chunkserver has served, as of its last heartbeat. */
  long readBytes() {
    return cluster.on("n1", GfsNode::get).chunkServerStatus().orElseThrow().readBytes();
  }

  /** The same for what it has stored. */
  long writtenBytes() {
    return cluster.on("n1", GfsNode::get).chunkServerStatus().orElseThrow().writtenBytes();
  }

  ActorSystem<?> system() {
    return cluster.system("n1");
  }

  @Override
  public void close() {
    ports.forEach(WebHdfsServer::close);
    cluster.close();
  }
}
