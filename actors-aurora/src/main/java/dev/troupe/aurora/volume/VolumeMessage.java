package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.storage.PageStore;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Bulk;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** What the participants say to each other. Any message may be lost, late or doubled. */
@SuppressWarnings("ArrayRecordComponent") // Pages are not copied on their way.
@InternalApi
public interface VolumeMessage extends KryoMessage {

  /** The envelope of all that goes to segments. */
  record ToStorage(long volume, String from, int group, long segment, Request request)
      implements VolumeMessage, StorageNodeInput, SegmentInput, Bulk {
    /** In place of an id: each segment of the group on that node. */
    public static final long ALL = 0;

    /** Redo of this size would hold up the heartbeats behind it. */
    private static final long BULK_BYTES = 32 << 10;

    @Override
    public boolean carriesData() {
      return request instanceof Copied
          || (request instanceof Write write && isBulk(write.records()))
          || (request instanceof Gossip gossip && isBulk(gossip.records()));
    }

    static boolean isBulk(List<RedoRecord> records) {
      return RedoRecord.bytes(records) > BULK_BYTES;
    }
  }

  /** What a segment is asked or told. */
  interface Request {}

  /** A request that means something only to a segment in the same epoch. */
  interface InEpoch extends Request {
    long epoch();
  }

  /**
   * The writer's records of one group. Without any it asks for an {@link Ack}.
   *
   * @param oldestRead the group's tail at the oldest read point (PGMRPL, §4.2.3)
   * @param sentAt by the writer's clock, above 0
   */
  record Write(long epoch, Point durable, long oldestRead, long sentAt, List<RedoRecord> records)
      implements InEpoch {}

  /** A recovering writer asks for the records above an LSN that may not be durable. */
  record Survey(long epoch, long after) implements InEpoch {}

  /** A replica that does not hear the writer asks for the newest durable point. */
  record AskDurable() implements Request {}

  /**
   * Asks for a page as it is at a durable tail of its group.
   *
   * @param asker the segment whose own page is damaged, or 0 for the node's database instance
   */
  record ReadPage(long asker, long page, long tail) implements Request {}

  /** A segment asks another for the records in a hole (Figure 4, step 4). */
  record Pull(long epoch, long asker, long after, long through) implements InEpoch {}

  /** The answer to {@link Pull}; records up to {@code merged} are gone. */
  record Gossip(long epoch, Point durable, long merged, List<RedoRecord> records)
      implements InEpoch {}

  /** A segment in repair asks for the pages from a number on that have changed since an LSN. */
  record CopyPages(long epoch, long asker, long since, long from) implements InEpoch {}

  /**
   * The answer to {@link CopyPages}.
   *
   * @param merged the pages have at least all records up to it
   */
  record Copied(long epoch, Point durable, long merged, long from, PageStore.Scan scan)
      implements InEpoch {}

  /**
   * The manager asks a survivor for its records above an LSN, and its pages from a number on. The
   * segment then writes no page for a while.
   */
  record Inspect(long epoch, long after, long fromPage) implements InEpoch {}

  /** A record without its change. */
  record Link(long lsn, long previous, boolean ends) {}

  /**
   * The answer to {@link Inspect}.
   *
   * @param freeze no page was written between two answers with the same one
   * @param newestPage the highest LSN of the pages before {@code nextPage}, at least {@code merged}
   */
  record Inspected(
      long segment,
      Inspect question,
      long freeze,
      long scl,
      long merged,
      List<Point> points,
      List<Link> links,
      boolean moreLinks,
      long newestPage,
      long nextPage)
      implements ToManager {}

  /** To the writer or a replica. */
  interface ToInstance extends VolumeMessage, InstanceInput {}

  /**
   * All records of the group up to {@code scl} are on this segment's disk.
   *
   * @param sentAt of the newest {@link Write} that it has seen in this epoch, or 0
   */
  record Ack(long epoch, int group, long segment, long scl, boolean full, long sentAt)
      implements ToInstance {}

  /** The answer to {@link Survey}, from a segment that has the epoch on its disk. */
  record Surveyed(
      long epoch, long segment, long after, Point durable, List<RedoRecord> records, boolean more)
      implements ToInstance, Bulk {
    @Override
    public boolean carriesData() {
      return ToStorage.isBulk(records);
    }
  }

  /** The answer to {@link AskDurable}. */
  record Durable(long segment, Point durable) implements ToInstance {}

  /** The answer to {@link ReadPage}; the image is empty unless it is found. */
  record PageRead(long segment, long page, long tail, Outcome outcome, byte[] image)
      implements ToInstance, Request {
    public enum Outcome {
      FOUND,
      BEHIND,
      MERGED_PAST,
      DAMAGED
    }

    @Override
    public String toString() {
      return "PageRead[segment=%s, page=%s, tail=%s, %s]".formatted(segment, page, tail, outcome);
    }
  }

  /**
   * The writer tells a replica that the VDL has moved (§4.2.4).
   *
   * @param records all between the two points; none if they are too many
   * @param askedAt by the writer's clock if it wants a {@link Follow} for it, else 0
   */
  record Advance(long from, Point to, List<RedoRecord> records, long askedAt)
      implements ToInstance {}

  /** A replica asks for the stream, and tells where it is and what it still reads. */
  record Follow(long volume, String node, long lsn, Point oldestRead, long askedAt)
      implements ToInstance {}

  /** To the {@link Agent}. */
  interface ToAgent extends VolumeMessage, Agent.Input {}

  /** A manager that is older than the node asks for its configuration. */
  record Recall() implements ToAgent {}

  /** The answer to {@link Recall}. */
  record Recalled(String node, Configuration configuration) implements ToManager {}

  /** The sender's configuration. A receiver with a newer one answers with that. */
  record Configured(String from, Configuration configuration) implements ToAgent {}

  /** The answer to an {@link Order}. */
  record Described(long call, VolumeStatus status) implements ToAdmin {}

  /** To the {@link AdminClient}. */
  interface ToAdmin extends VolumeMessage, AdminClient.Input {
    long call();
  }

  /** The call makes progress, and is to be repeated. */
  record Working(long call) implements ToAdmin {}

  record Refused(long call, String why) implements ToAdmin {}

  /** The answer to {@link AcceptLoss}. */
  record LossReported(long call, VolumeLoss loss) implements ToAdmin {}

  /** To the {@code Manager}. */
  interface ToManager extends VolumeMessage, ManagerInput {}

  /**
   * A node's heartbeat.
   *
   * @param disk 0 until its store was opened
   * @param holds whether it may have segments and the writer
   * @param laden see {@link Host#isLaden}
   */
  record Heartbeat(
      String node,
      String zone,
      long incarnation,
      long volume,
      long version,
      long disk,
      boolean holds,
      boolean full,
      boolean laden,
      InstanceReport instance,
      List<SegmentReport> segments)
      implements ToManager {}

  /**
   * Of a writer or a replica.
   *
   * @param writerSilent whether a replica has not heard the writer for the writer's timeout
   * @param proven the writer's: members that have all that their predecessors acknowledged
   */
  record InstanceReport(
      Volume.State state,
      long epoch,
      long vcl,
      long vdl,
      boolean writerSilent,
      List<Long> proven,
      List<VolumeStatus.ReplicaStatus> replicas) {}

  /**
   * Of a segment.
   *
   * @param state {@code AWAY} means that it has lost its journal
   * @param seenBelow it has dropped the records of all truncation ranges below this LSN
   */
  record SegmentReport(
      long id,
      VolumeStatus.SegmentState state,
      long scl,
      long merged,
      long redoBytes,
      long seenBelow) {
    public static SegmentReport away(long id) {
      return new SegmentReport(id, VolumeStatus.SegmentState.AWAY, 0, 0, 0, 0);
    }
  }

  /** A recovering writer has all records up to the point on four segments. */
  record Cut(long volume, long epoch, Point at) implements ToManager {}

  /** An operator's call. */
  record Order(String from, long call, Kind kind, String node) implements ToManager {
    public enum Kind {
      STATUS,
      DRAIN,
      UNDRAIN
    }
  }

  /** See {@link VolumeAdmin#acceptLoss}. */
  record AcceptLoss(String from, long call, List<String> lost, boolean dryRun)
      implements ToManager {}
}
