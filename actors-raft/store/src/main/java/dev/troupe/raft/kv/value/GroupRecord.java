package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import java.nio.ByteBuffer;

/**
 * One fact about a stream's consumer groups. Names have one character for each byte, and times are
 * log time. A record is stored as an {@link Element} whose name is one of the {@link GroupKeys}.
 */
public sealed interface GroupRecord {
  /** Of a group or consumer, in bytes. Each pending entry repeats both names. */
  int LONGEST_NAME = 1_024;

  /** Stands for a count that is not known, and for a time that has not come. */
  long UNKNOWN = -1;

  Element toElement();

  /** Checks the name of a new group or consumer. */
  static String name(byte[] bytes) throws CommandException {
    if (bytes.length > LONGEST_NAME) {
      throw CommandException.refusal(
          "TOOLARGE the name of a group or consumer has at most "
              + LONGEST_NAME
              + " bytes; not executed");
    }
    return new String(bytes, ISO_8859_1);
  }

  /** False for an entry of the stream. */
  static boolean isOne(Element part) {
    return part.name().length > StreamId.BYTES;
  }

  static GroupRecord of(Element stored) {
    byte[] key = stored.name();
    ByteBuffer in = ByteBuffer.wrap(stored.value());
    long first = in.getLong();
    long second = in.getLong();
    return switch (key[0]) {
      case GroupKeys.GROUP ->
          new Group(GroupKeys.name(key), new StreamId(first, second), in.getLong());
      case GroupKeys.CONSUMER ->
          new Consumer(GroupKeys.group(key), GroupKeys.name(key), first, second);
      default ->
          new Pending(
              GroupKeys.group(key),
              GroupKeys.id(key),
              new String(stored.value(), in.position(), in.remaining(), ISO_8859_1),
              first,
              second);
    };
  }

  private static Element element(byte[] key, String tail, long... numbers) {
    ByteBuffer value = ByteBuffer.allocate(numbers.length * Long.BYTES + tail.length());
    for (long number : numbers) {
      value.putLong(number);
    }
    return new Element(key, value.put(tail.getBytes(ISO_8859_1)).array(), 0, 0);
  }

  /** A group, with the last entry that it delivered, and the number of entries up to that one. */
  record Group(String name, StreamId lastId, long entriesRead) implements GroupRecord {
    @Override
    public Element toElement() {
      return element(GroupKeys.ofGroup(name), "", lastId.millis(), lastId.sequence(), entriesRead);
    }
  }

  /** A consumer, with the times at which it last asked for entries, and last got one. */
  record Consumer(String group, String name, long seenAt, long activeAt) implements GroupRecord {
    @Override
    public Element toElement() {
      return element(GroupKeys.ofConsumer(group, name), "", seenAt, activeAt);
    }
  }

  /** An entry that is delivered and not acknowledged. The stream may have lost the entry since. */
  record Pending(String group, StreamId id, String consumer, long deliveredAt, long deliveries)
      implements GroupRecord {
    /** Where the consumer's name begins in the stored value. */
    static final int CONSUMER_AT = 2 * Long.BYTES;

    @Override
    public Element toElement() {
      return element(GroupKeys.ofPending(group, id), consumer, deliveredAt, deliveries);
    }

    public long idleMillis(long now) {
      return Math.max(0, now - deliveredAt);
    }
  }
}
