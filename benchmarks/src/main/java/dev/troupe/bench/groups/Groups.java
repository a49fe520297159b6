package dev.troupe.bench.groups;

import dev.troupe.bench.peer.Peers;
import dev.troupe.bench.plan.Timing;
import dev.troupe.bench.result.Measured;
import dev.troupe.bench.result.Transport;
import java.util.ArrayList;
import java.util.List;

/**
 * Three nodes of ours with so many groups, each of which has a member on all of them.
 *
 * @param count how many
 * @param heapBytes of each node's JVM
 * @param timing of heartbeats and elections
 */
public record Groups(int count, long heapBytes, Timing timing) implements Measured {

  /** The most that may be asked for. */
  public static final int MAX = 100_000;

  private static final long MOST_LOG_BYTES = 32L << 20; // as delivered
  private static final long LEAST_LOG_BYTES = 16L << 10;

  /** Entries in memory may take this part of the heap, once all logs have grown to their limit. */
  private static final int PART_FOR_LOGS = 4;

  private static final int PART_KEPT = 16; // as delivered
  private static final long LEAST_SEGMENT_BYTES = 32L << 20; // as delivered
  private static final long MOST_SEGMENT_BYTES = 1L << 30; // as allowed

  /** Full write-ahead files that stay. */
  private static final int SEGMENTS_KEPT = 3;

  public Groups {
    if (count < 1 || count > MAX) {
      throw new IllegalArgumentException("groups must be from 1 to " + MAX + ", not " + count);
    }
  }

  @Override
  public String name() {
    return "groups-" + count;
  }

  @Override
  public String version() {
    return Peers.ours().version();
  }

  @Override
  public String setup() {
    String options = String.join(" ", javaOptions());
    return "%s group%s, heap %s MiB, %s, otherwise as delivered"
        .formatted(count, count == 1 ? "" : "s", heapMegabytes(), options);
  }

  @Override
  public Transport transport() {
    return Transport.DEFAULT;
  }

  /** Many groups are measured by what one does. */
  @Override
  public boolean ours() {
    return count > 1;
  }

  int heapMegabytes() {
    return (int) (heapBytes >> 20);
  }

  /** What each node's JVM is told beside its heap, as docs/systems/raft.md recommends it. */
  List<String> javaOptions() {
    List<String> options = new ArrayList<>();
    options.add("-XX:+UseParallelGC");
    timing.settings().forEach((key, value) -> options.add("-D" + key + "=" + value));
    options.add("-Dtroupe.raft.snapshot.log-bytes=" + logBytes());
    options.add("-Dtroupe.raft.snapshot.keep-bytes=" + logBytes() / PART_KEPT);
    options.add("-Dtroupe.journal.segment-bytes=" + segmentBytes());
    return options;
  }

  /** The files that stay hold all logs together: else those are written to the tables, too. */
  private long segmentBytes() {
    long share = count * logBytes() / SEGMENTS_KEPT;
    return Math.max(LEAST_SEGMENT_BYTES, Math.min(MOST_SEGMENT_BYTES, share));
  }

  /** The logs of all groups are in one heap. */
  long logBytes() {
    long share = heapBytes / PART_FOR_LOGS / count;
    return Math.max(LEAST_LOG_BYTES, Math.min(MOST_LOG_BYTES, share));
  }

  /** What a group is called. */
  static String group(int index) {
    return "g" + index;
  }

  /** Which group is called so. */
  static int index(String group) {
    return Integer.parseInt(group.substring(1));
  }
}
