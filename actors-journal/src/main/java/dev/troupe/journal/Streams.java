package dev.troupe.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The names under which a journal numbers its entries. The events of a persistence id stand under
 * its UTF-8 bytes. The indexes begin with a byte that UTF-8 never has, and are written, settled and
 * recovered as events are, in the same frame as the events that they tell of.
 */
public final class Streams {
  private static final byte IDS = (byte) 0xfd;
  private static final byte TAG = (byte) 0xfe;
  private static final byte NEEDED_SNAPSHOT = (byte) 0xff;

  private Streams() {}

  /** The events of a persistence id. */
  public static byte[] events(String persistenceId) {
    return persistenceId.getBytes(StandardCharsets.UTF_8);
  }

  /** All persistence ids, in the order of their first events. */
  static byte[] ids() {
    return new byte[] {IDS};
  }

  /** An {@link EventPointer} for each event with this tag. */
  static byte[] tag(String tag) {
    return prefixed(TAG, tag);
  }

  /** At most one entry, see {@link NeededSnapshots}. */
  static byte[] neededSnapshot(String persistenceId) {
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
