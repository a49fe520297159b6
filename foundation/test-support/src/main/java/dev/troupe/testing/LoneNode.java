package dev.troupe.testing;

/** A cluster of one node that runs jobs and never fails. */
public final class LoneNode {

  /** It replicates nothing, and repeats and gossips little. */
  public static final String SETTINGS =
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
}
