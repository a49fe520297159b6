package dev.troupe.raft.kv.command;

import static dev.troupe.raft.kv.value.GroupRecord.UNKNOWN;

import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;

/**
 * The counters {@code entries-read} and {@code lag} of a consumer group. They count all entries
 * that were ever added, so, as in Redis, a deletion ahead of the group makes them unknown.
 */
public final class LagRules {
  private LagRules() {}

  static Group afterDelivery(StreamValue stream, Group group, StreamId id) {
    boolean follows = isCounted(stream, group) && group.lastId().compareTo(stream.firstId()) >= 0;
    return new Group(group.name(), id, follows ? group.entriesRead() + 1 : entriesUpTo(stream, id));
  }

  /** Null if it is unknown. */
  static Long lag(StreamValue stream, Group group) {
    if (stream.isEmpty() || (hasNoGaps(stream) && group.lastId().compareTo(stream.firstId()) < 0)) {
      return (long) stream.size();
    }
    long read =
        isCounted(stream, group) ? group.entriesRead() : entriesUpTo(stream, group.lastId());
    return read == UNKNOWN ? null : stream.entriesAdded() - read;
  }

  /** The number of entries ever added up to an id. It is known only at the ends of the stream. */
  public static long entriesUpTo(StreamValue stream, StreamId id) {
    int toLast = id.compareTo(stream.lastId());
    if (stream.entriesAdded() == 0 || toLast == 0 || (stream.isEmpty() && toLast < 0)) {
      return stream.entriesAdded();
    }
    int toFirst = id.compareTo(stream.firstId());
    boolean beforeGap = !id.equals(StreamId.MIN) && id.compareTo(stream.lastDeleted()) < 0;
    return toFirst > 0 || beforeGap || !hasNoGaps(stream)
        ? UNKNOWN
        : stream.entriesAdded() - stream.size() + (toFirst == 0 ? 1 : 0);
  }

  private static boolean isCounted(StreamValue stream, Group group) {
    StreamId deleted = stream.lastDeleted();
    return group.entriesRead() != UNKNOWN
        && (deleted.equals(StreamId.MIN) || deleted.compareTo(group.lastId()) < 0);
  }

  private static boolean hasNoGaps(StreamValue stream) {
    return stream.lastDeleted().compareTo(stream.firstId()) < 0;
  }
}
