package dev.troupe.mapreduce.task.type;

import dev.troupe.mapreduce.task.generated.RecordCode;
import java.util.List;

/** A record: its components one after the other, which also order it. */
final class RecordCodec implements Codec<Object> {

  private final Class<?> type;
  private final RecordAccess access;
  private final RecordCode.Lazy generated;

  /** An array saves a cast to an interface for each component. */
  private final Codec<Object>[] codecs;

  @SuppressWarnings("unchecked") // The array has the elements of the list.
  RecordCodec(Class<?> type, List<Codec<Object>> codecs) {
    this.type = type;
    this.codecs = (Codec<Object>[]) codecs.toArray(new Codec<?>[0]);
    access = RecordAccess.of(type);
    generated = RecordCode.of(type);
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
    RecordCode code = generated.use(1);
    if (code != null) {
      int start = out.length();
      try {
        code.write(value, codecs, out);
        return;
      } catch (Throwable e) {
        RecordCode.rethrowIfFatal(e);
        out.cutTo(start);
      }
    }
    writeEach(value, out);
  }

  private void writeEach(Object value, ByteSink out) {
    for (int i = 0; i < codecs.length; i++) {
      try {
        codecs[i].writePart(access.get(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public Object read(ByteSource in) {
    RecordCode code = generated.use(1);
    if (code != null) {
      int start = in.position();
      try {
        return code.read(codecs, in);
      } catch (Throwable e) {
        RecordCode.rethrowIfFatal(e);
        in.backTo(start);
      }
    }
    return readEach(in);
  }

  private Object readEach(ByteSource in) {
    Object[] values = new Object[codecs.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = codecs[i].readPart(in);
    }
    return access.make(values);
  }

  /** The components, separated by spaces. */
  @Override
  public void writeText(Object value, ByteSink out) {
    for (int i = 0; i < codecs.length; i++) {
      if (i > 0) {
        out.put(' ');
      }
      try {
        codecs[i].writeText(access.get(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public List<Codec<Object>> components() {
    return List.of(codecs);
  }

  @Override
  public String name() {
    return type.getName();
  }
}
