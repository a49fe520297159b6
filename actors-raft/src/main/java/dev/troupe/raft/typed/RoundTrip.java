package dev.troupe.raft.typed;

import java.lang.reflect.Type;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * Compares a value with what its serializer reads back, by all that a handler can observe. That is
 * more than {@code equals} sees: comparators, the order of linked sets, the classes of numbers.
 *
 * <p>A container may come back in another class that gives the same answers. The order of a hash
 * table is unspecified, and does not count.
 */
@InternalApi
public final class RoundTrip {
  /** A cycle ends here too. */
  private static final int DEEPEST = 200;

  private static final int LONGEST_TEXT = 100;

  private static final class TooDeep extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** The field that holds a value, and the type that it declares for it. */
  private record Place(String field, Type type) {
    Place of(Type inner) {
      return new Place(field, inner);
    }

    Optional<String> differs(String how) {
      return Optional.of(field + " " + how);
    }
  }

  /** The part that a value plays. Only of a state do handlers meet both the original and a copy. */
  enum Role {
    STATE,
    /** A first state, or an entity's value. */
    COPIED_STATE,
    REQUEST,
    REPLY
  }

  /**
   * The use of a value.
   *
   * @param changedInPlace whether handlers write to its containers, which must then take writes
   *     alike too
   */
  record Use(Type declared, Role role, BooleanSupplier changedInPlace) {
    static final Use KEPT = new Use(Object.class, Role.STATE, () -> false);
    static final Use COPIED = new Use(Object.class, Role.COPIED_STATE, () -> false);
    static final Use REQUEST = new Use(Object.class, Role.REQUEST, () -> false);

    static Use reply(Type declared) {
      return new Use(declared, Role.REPLY, () -> false);
    }
  }

  private final Use use;
  private Optional<Boolean> inPlace = Optional.empty();
  private int depth;

  private RoundTrip(Use use) {
    this.use = use;
  }

  /** Throws an {@link IllegalArgumentException} that names the field in which the copy differs. */
  static void requireAlike(Object value, Object copy, Use use) {
    new RoundTrip(use).require(value, copy);
  }

  /**
   * Likewise for a value of which only copies are ever used. No restart changes how those behave,
   * so a set may lose an order that nobody has chosen, as an {@code EnumSet} has.
   */
  public static void requireUsable(Object value, Object copy) {
    requireAlike(value, copy, Use.COPIED);
  }

  private void require(Object value, Object copy) {
    Optional<String> difference;
    try {
      difference = compare(value, copy, new Place("the value", use.declared()));
    } catch (TooDeep e) {
      return; // its fingerprint has the same gap, of which the log warns
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("its serializer's copy cannot be compared: " + e, e);
    }
    if (difference.isPresent()) {
      throw new IllegalArgumentException("its serializer alters it: " + difference.get());
    }
  }

  @SuppressWarnings("ReferenceEquality") // constants come back as themselves
  private Optional<String> compare(Object value, Object copy, Place place) {
    if (value == copy) {
      return Optional.empty();
    } else if (value == null || copy == null) {
      return becomes(value, copy, place);
    }
    Shape shape = Shape.of(value.getClass());
    if (shape.isPlain()) {
      return isSamePlain(shape, value, copy) ? Optional.empty() : otherPlain(value, copy, place);
    }
    if (++depth > DEEPEST) {
      throw new TooDeep();
    }
    Optional<String> difference =
        shape.isContainer() && Shape.of(copy.getClass()).isContainer()
            ? containers(Contents.of(value), Contents.of(copy), place)
            : objects(shape, value, copy, place);
    depth--;
    return difference;
  }

  /** The zone "UTC" means the offset 0, but {@code equals} and the text tell the two apart. */
  private Optional<String> otherPlain(Object value, Object copy, Place place) {
    if (value instanceof ZonedDateTime time
        && time.withZoneSameInstant(time.getZone().normalized()).equals(copy)) {
      return use.role() == Role.STATE
          ? becomes(value, copy, place).map(why -> why + " (use a ZoneOffset)")
          : Optional.empty();
    }
    return becomes(value, copy, place);
  }

  private static boolean isSamePlain(Shape shape, Object value, Object copy) {
    if (value instanceof String || value instanceof Long || value instanceof Integer) {
      return value.equals(copy);
    } else if (value instanceof byte[] one && copy instanceof byte[] two) {
      return Arrays.equals(one, two);
    }
    Shape other = Shape.of(copy.getClass());
    if (!other.isPlain() || shape.plain(value) != other.plain(copy)) {
      return false;
    } else if (!isOfJdk(value) && !isOfJdk(copy)) {
      return true; // a ByteString and an ActorRef have several classes
    } else if (value instanceof Pattern one && copy instanceof Pattern two) {
      return one.flags() == two.flags();
    }
    // The text has what the hash leaves out, such as a zone or a scale.
    return value.getClass() == copy.getClass() && value.toString().equals(copy.toString());
  }

  private Optional<String> objects(Shape shape, Object value, Object copy, Place place) {
    if (value.getClass() != copy.getClass()) {
      boolean lambdas = value.getClass().isHidden() && copy.getClass().isHidden();
      return lambdas ? Optional.empty() : becomes(value, copy, place);
    } else if (value instanceof AtomicReference<?> one && copy instanceof AtomicReference<?> two) {
      return compare(one.get(), two.get(), place.of(Fingerprint.argument(place.type(), true)));
    } else if (isOfJdk(value) && hasEquals(value) && !value.equals(copy)) {
      return becomes(value, copy, place);
    }
    List<Shape.Part> parts = shape.parts(value);
    List<Shape.Part> ofCopy = shape.parts(copy);
    for (int at = 0; at < parts.size(); at++) {
      Shape.Part part = parts.get(at);
      Optional<String> difference =
          compare(
              part.read().apply(value),
              ofCopy.get(at).read().apply(copy),
              new Place(part.name(), part.type()));
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  private Optional<String> containers(Contents value, Contents copy, Place place) {
    Class<?> declared = Fingerprint.raw(place.type());
    boolean anyKind = declared == Collection.class || declared == Iterable.class;
    if ((value.kind() != copy.kind() && !anyKind)
        || (declared.isInstance(value.container()) && !declared.isInstance(copy.container()))) {
      return becomes(value.container(), copy.container(), place);
    } else if (!value.findsKeysAs(copy)) {
      return place.differs(
          "loses its comparator, or its own way to find or order keys (use the natural order)");
    } else if (!value.capacity().equals(copy.capacity())) {
      return place.differs("loses its capacity (keep the limit in a field of its own)");
    } else if (value.elements().size() != copy.elements().size()) {
      return becomes(value.container(), copy.container(), place);
    }
    // A reply often has the keys of a map, to which only its serializer has given an order.
    boolean ordered =
        value.elements().size() > 1
            && value.isOrdered()
            && !(use.role() == Role.REPLY && value.mayBeKeysOfLinkedMap())
            && !(use.role() == Role.COPIED_STATE && value.isSetWithoutChosenOrder());
    if (ordered && !copy.isOrdered()) {
      return place.differs(
          "loses its order in a %s (declare it with its class, or as a list)"
              .formatted(copy.container().getClass().getName()));
    } else if (!value.takesWritesAs(copy) && isChangedInPlace()) {
      return place.differs(
          "is changed in place, but comes back as a %s (change a copy instead)"
              .formatted(copy.container().getClass().getName()));
    }
    Optional<String> difference = inOrder(value, copy, place);
    return difference.isEmpty() || value.elements().size() < 2 || ordered
        ? difference
        : inAnyOrder(value, copy, place);
  }

  private boolean isChangedInPlace() {
    inPlace = inPlace.or(() -> Optional.of(use.changedInPlace().getAsBoolean()));
    return inPlace.orElseThrow();
  }

  private Optional<String> inOrder(Contents value, Contents copy, Place place) {
    Iterator<?> copies = copy.elements().iterator();
    for (Object element : value.elements()) {
      Optional<String> difference = elements(value, element, copies.next(), place);
      if (difference.isPresent()) {
        return difference;
      }
    }
    return Optional.empty();
  }

  /** Pairs the elements by their fingerprints, because they need not have {@code equals}. */
  private Optional<String> inAnyOrder(Contents value, Contents copy, Place place) {
    Map<OptionalLong, List<Object>> copies = new HashMap<>();
    for (Object element : copy.elements()) {
      copies.computeIfAbsent(hashOf(copy, element), hash -> new ArrayList<>()).add(element);
    }
    for (Object element : value.elements()) {
      Optional<String> difference = place.differs("loses or alters " + text(element));
      var candidates = copies.getOrDefault(hashOf(value, element), List.of()).iterator();
      while (difference.isPresent() && candidates.hasNext()) {
        difference = elements(value, element, candidates.next(), place);
      }
      if (difference.isPresent()) {
        return difference;
      }
      candidates.remove();
    }
    return Optional.empty();
  }

  private static OptionalLong hashOf(Contents of, Object element) {
    Object key = of.kind() == Contents.Kind.MAP ? ((Map.Entry<?, ?>) element).getKey() : element;
    OptionalLong hash = Fingerprint.ofState().of(key, Object.class);
    return hash.isEmpty() ? hash : OptionalLong.of(hash.getAsLong() & Fingerprint.SUM_BITS);
  }

  private Optional<String> elements(Contents of, Object element, Object copy, Place place) {
    Place inner = place.of(Fingerprint.argument(place.type(), true));
    if (of.kind() == Contents.Kind.MAP
        && element instanceof Map.Entry<?, ?> one
        && copy instanceof Map.Entry<?, ?> two) {
      Place ofKey = place.of(Fingerprint.argument(place.type(), false));
      return compare(one.getKey(), two.getKey(), ofKey)
          .or(() -> compare(one.getValue(), two.getValue(), inner));
    }
    return compare(element, copy, inner);
  }

  private static boolean isOfJdk(Object value) {
    ClassLoader loader = value.getClass().getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  private static boolean hasEquals(Object value) {
    try {
      return value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException everyClassHasIt) {
      throw new IllegalStateException(everyClassHasIt);
    }
  }

  private static Optional<String> becomes(Object value, Object copy, Place place) {
    return place.differs("is %s, but comes back as %s".formatted(text(value), text(copy)));
  }

  private static String text(Object value) {
    if (value == null) {
      return "null";
    }
    String text = value.toString();
    return "%s (%s)"
        .formatted(
            text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text,
            value.getClass().getSimpleName());
  }
}
