package dev.troupe.raft.typed;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts the {@link FieldSums} of a request or a reply before its bytes, so that another version of
 * the application notices when it reads them with loss. The sums follow what looks like a manifest
 * of the length -2, which release 0.6 refuses.
 */
final class Summed {
  private static final int MARK = -2;

  /** The tag, no serializer, the mark, the hash of the manifest, and the length of the sums. */
  private static final int HEAD = 1 + 4 * Integer.BYTES;

  private Summed() {}

  /** Frames the bytes of a value; with sums if it has fields, and all nodes may get them. */
  static byte[] frame(byte tag, Object value, byte[] bytes, Codec codec) {
    if (value == null || Shape.of(value.getClass()).isPlain() || !codec.sendsSums(tag)) {
      return Tagged.of(tag, bytes);
    }
    ByteArrayOutputStream sums = new ByteArrayOutputStream();
    try {
      Timers.writeSums(FieldSums.withEmptyFields(value), new DataOutputStream(sums));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteBuffer.allocate(HEAD + sums.size() + bytes.length)
        .put(tag)
        .putInt(0)
        .putInt(MARK)
        .putInt(codec.manifest(value).hashCode())
        .putInt(sums.size())
        .put(sums.toByteArray())
        .put(bytes)
        .array();
  }

  private static boolean hasSums(byte[] frame) {
    return frame.length > HEAD && ByteBuffer.wrap(frame).getInt(1 + Integer.BYTES) == MARK;
  }

  static byte[] withoutSums(byte[] frame) {
    if (!hasSums(frame)) {
      return frame;
    }
    int end = HEAD + ByteBuffer.wrap(frame).getInt(HEAD - Integer.BYTES);
    return Tagged.of(frame[0], Arrays.copyOfRange(frame, end, frame.length));
  }

  /** Throws an IllegalArgumentException if this version cannot read the value, or not all of it. */
  static Object read(byte[] frame, Codec codec) {
    Object value = codec.read(Tagged.body(withoutSums(frame)));
    if (hasSums(frame)) {
      int manifest = ByteBuffer.wrap(frame).getInt(HEAD - 2 * Integer.BYTES);
      Map<String, Long> sums = sumsIn(frame);
      List<String> lost = FieldSums.lostIn(value, sums);
      if (!lost.isEmpty()) {
        Optional<String> loss =
            codec.manifest(value).hashCode() == manifest
                ? Optional.of("loses or alters " + String.join(", ", lost))
                : FieldSums.gapInMigration(value, sums, lost);
        if (loss.isPresent()) {
          throw new IllegalArgumentException("this version of the application " + loss.get());
        }
      }
    }
    return value;
  }

  private static Map<String, Long> sumsIn(byte[] frame) {
    try {
      return Timers.readSums(
          new DataInputStream(new ByteArrayInputStream(frame, HEAD, frame.length - HEAD)));
    } catch (IOException e) {
      throw new IllegalArgumentException("the sums of a value are cut off", e);
    }
  }
}
