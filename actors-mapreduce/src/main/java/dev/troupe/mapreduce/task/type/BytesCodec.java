package dev.troupe.mapreduce.task.type;

/**
 * Byte arrays, as they are. As parts they end with 0 0, and a 0 within them is 0 255: so the
 * shorter of two that begin alike comes first, whatever follows it.
 */
public final class BytesCodec implements Codec<byte[]> {

  private static final int ESCAPED = 0xff;

  private final ByteSink whole = new ByteSink(Integer.MAX_VALUE - 8);

  /** Writes the first bytes of the array as a part. */
  public static void escape(byte[] bytes, int length, ByteSink out) {
    int zeros = 0;
    for (int i = 0; i < length; i++) {
      zeros += bytes[i] == 0 ? 1 : 0;
    }
    int at = out.reserve(length + zeros + 2);
    byte[] array = out.array();
    for (int i = 0; i < length; i++) {
      array[at++] = bytes[i];
      if (bytes[i] == 0) {
        array[at++] = (byte) ESCAPED;
      }
    }
    array[at] = 0;
    array[at + 1] = 0;
  }

  static void unescape(ByteSource in, ByteSink out) {
    while (true) {
      int b = in.next();
      if (b == 0 && in.next() != ESCAPED) {
        return;
      }
      out.put(b);
    }
  }

  @Override
  public void write(byte[] value, ByteSink out) {
    out.put(value, 0, value.length);
  }

  @Override
  public byte[] read(ByteSource in) {
    int length = in.remaining();
    byte[] value = new byte[length];
    System.arraycopy(in.array(), in.advance(length), value, 0, length);
    return value;
  }

  @Override
  public void writePart(byte[] value, ByteSink out) {
    escape(value, value.length, out);
  }

  @Override
  public byte[] readPart(ByteSource in) {
    whole.clear();
    unescape(in, whole);
    return whole.toBytes();
  }

  /** The bytes themselves. */
  @Override
  public void writeText(byte[] value, ByteSink out) {
    write(value, out);
  }

  @Override
  public String name() {
    return "byte[]";
  }
}
