package dev.troupe.mapreduce.task.type;

import java.util.List;

/** A record: its components one after the other, which also order it. */
final class RecordCodec implements Codec<Object> {

  private final Class<?> type;
  private final RecordAccess access;
  private final List<Codec<Object>> codecs;

  RecordCodec(Class<?> type, List<Codec<Object>> codecs) {
    this.type = type;
    this.codecs = codecs;
    access = RecordAccess.of(type);
  }

  /** Which field a codec has found null. Of records within records the innermost names it. */
  private RuntimeException named(NullPointerException found, Object value, int i) {
    String problem =
        access.get(value, i) == null
            ? "is null; make it an Optional if it may be missing"
            : "has a null element";
    return new IllegalArgumentException(
        "the field %s of %s %s".formatted(access.name(i), type.getName(), problem), found);
  }

  @Override
  public void write(Object value, ByteSink out) {
    for (int i = 0; i < codecs.size(); i++) {
      try {
        codecs.get(i).writePart(access.get(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public Object read(ByteSource in) {
    Object[] values = new Object[codecs.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = codecs.get(i).readPart(in);
    }
    return access.make(values);
  }

  /** The components, separated by spaces. */
  @Override
  public void writeText(Object value, ByteSink out) {
    for (int i = 0; i < codecs.size(); i++) {
      if (i > 0) {
        out.put(' ');
      }
      try {
        codecs.get(i).writeText(access.get(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public List<Codec<Object>> components() {
    return codecs;
  }

  @Override
  public String name() {
    return type.getName();
  }
}
