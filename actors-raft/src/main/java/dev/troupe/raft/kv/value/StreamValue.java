package dev.troupe.raft.kv.value;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** A stream. Unlike other collections it stays when it is empty, and remembers its last id. */
@InternalApi
public final class StreamValue extends Aggregate {
  public static final StreamValue EMPTY =
      new StreamValue(Tree.EMPTY, 0, StreamId.MIN, StreamId.MIN);

  private final StreamId lastId;
  private final StreamId lastDeleted;

  private StreamValue(Tree tree, long bytes, StreamId lastId, StreamId lastDeleted) {
    super(tree, bytes);
    this.lastId = lastId;
    this.lastDeleted = lastDeleted;
  }

  /** An entry with its fields and values, in turn. */
  public static Element entry(StreamId id, List<byte[]> fields) {
    ByteBuffer packed =
        ByteBuffer.allocate(fields.stream().mapToInt(field -> Integer.BYTES + field.length).sum());
    fields.forEach(field -> packed.putInt(field.length).put(field));
    return new Element(id.toBytes(), packed.array(), 0, 0);
  }

  /** The fields and values of an entry, in turn. */
  public static List<byte[]> fields(Element entry) {
    List<byte[]> fields = new ArrayList<>();
    for (ByteBuffer packed = ByteBuffer.wrap(entry.value()); packed.hasRemaining(); ) {
      byte[] field = new byte[packed.getInt()];
      packed.get(field);
      fields.add(field);
    }
    return fields;
  }

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  long[] marks() {
    return new long[] {
      lastId.millis(), lastId.sequence(), lastDeleted.millis(), lastDeleted.sequence()
    };
  }

  public StreamId lastId() {
    return lastId;
  }

  public StreamValue withLastId(StreamId id) {
    return new StreamValue(tree, bytesAfter(0, 0, List.of()), id, lastDeleted);
  }

  /** The highest id that XDEL has removed. The last id cannot be set below it. */
  public StreamId lastDeleted() {
    return lastDeleted;
  }

  public StreamValue withLastDeleted(StreamId id) {
    return new StreamValue(tree, bytesAfter(0, 0, List.of()), lastId, id);
  }

  /** Counts the entries with a lower id, and if asked also the one with this id. */
  public int countBelow(StreamId id, boolean orEqual) {
    byte[] name = id.toBytes();
    return tree.count(e -> Arrays.compareUnsigned(e.name(), name) < (orEqual ? 1 : 0));
  }

  /** Removes the entries from one index up to, and without, another. */
  public StreamValue without(int from, int to) {
    return from == to
        ? this
        : new StreamValue(
            tree.splice(from, to, List.of()), bytesAfter(from, to, List.of()), lastId, lastDeleted);
  }

  @Override
  public StreamValue extend(List<Element> next) {
    return new StreamValue(
        tree.splice(size(), size(), next), bytesAfter(0, 0, next), lastId, lastDeleted);
  }
}
