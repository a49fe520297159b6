package dev.troupe.aurora.volume;

import dev.troupe.kryo.Growing;
import java.util.List;
import java.util.Optional;

/**
 * The volume as the manager sees it. The numbers come from the nodes' last heartbeats.
 *
 * @param epoch grows when a writer is appointed, and when it has recovered
 * @param writer its node; an empty text before the first appointment
 * @param vcl the volume complete LSN: each record up to it is on four segments
 * @param vdl the volume durable LSN: the last end of a transaction within the VCL
 * @param replicas by name
 * @param groups by their numbers; empty until the manager has founded them
 * @param nodes those that hold segments or were heard lately, by name
 * @param settled whether the writer is open, and each group has six segments in their places of
 *     which none is away, full or in repair
 * @param problem what the manager cannot mend by itself, and what an operator can do
 */
@Growing
public record VolumeStatus(
    long epoch,
    String writer,
    WriterState writerState,
    long vcl,
    long vdl,
    List<ReplicaStatus> replicas,
    List<GroupStatus> groups,
    List<NodeStatus> nodes,
    boolean settled,
    Optional<String> problem) {

  /** What the writer does. */
  public enum WriterState {
    RECOVERING,
    OPEN,
    /** It lacks a write quorum. */
    READ_ONLY,
    /** None is appointed, or the manager does not hear it. */
    AWAY
  }

  /** What a segment does. */
  public enum SegmentState {
    /** It copies the pages of another segment. */
    REPAIRING,
    /** It fetches records that it has missed. */
    FILLING_HOLES,
    COMPLETE,
    /** It takes no records, for lack of space. */
    FULL,
    /** The manager does not hear it. */
    AWAY
  }

  /**
   * A node that reads beside the writer.
   *
   * @param following false while it attaches
   * @param lsn the state that its new snapshots have
   * @param lag how many redo records it is behind the VDL
   * @param lagMillis the age of the oldest commit that it has not confirmed to the writer
   */
  public record ReplicaStatus(String node, boolean following, long lsn, long lag, long lagMillis) {}

  /**
   * A protection group.
   *
   * @param segments six, and more while some are replaced
   */
  public record GroupStatus(int number, List<SegmentStatus> segments) {}

  /**
   * One copy of a group's pages.
   *
   * @param id never given again
   * @param scl the segment complete LSN: it has each record of its group up to it
   * @param merged the LSN up to which its records are merged into pages
   * @param redoBytes of the records that are not yet merged
   */
  public record SegmentStatus(
      long id,
      String node,
      String zone,
      SegmentState state,
      long scl,
      long merged,
      long redoBytes) {}

  /**
   * A node that may hold segments.
   *
   * @param full whether its disk has too little space
   */
  public record NodeStatus(
      String name, String zone, boolean alive, boolean drained, boolean full) {}

  /** How many segments the node holds, with those that it is still copying. */
  public int segmentsOn(String node) {
    return (int)
        groups.stream()
            .flatMap(group -> group.segments().stream())
            .filter(segment -> segment.node().equals(node))
            .count();
  }
}
