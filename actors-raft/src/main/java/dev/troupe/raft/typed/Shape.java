package dev.troupe.raft.typed;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.util.ByteString;
import scala.Product;

/** Tells a {@link Fingerprint} how to read one class: as a plain value, a container or fields. */
final class Shape {
  record Part(String name, Type type, UnaryOperator<Object> read) {}

  /** The JDK's classes whose text is their whole value. */
  private static final Pattern PRINTED =
      Pattern.compile(
          "java\\.(time\\..*|lang\\.(Character|Class)|net\\.UR[IL]|io\\.File"
              + "|util\\.(BitSet|Currency|Locale|Optional\\w+|regex\\.Pattern"
              + "|concurrent\\.atomic\\.Atomic(Boolean|IntegerArray|LongArray)))");

  /** Guava's collections that are none of the JDK's, and their methods that show them as maps. */
  private static final Map<String, String> AS_MAP =
      Map.of(
          "com.google.common.collect.Multimap", "asMap",
          "com.google.common.collect.Table", "rowMap");

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return new Shape(type);
        }
      };

  private final ToLongFunction<Object> plain; // null for the other two kinds
  private final UnaryOperator<Object> view; // null unless its contents stand for it
  private final boolean container;
  private final boolean product;
  private final int nameHash;
  private final Fields fields;

  private Shape(Class<?> type) {
    container =
        type.isArray()
            || Stream.of(
                    Collection.class,
                    Map.class,
                    Optional.class,
                    scala.collection.Iterable.class,
                    scala.Option.class)
                .anyMatch(kind -> kind.isAssignableFrom(type))
            || (Iterable.class.isAssignableFrom(type) && type.getName().startsWith("io.vavr."));
    plain = plainOf(type);
    product = Product.class.isAssignableFrom(type);
    view = viewOf(type);
    nameHash = type.isHidden() ? 0 : type.getSimpleName().hashCode(); // each JVM numbers lambdas
    fields = plain != null || isContainer() || product ? Fields.NONE : Fields.of(type);
  }

  static Shape of(Class<?> type) {
    return SHAPES.get(type);
  }

  boolean isPlain() {
    return plain != null;
  }

  /** 0 for zero, false and empty. A number keeps its hash when its type widens. */
  long plain(Object value) {
    return plain.applyAsLong(value);
  }

  boolean isContainer() {
    return container || view != null;
  }

  /** Gives a container as a map, an array, an option, or something to iterate. */
  Object contents(Object value) {
    return view == null ? value : view.apply(value);
  }

  /** Whether its parts are all that a value holds. */
  boolean isWhole() {
    return fields.whole();
  }

  int nameHash() {
    return nameHash;
  }

  List<Part> parts(Object value) {
    if (!product) {
      return fields.parts();
    }
    Product scala = (Product) value; // its fields include those of lazy values
    return IntStream.range(0, scala.productArity())
        .mapToObj(
            at ->
                new Part(
                    scala.productPrefix() + "." + scala.productElementName(at),
                    Object.class,
                    same -> scala.productElement(at)))
        .toList();
  }

  private static UnaryOperator<Object> viewOf(Class<?> type) {
    if (Map.Entry.class.isAssignableFrom(type) && type.getClassLoader() == null) {
      return value ->
          new Object[] {((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue()};
    }
    return supertypes(type)
        .flatMap(
            kind ->
                AS_MAP.containsKey(kind.getName())
                    ? Stream.of(kind.getMethods())
                        .filter(method -> method.getName().equals(AS_MAP.get(kind.getName())))
                    : Stream.empty())
        .findFirst()
        .<UnaryOperator<Object>>map(method -> value -> invoke(method, value))
        .orElse(null);
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    Stream<Class<?>> direct =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), direct.flatMap(Shape::supertypes));
  }

  static Object invoke(Method method, Object value) {
    try {
      return method.invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static ToLongFunction<Object> plainOf(Class<?> type) {
    if (CharSequence.class.isAssignableFrom(type) || Path.class.isAssignableFrom(type)) {
      return value -> text(value.toString());
    } else if (Number.class.isAssignableFrom(type)) {
      return value -> number((Number) value);
    } else if (type == Boolean.class) {
      return value -> (Boolean) value ? 1 : 0;
    } else if (Enum.class.isAssignableFrom(type)) {
      return value -> text(((Enum<?>) value).name());
    } else if (type == byte[].class) {
      return value -> bytes((byte[]) value);
    } else if (ByteString.class.isAssignableFrom(type)) {
      return value -> bytes(((ByteString) value).toArrayUnsafe());
    } else if (type == UUID.class) {
      return value ->
          31 * ((UUID) value).getMostSignificantBits() + ((UUID) value).getLeastSignificantBits();
    } else if (List.of(Instant.class, ZonedDateTime.class, OffsetDateTime.class).contains(type)) {
      return value -> instant(Instant.from((TemporalAccessor) value)); // Jackson drops the zone
    } else if (Date.class.isAssignableFrom(type)) {
      return Shape::date;
    } else if (org.apache.pekko.actor.ActorRef.class.isAssignableFrom(type)) {
      return value -> path(((org.apache.pekko.actor.ActorRef) value).path());
    } else if (org.apache.pekko.actor.typed.ActorRef.class.isAssignableFrom(type)) {
      return value -> path(((org.apache.pekko.actor.typed.ActorRef<?>) value).path());
    } else if (PRINTED.matcher(type.getName()).matches()) {
      return value -> text(value.toString());
    }
    return protobufOf(type);
  }

  /** Its fields change as a message is printed or hashed. */
  private static ToLongFunction<Object> protobufOf(Class<?> type) {
    for (Method method : type.getMethods()) {
      String owner = method.getDeclaringClass().getName();
      if (method.getName().equals("toByteArray")
          && (owner.endsWith("MessageLite") || owner.matches(".*protobuf.*\\.ByteString"))) {
        return value -> bytes((byte[]) invoke(method, value));
      }
    }
    return null;
  }

  private static long text(String text) {
    return ((long) text.length() << Integer.SIZE) + text.hashCode();
  }

  private static long bytes(byte[] bytes) {
    return ((long) bytes.length << Integer.SIZE) + Arrays.hashCode(bytes) - 1;
  }

  private static long instant(Instant instant) {
    return instant.getEpochSecond() * 1_000_000_000 + instant.getNano();
  }

  @SuppressWarnings("JavaUtilDate") // the application's choice
  private static long date(Object value) {
    return instant(Instant.ofEpochMilli(((Date) value).getTime()));
  }

  /** Only other nodes see an actor's address. */
  private static long path(ActorPath path) {
    return text(path.toStringWithoutAddress());
  }

  private static long number(Number number) {
    if (number instanceof Long || number instanceof Integer) {
      return number.longValue();
    } else if (number instanceof BigDecimal || number instanceof BigInteger) {
      BigDecimal exact = new BigDecimal(number.toString()).stripTrailingZeros();
      boolean small = exact.compareTo(BigDecimal.valueOf(exact.longValue())) == 0;
      return small ? exact.longValue() : text(exact.toString());
    }
    double value = number.doubleValue();
    boolean whole = value == (double) number.longValue();
    return whole ? number.longValue() : Double.doubleToLongBits(value);
  }
}
