package dev.troupe.journal.stream;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The names under which a journal numbers its entries. The events of a persistence id stand under
 * its UTF-8 bytes. All other names begin with a byte that UTF-8 never has. The indexes are written,
 * settled and recovered as events are, in the same frame as the events that they tell of.
 */
public final class Streams {
  private static final byte STATE = (byte) 0xfc;
  private static final byte IDS = (byte) 0xfd;
  private static final byte TAG = (byte) 0xfe;
  private static final byte NEEDED_SNAPSHOT = (byte) 0xff;

  private Streams() {}

  /** The events of a persistence id. */
  public static byte[] events(String persistenceId) {
    return persistenceId.getBytes(StandardCharsets.UTF_8);
  }

  /** The durable state of a persistence id. It is no index: its writer chooses the numbers. */
  public static byte[] state(String persistenceId) {
    return prefixed(STATE, persistenceId);
  }

  static boolean isState(byte[] stream) {
    return stream.length > 0 && stream[0] == STATE;
  }

  /** All persistence ids, in the order of their first events. */
  public static byte[] ids() {
    return new byte[] {IDS};
  }

  /** An {@link EventPointer} for each event with this tag. */
  public static byte[] tag(String tag) {
    return prefixed(TAG, tag);
  }

  /** The {@link SliceIndex} of an entity type. */
  public static byte[] slices(String entityType) {
    return prefixed(IDS, 's' + entityType);
  }

  /** No entries; its highest number says how far that index is built. */
  public static byte[] slicePhase(String entityType) {
    return prefixed(IDS, 'p' + entityType);
  }

  /** No entries; its highest number is 1 once an index that is being built has this id. */
  static byte[] sliced(String persistenceId) {
    return prefixed(IDS, 'i' + persistenceId);
  }

  /** No entries; its highest number is 1 once any entity type has an index. */
  static byte[] slicesInUse() {
    return new byte[] {IDS, 'u'};
  }

  /** Never stored: its one entry is that of an {@link Annexed} event. */
  public static byte[] annex() {
    return new byte[] {IDS, 'x'};
  }

  /** At most one entry, see {@code NeededSnapshots}. */
  public static byte[] neededSnapshot(String persistenceId) {
    return prefixed(NEEDED_SNAPSHOT, persistenceId);
  }

  /** Whether the stream is the journal's own, and holds no events. */
  public static boolean isIndex(byte[] stream) {
    return stream.length > 0 && Byte.compareUnsigned(stream[0], IDS) >= 0;
  }

  private static byte[] prefixed(byte kind, String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + bytes.length).put(kind).put(bytes).array();
  }
}
