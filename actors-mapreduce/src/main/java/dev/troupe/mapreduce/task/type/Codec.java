package dev.troupe.mapreduce.task.type;

import java.util.List;

/** Turns values of one type into bytes that are ordered like the values, and back. */
public interface Codec<T> {

  /** All that is written into the sink from here on is this value. */
  void write(T value, ByteSink out);

  /** The value that all remaining bytes are. */
  T read(ByteSource in);

  /** Like {@link #write}, but so that the end is seen from the bytes: for a part of something. */
  default void writePart(T value, ByteSink out) {
    write(value, out);
  }

  /** What {@link #writePart} has written; the source goes on behind it. */
  default T readPart(ByteSource in) {
    return read(in);
  }

  /** The value as it stands in a file of text. */
  default void writeText(T value, ByteSink out) {
    Utf8.write(String.valueOf(value), out);
  }

  /** Whether there is ever anything in a file of text for it. */
  default boolean hasText() {
    return true;
  }

  /** Of a record: the codecs whose {@link #writePart} make its bytes. None for other types. */
  default List<Codec<Object>> components() {
    return List.of();
  }

  /** The type as people write it, such as {@code List<String>}. */
  String name();
}
