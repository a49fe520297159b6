package dev.troupe.mapreduce.task.type;

import java.nio.charset.StandardCharsets;

/** Text: its UTF-8. */
final class TextCodec implements Codec<String> {

  private final ByteSink whole = new ByteSink(Integer.MAX_VALUE - 8);
  private final ByteSource part = new ByteSource();

  @Override
  public void write(String value, ByteSink out) {
    Utf8.write(value, out);
  }

  @Override
  public String read(ByteSource in) {
    return Utf8.read(in);
  }

  @Override
  public void writePart(String value, ByteSink out) {
    if (value.indexOf(0) < 0) { // nothing to escape
      Utf8.write(value, out);
      out.put(0);
      out.put(0);
      return;
    }
    whole.clear();
    Utf8.write(value, whole);
    BytesCodec.escape(whole.array(), whole.length(), out);
  }

  @Override
  public String readPart(ByteSource in) {
    byte[] array = in.array();
    int start = in.position();
    int last = start + in.remaining() - 1;
    int end = start;
    while (end < last && array[end] != 0) {
      end++;
    }
    if (end < last && array[end + 1] == 0) { // nothing is escaped
      return new String(array, in.advance(end - start + 2), end - start, StandardCharsets.UTF_8);
    }
    whole.clear();
    BytesCodec.unescape(in, whole);
    part.set(whole.array(), 0, whole.length());
    return Utf8.read(part);
  }

  @Override
  public String name() {
    return "String";
  }
}
