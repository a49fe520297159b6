package dev.troupe.raft.kv.value;

import java.nio.ByteBuffer;

/** The id of a stream's entry. Both numbers are unsigned. */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {
  public static final int BYTES = 2 * Long.BYTES;
  public static final StreamId MIN = new StreamId(0, 0);
  public static final StreamId MAX = new StreamId(-1, -1);

  /** From sixteen bytes, the highest first. */
  public static StreamId of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new StreamId(in.getLong(), in.getLong());
  }

  public byte[] toBytes() {
    return ByteBuffer.allocate(BYTES).putLong(millis).putLong(sequence).array();
  }

  /** Wraps around behind {@link #MAX}. */
  public StreamId next() {
    return new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1);
  }

  /** Wraps around before {@link #MIN}. */
  public StreamId previous() {
    return new StreamId(sequence == 0 ? millis - 1 : millis, sequence - 1);
  }

  @Override
  public int compareTo(StreamId other) {
    return millis != other.millis
        ? Long.compareUnsigned(millis, other.millis)
        : Long.compareUnsigned(sequence, other.sequence);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
  }
}
