package dev.troupe.mapreduce.pipeline.type;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.filter.PlainComponents;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import dev.troupe.mapreduce.task.type.TypeArguments;
import dev.troupe.mapreduce.task.type.UnknownTypeException;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The type of a row, a key or a value, in a form that can be serialized. A generic type lacks its
 * arguments if Java has erased them; that is a mistake only where its values become bytes.
 */
public record RowType(Class<?> raw, List<RowType> arguments) implements Serializable {

  /** Boxes a primitive type, and makes {@code Object} of a variable. */
  public static RowType of(Type type) {
    if (type instanceof ParameterizedType generic) {
      return new RowType(
          (Class<?>) generic.getRawType(),
          Stream.of(generic.getActualTypeArguments()).map(RowType::of).toList());
    }
    Class<?> plain = type instanceof Class<?> known ? known : Object.class;
    return new RowType(
        plain.isPrimitive() ? MethodType.methodType(plain).wrap().returnType() : plain, List.of());
  }

  /** This type in an {@code Optional}. */
  public RowType optional() {
    return new RowType(Optional.class, List.of(this));
  }

  /** A list of this type. */
  public RowType list() {
    return new RowType(List.class, List.of(this));
  }

  /** Whether it is an {@code Optional}. */
  public boolean isOptional() {
    return raw == Optional.class;
  }

  /** The type within an {@code Optional}. */
  public RowType element() {
    return arguments.isEmpty() ? of(Object.class) : arguments.get(0);
  }

  /** The types of a record's components; none for other types. */
  public List<RowType> components() {
    return raw.isRecord()
        ? Stream.of(raw.getRecordComponents()).map(part -> within(part.getGenericType())).toList()
        : List.of();
  }

  /** A type in which this one's arguments replace its variables. */
  private RowType within(Type type) {
    if (type instanceof ParameterizedType generic) {
      return new RowType(
          (Class<?>) generic.getRawType(),
          Stream.of(generic.getActualTypeArguments()).map(this::within).toList());
    }
    int variable = List.<Type>of(raw.getTypeParameters()).indexOf(type);
    return variable >= 0 && variable < arguments.size() ? arguments.get(variable) : of(type);
  }

  /** The type as reflection has it. */
  public Type reflected() {
    return arguments.isEmpty()
        ? raw
        : TypeArguments.generic(raw, arguments.stream().map(RowType::reflected).toList());
  }

  /** A codec that keeps values as they are. */
  public Codec<Object> codec() {
    return guarded(Codecs.of(reflected()));
  }

  /** A codec whose bytes are equal and ordered as SQL compares the values. */
  public Codec<Object> keyCodec() {
    return guarded(Codecs.ofTableKey(reflected()));
  }

  private Codec<Object> guarded(Codec<Object> codec) {
    return hasPart(part -> part.isRecord() && !PlainComponents.areAllPlain(part))
        ? new RoundTrip(codec)
        : codec;
  }

  /** Returns this type if its values can become bytes, and else throws the user's mistake. */
  public RowType checked(Site site, String role) {
    if (raw.getTypeParameters().length != arguments.size() || raw == Object.class) {
      throw site.mistake(
          "Java has erased the type of %s, which is some %s; put it into a record, or use a method reference such as Sale::shop"
              .formatted(role, raw.getSimpleName()));
    }
    try {
      Codecs.of(reflected());
      return this;
    } catch (UnknownTypeException e) {
      throw site.mistake("in " + role + ", " + e.getMessage(), e);
    }
  }

  /** Whether its values can become bytes. */
  public boolean hasCodec() {
    try {
      Codecs.of(reflected());
      return true;
    } catch (UnknownTypeException e) {
      return false;
    }
  }

  /** Throws the user's mistake unless a table can have such rows. */
  public void checkTable(Site site) {
    try {
      RecordColumns.of("value", reflected());
    } catch (InvalidJobException e) {
      throw site.mistake(e.getMessage(), e);
    }
  }

  /** Whether a value can hold a {@code double} or a {@code float}. */
  public boolean rounds() {
    return hasPart(part -> part == Double.class || part == Float.class);
  }

  /** Whether a value can hold a list or a map. */
  public boolean hasCollections() {
    return hasPart(part -> part == List.class || Map.class.isAssignableFrom(part));
  }

  /** Whether a value can change after it was made. */
  public boolean isMutable() {
    return hasCollections() || hasPart(part -> part == byte[].class);
  }

  /** Whether two values are {@code equals} exactly if their bytes as keys are, and stay so. */
  public boolean equalsLikeBytes() {
    return !rounds()
        && !isMutable()
        && !hasPart(
            part ->
                part == BigDecimal.class
                    || part == Object.class
                    || (part.isRecord() && hasOwnEquals(part)));
  }

  /** The compiler's own {@code equals} of a record is final. */
  private static boolean hasOwnEquals(Class<?> record) {
    try {
      return !Modifier.isFinal(record.getMethod("equals", Object.class).getModifiers());
    } catch (NoSuchMethodException e) {
      throw new LinkageError("every class has equals", e);
    }
  }

  private boolean hasPart(Predicate<Class<?>> test) {
    return test.test(raw)
        || Stream.concat(arguments.stream(), components().stream())
            .anyMatch(part -> part.hasPart(test));
  }

  @Override
  public String toString() {
    return arguments.isEmpty()
        ? raw.getSimpleName()
        : arguments.stream()
            .map(RowType::toString)
            .collect(Collectors.joining(", ", raw.getSimpleName() + "<", ">"));
  }
}
