package dev.troupe.mapreduce.task.type;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Values that hold others, of which each has a 1 before it; a 0 ends them. */
final class PartsCodecs {

  private static final int MORE = 1;
  private static final int END = 0;

  private PartsCodecs() {}

  private static <E> void writeAll(Collection<E> values, Codec<E> element, ByteSink out) {
    for (E value : values) {
      out.put(MORE);
      element.writePart(value, out);
    }
    out.put(END);
  }

  /** {@code List}, which comes back unmodifiable. */
  static final class OfList implements Codec<List<Object>> {
    private final Codec<Object> element;

    OfList(Codec<Object> element) {
      this.element = element;
    }

    @Override
    public void write(List<Object> value, ByteSink out) {
      writeAll(value, element, out);
    }

    @Override
    public List<Object> read(ByteSource in) {
      List<Object> values = new ArrayList<>();
      while (in.next() == MORE) {
        values.add(element.readPart(in));
      }
      return Collections.unmodifiableList(values);
    }

    /** The elements, separated by spaces. */
    @Override
    public void writeText(List<Object> value, ByteSink out) {
      String separator = "";
      for (Object one : value) {
        Utf8.write(separator, out);
        element.writeText(one, out);
        separator = " ";
      }
    }

    @Override
    public String name() {
      return "List<" + element.name() + ">";
    }
  }

  /** {@code Optional}: an empty one comes first. */
  static final class OfOptional implements Codec<Optional<Object>> {
    private final Codec<Object> element;

    OfOptional(Codec<Object> element) {
      this.element = element;
    }

    @Override
    public void write(Optional<Object> value, ByteSink out) {
      out.put(value.isPresent() ? MORE : END);
      value.ifPresent(one -> element.writePart(one, out));
    }

    @Override
    public Optional<Object> read(ByteSource in) {
      return in.next() == MORE ? Optional.of(element.readPart(in)) : Optional.empty();
    }

    @Override
    public void writeText(Optional<Object> value, ByteSink out) {
      value.ifPresent(one -> element.writeText(one, out));
    }

    @Override
    public String name() {
      return "Optional<" + element.name() + ">";
    }
  }

  /** {@code Map} and {@code SortedMap}, written and read sorted by their keys. */
  static final class OfMap implements Codec<Map<Object, Object>> {
    private final Codec<Object> key;
    private final Codec<Object> value;

    /** Null for keys with an order of their own: such a map may go into a message. */
    private final Comparator<Object> order;

    OfMap(Codec<Object> key, Codec<Object> value, boolean comparable) {
      order = comparable ? null : MapKeyOrder.INSTANCE;
      this.key = key;
      this.value = value;
    }

    @Override
    public void write(Map<Object, Object> map, ByteSink out) {
      MapKeyOrder.sorted(map)
          .forEach(
              (k, v) -> {
                out.put(MORE);
                key.writePart(k, out);
                value.writePart(v, out);
              });
      out.put(END);
    }

    @Override
    public Map<Object, Object> read(ByteSource in) {
      SortedMap<Object, Object> map = new TreeMap<>(order);
      while (in.next() == MORE) {
        Object k = key.readPart(in);
        map.put(k, value.readPart(in));
      }
      return Collections.unmodifiableSortedMap(map);
    }

    @Override
    public String name() {
      return "Map<" + key.name() + ", " + value.name() + ">";
    }
  }
}
