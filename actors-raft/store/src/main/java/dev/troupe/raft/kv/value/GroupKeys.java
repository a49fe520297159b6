package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The keys of {@link GroupRecord}s, which stand in snapshots and backups. In the order of their
 * bytes come all groups, then the consumers of each, then the pending entries of each.
 *
 * <pre>
 *   kind   1 byte
 *   group  its length as 2 bytes, and its name; empty in the key of a group
 *   id     16 bytes; zero unless the key is of a pending entry
 *   name   of a group or consumer, up to the end
 * </pre>
 */
final class GroupKeys {
  static final byte GROUP = 0;
  static final byte CONSUMER = 1;
  static final byte PENDING = 2;
  private static final int GROUP_AT = 1 + Short.BYTES;

  private GroupKeys() {}

  static byte[] ofGroup(String name) {
    return key(GROUP, "", StreamId.MIN, name);
  }

  static byte[] ofConsumer(String group, String name) {
    return key(CONSUMER, group, StreamId.MIN, name);
  }

  static byte[] ofPending(String group, StreamId id) {
    return key(PENDING, group, id, "");
  }

  static byte[] key(byte kind, String group, StreamId id, String name) {
    return ByteBuffer.allocate(GROUP_AT + group.length() + StreamId.BYTES + name.length())
        .put(kind)
        .putShort((short) group.length())
        .put(group.getBytes(ISO_8859_1))
        .putLong(id.millis())
        .putLong(id.sequence())
        .put(name.getBytes(ISO_8859_1))
        .array();
  }

  static String group(byte[] key) {
    return new String(key, GROUP_AT, idAt(key) - GROUP_AT, ISO_8859_1);
  }

  static StreamId id(byte[] key) {
    return StreamId.of(Arrays.copyOfRange(key, idAt(key), key.length));
  }

  static String name(byte[] key) {
    int at = idAt(key) + StreamId.BYTES;
    return new String(key, at, key.length - at, ISO_8859_1);
  }

  private static int idAt(byte[] key) {
    return GROUP_AT + (key[1] << Byte.SIZE) + Byte.toUnsignedInt(key[2]);
  }

  static int compare(Element a, Element b) {
    return Arrays.compareUnsigned(a.name(), b.name());
  }

  /** Orders pending entries by their groups, and then by their consumers. */
  static int compareOwners(Element a, Element b) {
    int groups = Arrays.compareUnsigned(a.name(), 0, idAt(a.name()), b.name(), 0, idAt(b.name()));
    int at = GroupRecord.Pending.CONSUMER_AT;
    return groups != 0
        ? groups
        : Arrays.compareUnsigned(a.value(), at, a.value().length, b.value(), at, b.value().length);
  }
}
