package dev.troupe.replicated.protocol;

import dev.troupe.journal.stream.Operation;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * What the group is asked, and what it answers. A request is repeated while its outcome is unknown,
 * so each may come twice, and late.
 */
public sealed interface GroupMessage extends KryoMessage {

  /** Changes nothing, and is not in the log. */
  sealed interface Query extends GroupMessage {}

  /** A request of a singleton; refused once a later one has claimed the name. */
  record WithToken(String singleton, long token, GroupMessage request) implements GroupMessage {}

  /** The answer to a request that has no other. */
  record Done() implements GroupMessage {}

  /** Nothing was done. If {@code fenced}, another writer has taken over. */
  record Refused(boolean fenced, String why) implements GroupMessage {}

  /** Commands that share an entry of the log, each judged by itself; or their answers. */
  record Batch(List<byte[]> messages) implements GroupMessage {}

  // ---- events

  /** Atomic writes of one incarnation of an actor: for each its events, then its index entries. */
  record Append(String writer, List<Entries> writes) implements GroupMessage {}

  /** As {@link Operation.Write}. */
  record Entries(byte[] stream, long first, long skipped, List<byte[]> entries)
      implements KryoMessage {

    public static Entries of(Operation.Write write) {
      List<byte[]> entries = new ArrayList<>(write.events().size());
      write.events().forEach(event -> entries.add(event.whole()));
      return new Entries(write.id(), write.first(), write.skipped(), entries);
    }
  }

  /** A delete of an incarnation; refused once another has written beyond what this one knows. */
  record OfWriter(byte[] stream, String writer, long known, GroupMessage request)
      implements GroupMessage {}

  record DeleteEvents(byte[] stream, long to) implements GroupMessage {}

  /** If {@code recovers}, it is refused where it would pass over events that a snapshot has. */
  record ReadEvents(byte[] stream, long from, long to, int most, boolean recovers)
      implements Query {}

  record Events(long highest, long deleted, List<Event> events) implements GroupMessage {}

  record Event(long sequence, byte[] bytes) implements KryoMessage {}

  /**
   * As {@link dev.troupe.journal.stream.SliceIndex.Step}. Only a group of revision 2 may be sent
   * it.
   */
  record IndexSlices(String entityType, List<String> persistenceIds, boolean last)
      implements GroupMessage {}

  // ---- the indexes of annexes, from the cluster version 7 on

  /** The rows from one key to before another; only the one row if that is null. */
  record ReadRows(String from, String to, int limit) implements Query {}

  record ReadFeed(String feed, long after) implements Query {}

  record ReadGeneration(String persistenceId) implements Query {}

  /** {@code after} begins with the prefix; {@code maxLength} is in bytes. */
  record ListStreams(String prefix, String after, int maxLength, int limit) implements Query {}

  /** The answer to one of these queries. */
  record Found(KryoMessage answer) implements GroupMessage {}

  /** Deletes expired rows, and what each feed has beyond these limits. */
  record Sweep(long keepMillis, long maxBytes) implements GroupMessage {}

  record Swept(boolean more) implements GroupMessage {}

  // ---- what is too large for one entry of the log

  /** Answered by a {@link Blob}, whose number is the entry's index. */
  record BeginBlob(int parts, byte[] first) implements GroupMessage {}

  record Blob(long number, int parts) implements GroupMessage {}

  record PutPart(long blob, int part, byte[] bytes) implements GroupMessage {}

  record ReadPart(long blob, int part) implements Query {}

  record Part(byte[] bytes) implements GroupMessage {}

  /** Carries out the request that the blob holds. */
  record RunBlob(Blob blob) implements GroupMessage {}

  record DropBlob(Blob blob) implements GroupMessage {}

  // ---- snapshots of actors

  record Snapshot(long sequence, long timestamp, byte[] metadata, Blob blob)
      implements KryoMessage {}

  record SaveSnapshot(byte[] stream, Snapshot snapshot) implements GroupMessage {}

  /** The latest ones within the bounds, which are included. */
  record FindSnapshots(
      byte[] stream, long minSequence, long maxSequence, long minTime, long maxTime, int most)
      implements Query {}

  record Snapshots(List<Snapshot> found) implements GroupMessage {}

  /** These very ones, and none that has taken their place. */
  record DeleteSnapshots(byte[] stream, List<Snapshot> snapshots) implements GroupMessage {}

  // ---- singletons

  /** The leader of a term wants to run a singleton; answered by the claim that holds afterwards. */
  record Claim(String singleton, String address, long term, long attempt) implements GroupMessage {}

  record FindActive(String singleton) implements Query {}

  record Active(Claim claim, long token) implements GroupMessage {}

  // ---- leases

  /** {@code holder} is drawn by each instance of a lease, which counts its attempts. */
  record Acquire(String lease, String owner, long holder, long attempt, long millis)
      implements GroupMessage {}

  record Renew(String lease, long token) implements GroupMessage {}

  record Release(String lease, long holder, long attempt) implements GroupMessage {}

  /** {@code version} is the index of the last renewal. */
  record Granted(Acquire request, long token, long version) implements GroupMessage {}

  record ListLeases() implements Query {}

  record Leases(List<Granted> all) implements GroupMessage {}

  /** The leader has seen this version for the lease's whole time. */
  record Expire(String lease, long version) implements GroupMessage {}
}
