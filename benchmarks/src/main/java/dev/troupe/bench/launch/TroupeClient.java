package dev.troupe.bench.launch;

import dev.troupe.app.mapreduce.MapReduceConnection;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;

/** Our nodes, and a client of theirs in this JVM, which is the one of the command line. */
public final class TroupeClient implements AutoCloseable {

  private final AtExit nodesEnd;
  private final KnownCluster cluster;
  private final MapReduceConnection connection;

  private TroupeClient(AtExit nodesEnd, KnownCluster cluster) {
    this.nodesEnd = nodesEnd;
    this.cluster = cluster;
    this.connection = MapReduceConnection.open(cluster);
  }

  /** Starts three nodes, which end with the client, and at the latest with this JVM. */
  public static TroupeClient start(Nodes nodes) throws IOException, InterruptedException {
    AtExit end = AtExit.of(nodes::close);
    try {
      nodes.start(3);
      return new TroupeClient(end, nodes.cluster());
    } catch (IOException | InterruptedException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  /** Where further clients find the nodes. */
  public KnownCluster cluster() {
    return cluster;
  }

  /** Its files and its jobs. */
  public MapReduceConnection connection() {
    return connection;
  }

  @Override
  public void close() throws IOException {
    connection.close();
    nodesEnd.close();
  }
}
