package dev.troupe.mapreduce.formats;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.mapreduce.cluster.MapReduceNode;

/**
 * A cluster of one node that never fails: it replicates nothing, and repeats and gossips little.
 */
final class LoneNode {
  private static final String SETTINGS =
      """
      troupe.masters { journal-plugin = troupe.journal, snapshot-plugin = troupe.snapshot-store }
      troupe.journal.segment-bytes = 8 MiB
      troupe.gfs { replication = 1, sync = flush, client.master-wait = 500ms }
      troupe.mapreduce.client.repeat-after = 500ms
      pekko.cluster {
        gossip-interval = 1s
        leader-actions-interval = 500ms
        unreachable-nodes-reaper-interval = 1s
        failure-detector.heartbeat-interval = 1s
        typed.receptionist.distributed-data.gossip-interval = 1s
      }
      """;

  private LoneNode() {}

  /** Starts n1, with these settings in front of its usual ones. */
  static TroupeCluster start(String settings) {
    return TroupeCluster.ofVoters(1)
        .config(SETTINGS)
        .config(settings)
        .with(MapReduceNode::get)
        .start();
  }

  static TroupeCluster start() {
    return start("");
  }
}
