package dev.troupe.raft.kv.value;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive {@linkplain Aggregate#parts parts} of a collection, in the form that snapshots,
 * backups and messages have:
 *
 * <pre>
 *   type      1 byte, {@link ValueType}
 *   marks     their number as 1 byte, then 8 bytes each
 *   from, total, count   4 bytes each
 *   elements  length and name; length and value in hashes and streams; 8 bytes in sets and hashes
 * </pre>
 *
 * @param empty the collection without its elements
 * @param from the index of the first of these elements
 * @param total the number of all its parts
 */
public record Fragment(Aggregate empty, int from, int total, List<Element> elements) {
  /** A fragment fits a log entry, and is installed in some milliseconds. */
  private static final int MAX_BYTES = 256 << 10;

  private static final int MAX_ELEMENTS = 8_192;
  private static final int MAX_MARKS = 5;

  /** A type code of its own, so that no reader takes such records for entries. */
  private static final int STREAM_WITH_GROUPS = 0x80 | ValueType.STREAM.code();

  public static Fragment whole(Aggregate value) {
    return new Fragment(value.emptied(), 0, value.parts().size(), value.parts());
  }

  /** As many elements from an index on as travel well together, and at least one. */
  public static Fragment of(Aggregate value, int from) {
    List<Element> all = value.parts();
    int to = from;
    for (long bytes = 0; to < all.size() && to - from < MAX_ELEMENTS; to++) {
      Element next = all.get(to);
      bytes += next.name().length + (next.value() == null ? 0 : next.value().length);
      if (bytes > MAX_BYTES && to > from) {
        break;
      }
    }
    return new Fragment(value.emptied(), from, all.size(), all.subList(from, to));
  }

  /** The index at which the next fragment begins. */
  public int end() {
    return from + elements.size();
  }

  public boolean isLast() {
    return end() == total;
  }

  /** The collection of just these elements. */
  public Aggregate value() {
    return empty.extend(elements);
  }

  public void writeTo(DataOutput out) throws IOException {
    ValueType type = empty.type();
    boolean hasGroups =
        type == ValueType.STREAM
            && !elements.isEmpty()
            && GroupRecord.isOne(elements.get(elements.size() - 1));
    out.writeByte(hasGroups ? STREAM_WITH_GROUPS : type.code());
    long[] marks = empty.marks();
    out.writeByte(marks.length);
    for (long mark : marks) {
      out.writeLong(mark);
    }
    out.writeInt(from);
    out.writeInt(total);
    out.writeInt(elements.size());
    for (Element e : elements) {
      write(out, e.name());
      if (hasValues(type)) {
        write(out, e.value());
      }
      if (empty instanceof Members) {
        out.writeLong(e.number());
      }
    }
  }

  public static Fragment readFrom(DataInputStream in) throws IOException {
    Aggregate empty = readEmpty(in);
    int from = in.readInt();
    int total = in.readInt();
    List<Element> elements = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      byte[] name = read(in);
      byte[] value = hasValues(empty.type()) ? read(in) : null;
      elements.add(
          empty instanceof Members
              ? Element.named(name, value, in.readLong())
              : new Element(name, value, 0, 0));
    }
    return new Fragment(empty, from, total, elements);
  }

  private static Aggregate readEmpty(DataInputStream in) throws IOException {
    int code = in.readUnsignedByte();
    ValueType type = code == STREAM_WITH_GROUPS ? ValueType.STREAM : ValueType.byCode(code);
    if (type == null || type == ValueType.STRING) {
      throw new IOException("a collection of a type that this version lacks");
    }
    long[] marks = new long[in.readUnsignedByte()];
    for (int i = 0; i < marks.length; i++) {
      marks[i] = in.readLong();
    }
    return Aggregate.empty(type, Arrays.copyOf(marks, MAX_MARKS));
  }

  public byte[] toBytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      writeTo(new DataOutputStream(out));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  /** Empty if the bytes are no fragment. */
  public static Optional<Fragment> fromBytes(byte[] bytes) {
    try {
      return Optional.of(readFrom(new DataInputStream(new ByteArrayInputStream(bytes))));
    } catch (IOException malformed) {
      return Optional.empty();
    }
  }

  private static boolean hasValues(ValueType type) {
    return type == ValueType.HASH || type == ValueType.STREAM;
  }

  private static void write(DataOutput out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] read(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] bytes = in.readNBytes(Math.max(0, length)); // grows with what is there
    if (bytes.length != length) {
      throw new EOFException("in an element");
    }
    return bytes;
  }
}
