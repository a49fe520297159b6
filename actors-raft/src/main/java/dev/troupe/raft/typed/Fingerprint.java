package dev.troupe.raft.typed;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Hashes a value by its contents, alike in every JVM. Serialized bytes and {@code hashCode} would
 * not do: sets have no fixed order, and enums hash by identity. Logs and snapshots keep these
 * hashes, so a change here is a change of their format.
 *
 * <p>Harmless edits leave the hash as it is. Fields count by their place, an appended field counts
 * only once it is not null, zero or empty, and a class's name counts only where the declared type
 * leaves a choice.
 *
 * <p>The lower half of a hash is only the sum of the plain values. It survives a serializer that
 * gives them back in other classes or in another order.
 */
final class Fingerprint {
  /** The bits of a hash that may be compared: all, the sum of the plain values, or none. */
  static final long ALL_BITS = -1;

  static final long SUM_BITS = 0xFFFF_FFFFL;
  static final long NO_BITS = 0;

  /** Stands before each field of a path. */
  static final String STEP = "/";

  /** A cycle ends here too. */
  private static final int DEEPEST = 200;

  private static final class TooDeep extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Sees each value of a reading, with its field and its hash. */
  interface Observer {
    void see(String field, Object value, long hash);
  }

  private final boolean ordered;
  private final Optional<SortedMap<String, Long>> byField;
  private String field = "the state";
  private Observer observer; // null for most readings
  private Set<String> chosen; // likewise
  private boolean namesPaths;
  private int depth;
  private long values;
  private long sumOfValues;
  private Optional<String> gap = Optional.empty();

  private Fingerprint(boolean ordered, Optional<SortedMap<String, Long>> byField) {
    this.ordered = ordered;
    this.byField = byField;
  }

  static Fingerprint ofState() {
    return new Fingerprint(true, Optional.empty());
  }

  static Fingerprint ofState(Observer observer) {
    Fingerprint reading = ofState();
    reading.observer = observer;
    return reading;
  }

  static void visit(Object value, Observer observer) {
    var unused = ofState(observer).of(value, Object.class);
  }

  /** Ignores the order of lists, which a reply often takes from a set. */
  static int ofMessage(Object message, Type declared) {
    return Long.hashCode(new Fingerprint(false, Optional.empty()).of(message, declared).orElse(0));
  }

  /** Sums the plain values below each field, to find what a serializer has dropped. */
  static SortedMap<String, Long> byField(Object state) {
    return sums(state, false, null);
  }

  /** Likewise, before an observer. */
  static SortedMap<String, Long> byField(Object state, Observer observer) {
    return sums(state, false, observer);
  }

  /** Likewise, but apart for each path of fields that leads to the values. */
  static SortedMap<String, Long> byPath(Object state) {
    return sums(state, true, null);
  }

  /** The fields that hold something else than their default anywhere in the value. */
  static Set<String> chosenFields(Object value) {
    Fingerprint reading = ofState();
    reading.chosen = new HashSet<>();
    return reading.of(value, Object.class).isPresent() ? reading.chosen : Set.of();
  }

  private static SortedMap<String, Long> sums(Object state, boolean namesPaths, Observer observer) {
    SortedMap<String, Long> sums = new TreeMap<>();
    Fingerprint reading = new Fingerprint(true, Optional.of(sums));
    reading.namesPaths = namesPaths;
    reading.observer = observer;
    boolean whole = reading.of(state, Object.class).isPresent();
    sums.values().removeIf(sum -> sum == 0 || !whole);
    return sums;
  }

  /** The bits in which the hash of a copy will follow that of its original. */
  static long bitsInCommon(OptionalLong original, OptionalLong copy) {
    if (original.equals(copy)) {
      return ALL_BITS;
    }
    return original.isPresent() && agree(original.getAsLong(), copy, SUM_BITS) ? SUM_BITS : NO_BITS;
  }

  static boolean agree(long one, OptionalLong other, long bits) {
    return other.isPresent() && ((one ^ other.getAsLong()) & bits) == 0;
  }

  /** Empty if the value has a cycle, is nested too deeply, or throws when it is read. */
  OptionalLong of(Object value, Type declared) {
    try {
      long hash = hash(value, declared);
      return OptionalLong.of((hash & ~SUM_BITS) | (sumOfValues & SUM_BITS));
    } catch (TooDeep e) {
      gap = Optional.of("has a cycle or is nested too deeply (mark a parent as transient)");
    } catch (RuntimeException | LinkageError | StackOverflowError e) {
      gap = Optional.of("throws " + e + " when " + field + " is read");
    }
    return OptionalLong.empty();
  }

  /** Says why the hash does not cover all of the value. */
  Optional<String> gap() {
    return gap;
  }

  /** How many values it has read. */
  long values() {
    return values;
  }

  private long hash(Object value, Type declared) {
    long hash = read(value, declared);
    if (observer != null) {
      observer.see(field, value, hash);
    }
    return hash;
  }

  private long read(Object value, Type declared) {
    values++;
    if (value == null) {
      return 0;
    }
    Shape shape = Shape.of(value.getClass());
    if (shape.isPlain()) {
      long hash = mix(shape.plain(value));
      sumOfValues += hash;
      byField.ifPresent(sums -> sums.merge(field, hash, Long::sum));
      return hash;
    }
    if (++depth > DEEPEST) {
      throw new TooDeep();
    }
    long hash =
        shape.isContainer()
            ? container(shape.contents(value), declared)
            : object(value, declared, shape);
    depth--;
    return hash;
  }

  private long container(Object value, Type declared) {
    Type element = argument(declared, true);
    if (value instanceof Map<?, ?> map) {
      Type key = argument(declared, false);
      long sum = 0;
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        sum += mix(mix(hash(entry.getKey(), key) + 1) + hash(entry.getValue(), element));
      }
      return sum;
    } else if (value instanceof Iterable<?> all) {
      // A serializer may make a list of a set that is declared as a collection.
      boolean list = all instanceof List<?> || all instanceof Deque<?>;
      return elements(all.iterator(), element, list && raw(declared) != Collection.class);
    } else if (value instanceof Optional<?> optional) {
      return elements(optional.stream().iterator(), element, true);
    } else if (value instanceof scala.collection.IterableOnce<?> all) {
      boolean list = all instanceof scala.collection.Seq<?>;
      return elements(CollectionConverters.asJava(all.iterator()), element, list);
    }
    Iterator<Object> array =
        IntStream.range(0, Array.getLength(value)).mapToObj(at -> Array.get(value, at)).iterator();
    return elements(array, value.getClass().getComponentType(), true);
  }

  private long elements(Iterator<?> all, Type declared, boolean list) {
    long sum = 0;
    while (all.hasNext()) {
      sum = (list && ordered ? mix(sum) : sum) + mix(hash(all.next(), declared) + 1);
    }
    return sum;
  }

  private long object(Object value, Type declared, Shape shape) {
    if (!shape.isWhole() && gap.isEmpty()) {
      gap =
          Optional.of(
              "has a %s in %s, which hides its fields"
                  .formatted(value.getClass().getName(), field));
    }
    String outer = field;
    long sum = raw(declared) == value.getClass() ? 1 : mix(shape.nameHash());
    long place = 0;
    for (Shape.Part part : shape.parts(value)) {
      field = namesPaths ? outer + STEP + part.name() : part.name();
      boolean hasDefault = chosen != null && FieldDefaults.exists(value, part);
      if (hasDefault && FieldDefaults.isHeld(value, part)) {
        continue;
      }
      long hash = hash(part.read().apply(value), part.type());
      if (hasDefault || (chosen != null && hash != 0)) {
        chosen.add(part.name());
      }
      place++;
      sum += hash == 0 ? 0 : mix(hash + mix(place));
    }
    field = outer;
    return sum;
  }

  static Type argument(Type declared, boolean last) {
    if (declared instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      return arguments.length == 0 ? Object.class : arguments[last ? arguments.length - 1 : 0];
    }
    return Object.class;
  }

  static Class<?> raw(Type declared) {
    Type type = declared instanceof ParameterizedType generic ? generic.getRawType() : declared;
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  /** Spreads each bit over all others, and leaves 0 as it is. */
  static long mix(long value) {
    long spread = (value ^ (value >>> 32)) * 0x9E3779B97F4A7C15L;
    spread = (spread ^ (spread >>> 29)) * 0xBF58476D1CE4E5B9L;
    return spread ^ (spread >>> 32);
  }
}
