package dev.troupe.journal.stream;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The rules of the index behind {@code eventsBySlices}: one order over the events of an entity
 * type. Whoever orders a journal's writes applies them, so that no writer need know of the index.
 *
 * <p>A type has no index, and its writes no cost, until its first query. That query builds the
 * index in {@linkplain Step steps}, while actors go on writing. Meanwhile the first entry of each
 * id covers all its events so far, whether a step or a write makes it. So each event is in the
 * index once, and after the earlier ones of its id.
 *
 * <p>An entry covers consecutive events of one id. It stands under the offset of the last of them.
 * The rules read only highest numbers, by {@code heads}, and return writes that are numbered.
 */
public final class SliceIndex {
  /** The highest numbers of {@link Streams#slicePhase}. */
  private static final long NONE = 0;

  private static final long BUILDING = 1;
  public static final long COMPLETE = 2;

  private SliceIndex() {}

  /**
   * Begins the index if need be, and adds those ids that it lacks. A step may come twice, and late.
   *
   * @param last whether the steps before have had all ids that existed after the first step
   */
  public record Step(String entityType, List<String> persistenceIds, boolean last) {

    /** The most that it makes a journal write. */
    public long maxBytes() {
      return maxBytesFor(Streams.slices(entityType))
          + persistenceIds.stream().mapToLong(id -> maxBytesFor(Streams.events(id))).sum();
    }
  }

  /** The most that the index adds to an atomic write of this stream. */
  public static long maxBytesFor(byte[] stream) {
    return 3L * stream.length + 72;
  }

  /** Whether any type has an index; until then {@link #entriesFor} need not be asked. */
  public static boolean isInUse(ToLongFunction<byte[]> heads) {
    return heads.applyAsLong(Streams.slicesInUse()) > 0;
  }

  /** What is to be stored together with the entries {@code first} to {@code last} of a stream. */
  public static List<Operation.Write> entriesFor(
      byte[] stream, long first, long last, ToLongFunction<byte[]> heads) {
    if (Streams.isIndex(stream) || Streams.isState(stream)) {
      return List.of();
    }
    String id = new String(stream, StandardCharsets.UTF_8);
    String type = entityTypeOf(id);
    long phase = heads.applyAsLong(Streams.slicePhase(type));
    if (phase == NONE) {
      return List.of();
    }
    long end = heads.applyAsLong(Streams.slices(type));
    if (phase == COMPLETE || heads.applyAsLong(Streams.sliced(id)) > 0) {
      return List.of(entry(id, first, last, end));
    }
    return List.of(entry(id, 1, last, end), raise(Streams.sliced(id), 1));
  }

  /** What is to be stored for a step, all of it or none. */
  public static List<Operation.Write> build(Step step, ToLongFunction<byte[]> heads) {
    byte[] phaseOfType = Streams.slicePhase(step.entityType());
    long phase = heads.applyAsLong(phaseOfType);
    if (phase == COMPLETE) {
      return List.of();
    }
    List<Operation.Write> writes = new ArrayList<>();
    if (!isInUse(heads)) {
      writes.add(raise(Streams.slicesInUse(), 1));
    }
    long end = heads.applyAsLong(Streams.slices(step.entityType()));
    for (String id : step.persistenceIds()) {
      long highest = heads.applyAsLong(Streams.events(id));
      if (highest > 0 && heads.applyAsLong(Streams.sliced(id)) == 0) {
        writes.add(entry(id, 1, highest, end));
        writes.add(raise(Streams.sliced(id), 1));
        end += highest;
      }
    }
    if (phase == NONE || step.last()) {
      writes.add(raise(phaseOfType, step.last() ? COMPLETE : BUILDING));
    }
    return writes;
  }

  /** As {@code PersistenceId.extractEntityType} of pekko-persistence-typed. */
  public static String entityTypeOf(String persistenceId) {
    return persistenceId.substring(0, Math.max(0, persistenceId.indexOf('|')));
  }

  private static Operation.Write entry(String id, long first, long last, long end) {
    byte[] numbers = ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(last).array();
    return new Operation.Write(
        Streams.slices(entityTypeOf(id)),
        end + last - first + 1,
        List.of(new EventBytes(numbers, Streams.events(id))));
  }

  /** The events of an entry whose offsets are greater than {@code after}. */
  public static EventRun runOf(StoredEvent entry, long after) {
    ByteBuffer in = ByteBuffer.wrap(entry.bytes());
    long first = in.getLong();
    long last = in.getLong();
    long shift = entry.sequence() - last;
    String id = StandardCharsets.UTF_8.decode(in).toString();
    return new EventRun(id, Math.max(first, after + 1 - shift), last, shift);
  }

  /** A write without entries sets the highest number alone. */
  private static Operation.Write raise(byte[] stream, long highest) {
    return new Operation.Write(stream, highest + 1, List.of());
  }
}
