package dev.troupe.replicated.index;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * What happens together with an atomic write: once, and only if the journal takes the write. Only a
 * group of the cluster version 7 may be sent one.
 *
 * @param stream null unless the actor's stream can be erased
 */
@SuppressWarnings("ArrayRecordComponent") // Its parts are never compared.
public record Annex(StreamUpdate stream, List<Row> rows, List<Entry> entries)
    implements KryoMessage {

  /**
   * Cuts or erases the stream of an actor that saves no snapshots and has one write under way.
   *
   * @param generation the write is refused unless the stream still has this one. A stream that
   *     begins again after an erasure has a greater one, since it repeats sequence numbers.
   * @param keepFrom the events before this number are deleted
   * @param label is shown in a list of streams; null erases the stream, with this write's events
   */
  public record StreamUpdate(long generation, long keepFrom, byte[] label) implements KryoMessage {}

  /**
   * A row of the sorted index.
   *
   * @param value null deletes it
   * @param keepMillis 0 keeps it until it is deleted; else nobody may put it while it is there
   */
  public record Row(String key, byte[] value, long keepMillis) implements KryoMessage {}

  /**
   * The next entry of a feed.
   *
   * @param bytes null leaves a gap, which no reader gets past
   */
  public record Entry(String feed, byte[] bytes) implements KryoMessage {}
}
