package dev.troupe.replicated.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.index.Annex.StreamUpdate;
import dev.troupe.replicated.index.Generation;
import dev.troupe.replicated.index.Listing;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.DeleteEvents;
import dev.troupe.replicated.protocol.GroupMessage.ListStreams;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Lets a stream be erased without a trace. Streams share a few counters of erasures, and a new
 * stream takes its counter's value as its generation. So neither a stale incarnation nor a write
 * that comes twice gets into a later stream of the same name.
 */
public final class GenerationTable {
  /** An erasure refuses the first writes that are under way for the counter's other streams. */
  private static final int COUNTERS = 4_096;

  /** Of a stream that has begun without an annex. */
  private static final long FIRST = 0;

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  public record Mark(long generation, byte[] label) implements KryoMessage {}

  private final Map<Long, Long> erasures = new HashMap<>();
  private final KeyValueStore store;
  private final EventTable events;
  private final SnapshotTable snapshots;

  GenerationTable(KeyValueStore store, EventTable events, SnapshotTable snapshots) {
    this.store = store;
    this.events = events;
    this.snapshots = snapshots;
  }

  Generation of(byte[] stream) {
    long highest = events.head(stream).highest();
    if (highest == 0) {
      return new Generation(FIRST + 1 + erasures(stream), 0);
    }
    Mark mark = mark(stream);
    return new Generation(mark == null ? FIRST : mark.generation(), highest);
  }

  /** The stream's last writer has passed this before. */
  Optional<GroupMessage> refusalOf(byte[] stream, String writer, StreamUpdate update) {
    return events.head(stream).writer().equals(writer) || of(stream).number() == update.generation()
        ? Optional.empty()
        : Optional.of(
            new Refused(
                true,
                new String(stream, UTF_8) + " may have been erased since its writer has read it"));
  }

  /** Comes after the write's events. */
  void apply(byte[] stream, StreamUpdate update) {
    boolean erases = update.label() == null;
    if (update.generation() == FIRST && (erases || update.keepFrom() > 0)) {
      snapshots.deleteAll(stream);
    }
    if (erases) {
      events.erase(stream, update.generation() == FIRST);
      store.delete(Table.GENERATIONS.key(stream, 0));
      long count = erasures(stream) + 1;
      erasures.put(counter(stream), count);
      store.put(Table.ERASURES.key(counter(stream), 0), Wire.bytes(count));
    } else {
      events.delete(new DeleteEvents(stream, update.keepFrom() - 1));
      store.put(
          Table.GENERATIONS.key(stream, 0),
          Wire.bytes(new Mark(update.generation(), update.label())));
    }
  }

  Listing list(ListStreams list) {
    Listing.Builder found = new Listing.Builder(list.limit());
    events.list(
        list,
        stream ->
            found.add(
                new String(stream, UTF_8),
                Optional.ofNullable(mark(stream)).map(Mark::label).orElse(null)));
    return found.build();
  }

  private Mark mark(byte[] stream) {
    return Wire.read(Mark.class, store.get(Table.GENERATIONS.key(stream, 0)));
  }

  private long erasures(byte[] stream) {
    return erasures.computeIfAbsent(
        counter(stream),
        counter ->
            Objects.requireNonNullElse(
                Wire.read(Long.class, store.get(Table.ERASURES.key(counter, 0))), 0L));
  }

  private static long counter(byte[] stream) {
    CRC32 hash = new CRC32();
    hash.update(stream);
    return hash.getValue() % COUNTERS;
  }
}
