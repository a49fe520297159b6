package dev.troupe.raft.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A container as a handler can observe it.
 *
 * @param view the container, or the map that stands for it
 * @param elements of a map, its entries
 */
record Contents(Object container, Object view, Kind kind, Collection<?> elements) {
  enum Kind {
    MAP,
    SET,
    SEQUENCE,
    OPTION,
    ARRAY
  }

  private static final Pattern READ_ONLY =
      Pattern.compile("Unmodifiable|Immutable|Singleton|Empty");

  private static final ClassValue<Boolean> WRITABLE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return !READ_ONLY.matcher(type.getName()).find();
        }
      };

  /** An unbounded queue reports about {@link Integer#MAX_VALUE}. */
  private static final int UNBOUNDED = 1 << 30;

  /** How the bounded containers of Guava and of Commons Collections tell their capacity. */
  private static final ClassValue<Optional<Method>> CAPACITY =
      new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
          return Stream.of(type.getMethods())
              .filter(it -> it.getName().matches("remainingCapacity|maxSize"))
              .filter(it -> it.getParameterCount() == 0 && it.getReturnType() == int.class)
              .filter(it -> Modifier.isPublic(it.getDeclaringClass().getModifiers()))
              .min(Comparator.comparing(Method::getName));
        }
      };

  /** So many keys are tried in another case. */
  private static final int TRIED_KEYS = 8;

  static Contents of(Object container) {
    Object view = Shape.of(container.getClass()).contents(container);
    if (view instanceof Map<?, ?> map) {
      return new Contents(container, view, Kind.MAP, map.entrySet());
    } else if (view instanceof Collection<?> all) {
      return new Contents(container, view, all instanceof Set<?> ? Kind.SET : Kind.SEQUENCE, all);
    } else if (view instanceof Optional<?> optional) {
      return new Contents(container, view, Kind.OPTION, optional.stream().toList());
    }
    List<Object> all = new ArrayList<>();
    if (view instanceof Iterable<?> iterable) {
      iterable.forEach(all::add);
    } else if (view instanceof scala.collection.IterableOnce<?> scala) {
      CollectionConverters.asJava(scala.iterator()).forEachRemaining(all::add);
    } else {
      IntStream.range(0, Array.getLength(view)).forEach(at -> all.add(Array.get(view, at)));
      return new Contents(container, view, Kind.ARRAY, all);
    }
    boolean ordered =
        view instanceof scala.collection.Seq<?> || view instanceof scala.collection.SortedOps<?, ?>;
    return new Contents(container, view, ordered ? Kind.SEQUENCE : Kind.SET, all);
  }

  /** Whether its class promises an order. A spliterator tells that through a wrapper too. */
  boolean isOrdered() {
    if (container instanceof EnumSet<?> || container instanceof EnumMap<?, ?>) {
      return true;
    }
    return container instanceof List<?>
        || kind == Kind.ARRAY
        || keysAre(Spliterator.ORDERED)
        || container instanceof Queue<?>
        || container instanceof scala.collection.Seq<?>
        || container instanceof scala.collection.SeqMap<?, ?>
        || container instanceof scala.collection.SortedOps<?, ?>;
  }

  boolean mayBeKeysOfLinkedMap() {
    return isSetWithoutChosenOrder() && !(container instanceof EnumSet<?>);
  }

  boolean isSetWithoutChosenOrder() {
    return kind == Kind.SET
        && !(container instanceof LinkedHashSet<?>
            || container instanceof scala.collection.SeqMap<?, ?>)
        && !(container instanceof SortedSet<?> || isSorted());
  }

  boolean findsKeysAs(Contents other) {
    Optional<Comparator<?>> own = comparator();
    Optional<Comparator<?>> others = other.comparator();
    return Objects.equals(own.map(Contents::originOf), others.map(Contents::originOf))
        && (container instanceof IdentityHashMap<?, ?>)
            == (other.container instanceof IdentityHashMap<?, ?>)
        && ordersByAccess() == other.ordersByAccess()
        && treatsCaseAs(other);
  }

  /** A hash table can ignore case without a comparator, so only a lookup tells it. */
  private boolean treatsCaseAs(Contents other) {
    if (container.getClass().getClassLoader() == null
        || container.getClass() == other.container.getClass()
        || kind != other.kind
        || kind == Kind.SEQUENCE
        || keys().isEmpty()
        || other.keys().isEmpty()) {
      return true;
    }
    Collection<?> own = keys().orElseThrow();
    Collection<?> others = other.keys().orElseThrow();
    return own.stream()
        .limit(TRIED_KEYS)
        .flatMap(key -> key instanceof String text ? Stream.of(text) : Stream.empty())
        .flatMap(key -> Stream.of(key.toUpperCase(Locale.ROOT), key.toLowerCase(Locale.ROOT)))
        .allMatch(key -> own.contains(key) == others.contains(key));
  }

  /** Empty unless it is bounded. */
  OptionalInt capacity() {
    return CAPACITY
        .get(container.getClass())
        .map(method -> (Integer) Shape.invoke(method, container))
        .filter(capacity -> capacity < UNBOUNDED)
        .map(OptionalInt::of)
        .orElse(OptionalInt.empty());
  }

  /** Whether an element that is added would be taken, and get the same place. */
  boolean takesWritesAs(Contents other) {
    return !WRITABLE.get(container.getClass())
        || (WRITABLE.get(other.container.getClass())
            && kind == other.kind
            && isSorted() == other.isSorted()
            && (!isOrdered() || other.isOrdered())
            && (container.getClass().getClassLoader() == null
                || container.getClass().getName().startsWith("scala.")
                || container.getClass() == other.container.getClass()));
  }

  /** Empty for the natural order. */
  Optional<Comparator<?>> comparator() {
    Comparator<?> comparator = null;
    if (view instanceof SortedMap<?, ?> map) {
      comparator = map.comparator();
    } else if (container instanceof SortedSet<?> set) {
      comparator = set.comparator();
    } else if (container instanceof PriorityQueue<?> queue) {
      comparator = queue.comparator();
    } else if (container instanceof PriorityBlockingQueue<?> queue) {
      comparator = queue.comparator();
    } else if (keysAre(Spliterator.SORTED)) {
      comparator = keys().orElseThrow().spliterator().getComparator();
    }
    return Optional.<Comparator<?>>ofNullable(comparator)
        .filter(it -> !it.equals(Comparator.naturalOrder()));
  }

  /** A lambda that is read back has a new class. */
  private static Class<?> originOf(Comparator<?> comparator) {
    Class<?> type = comparator.getClass();
    return type.isHidden() ? type.getNestHost() : type;
  }

  private boolean isSorted() {
    return view instanceof SortedMap<?, ?>
        || container instanceof PriorityQueue<?>
        || container instanceof PriorityBlockingQueue<?>
        || container instanceof EnumMap<?, ?>
        || keysAre(Spliterator.SORTED);
  }

  private boolean keysAre(int characteristic) {
    return keys().filter(it -> it.spliterator().hasCharacteristics(characteristic)).isPresent();
  }

  private Optional<Collection<?>> keys() {
    if (view instanceof Map<?, ?> map) {
      return Optional.of(map.keySet());
    }
    return container instanceof Collection<?> all ? Optional.of(all) : Optional.empty();
  }

  /** Only a trial tells it, which a clone has to bear. */
  private boolean ordersByAccess() {
    if (container instanceof LinkedHashMap<?, ?> map && map.size() > 1) {
      Map<?, ?> trial = (Map<?, ?>) map.clone();
      Object first = trial.keySet().iterator().next();
      var unused = trial.get(first);
      return !Objects.equals(first, trial.keySet().iterator().next());
    }
    return false;
  }
}
