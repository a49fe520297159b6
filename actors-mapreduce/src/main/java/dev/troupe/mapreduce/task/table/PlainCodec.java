package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Turns the plain values of a column into bytes and back, for rows that wait on the disk. A column
 * of unknown type takes any value, and gives it back only for {@link PlainText#json}.
 */
public final class PlainCodec {
  private final Column column;
  private final List<PlainCodec> children;
  private final Codec<Object> scalar;
  private final Codec<Integer> sizes = Codecs.of(Integer.class);

  public PlainCodec(Column column) {
    this.column = column;
    children = column.children().stream().map(PlainCodec::new).toList();
    scalar =
        column.kind().plain.isInterface()
            ? null
            : Codecs.of(column.kind() == Column.Kind.UNKNOWN ? String.class : column.kind().plain);
  }

  public void write(Object value, ByteSink out) {
    out.put(value == null ? 0 : 1);
    if (value == null) {
      return;
    }
    switch (column.kind()) {
      case LIST -> children.get(0).writeAll((List<?>) value, out);
      case MAP -> {
        children.get(0).writeAll(((Map<?, ?>) value).keySet(), out);
        ((Map<?, ?>) value).values().forEach(one -> children.get(1).write(one, out));
      }
      case RECORD ->
          children.forEach(field -> field.write(((Map<?, ?>) value).get(field.column.name()), out));
      case UNKNOWN -> scalar.writePart(PlainText.json(value), out);
      default -> scalar.writePart(value, out);
    }
  }

  private void writeAll(Collection<?> values, ByteSink out) {
    sizes.write(values.size(), out);
    values.forEach(value -> write(value, out));
  }

  public Object read(ByteSource in) {
    if (in.next() == 0) {
      return null;
    } else if (column.kind() == Column.Kind.UNKNOWN) {
      return new PlainText.Json((String) scalar.readPart(in));
    } else if (scalar != null) {
      return scalar.readPart(in);
    } else if (column.kind() == Column.Kind.LIST) {
      return children.get(0).readAll(in);
    }
    Map<Object, Object> map = new LinkedHashMap<>();
    if (column.kind() == Column.Kind.MAP) {
      children.get(0).readAll(in).forEach(key -> map.put(key, children.get(1).read(in)));
    } else {
      children.forEach(field -> map.put(field.column.name(), field.read(in)));
    }
    return map;
  }

  private List<Object> readAll(ByteSource in) {
    return IntStream.range(0, sizes.read(in)).mapToObj(i -> read(in)).toList();
  }
}
