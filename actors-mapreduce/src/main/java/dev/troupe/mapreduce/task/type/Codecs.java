package dev.troupe.mapreduce.task.type;

import dev.troupe.mapreduce.api.Nothing;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the codec of a type. A codec serves one thread. */
public final class Codecs {

  private static final String KNOWN =
      "String, Long, Integer, Double, Float, BigDecimal, Boolean, byte[], enums, Duration, Instant,"
          + " LocalDate, LocalTime, LocalDateTime, and lists, Optionals, maps and records of them";

  private final Deque<Class<?>> within = new ArrayDeque<>();

  private enum Use {
    VALUE,
    KEY,
    TABLE_KEY
  }

  private final Use use;

  private Codecs(Use use) {
    this.use = use;
  }

  /**
   * The codec of values of this type.
   *
   * @throws UnknownTypeException for types that have none
   */
  @SuppressWarnings("unchecked") // The codec of a type writes and reads that type.
  public static <T> Codec<T> of(Type type) {
    return (Codec<T>) new Codecs(Use.VALUE).find(type, Map.of());
  }

  /** The same for keys, in which decimals of equal value have equal bytes. */
  public static Codec<Object> ofKey(Type type) {
    return new Codecs(Use.KEY).find(type, Map.of());
  }

  /** Also makes one key of 0.0 and -0.0, as SQL does. Jobs other than pipelines keep them apart. */
  public static Codec<Object> ofTableKey(Type type) {
    return new Codecs(Use.TABLE_KEY).find(type, Map.of());
  }

  @SuppressWarnings("unchecked") // Likewise.
  private Codec<Object> find(Type type, Map<TypeVariable<?>, Type> variables) {
    Codec<?> codec;
    if (type instanceof TypeVariable<?> variable && variables.containsKey(variable)) {
      codec = find(variables.get(variable), Map.of());
    } else if (type instanceof ParameterizedType generic) {
      codec = ofGeneric(generic, variables);
    } else if (type instanceof Class<?> plain) {
      codec = ofClass(plain, Map.of());
    } else {
      throw new UnknownTypeException(type, KNOWN);
    }
    return (Codec<Object>) codec;
  }

  private Codec<?> ofClass(Class<?> type, Map<TypeVariable<?>, Type> variables) {
    if (type == String.class) {
      return new TextCodec();
    } else if (type == Long.class || type == long.class) {
      return new ScalarCodecs.OfLong();
    } else if (type == Integer.class || type == int.class) {
      return new ScalarCodecs.OfInteger();
    } else if (type == Double.class || type == double.class) {
      return new ScalarCodecs.OfDouble(use == Use.TABLE_KEY);
    } else if (type == Boolean.class || type == boolean.class) {
      return new ScalarCodecs.OfBoolean();
    } else if (type == byte[].class) {
      return new BytesCodec();
    } else if (type == Duration.class) {
      return new ScalarCodecs.OfDuration();
    } else if (type == Float.class || type == float.class) {
      return new ScalarCodecs.OfFloat(use == Use.TABLE_KEY);
    } else if (type == BigDecimal.class) {
      return use != Use.VALUE ? new DecimalCodec.Ordered() : new DecimalCodec();
    } else if (type == LocalDate.class) {
      return new TimeCodecs.OfDate();
    } else if (type == LocalTime.class) {
      return new TimeCodecs.OfTime();
    } else if (type == LocalDateTime.class) {
      return new TimeCodecs.OfDateTime();
    } else if (type == Instant.class) {
      return new TimeCodecs.OfInstant();
    } else if (type == Path.class) {
      return new ScalarCodecs.OfPath();
    } else if (type == Nothing.class) {
      return new ScalarCodecs.OfNothing();
    } else if (type.isEnum()) {
      return new ScalarCodecs.OfEnum(type);
    } else if (type.isRecord() && !within.contains(type)) {
      return ofRecord(type, variables);
    }
    throw new UnknownTypeException(type, KNOWN);
  }

  private Codec<?> ofRecord(Class<?> type, Map<TypeVariable<?>, Type> variables) {
    within.push(type);
    List<Codec<Object>> codecs =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getGenericType)
            .map(component -> find(component, variables))
            .toList();
    within.pop();
    return new RecordCodec(type, codecs);
  }

  private static boolean isComparable(Type type, Map<TypeVariable<?>, Type> variables) {
    Type known = type instanceof TypeVariable<?> variable ? variables.get(variable) : type;
    Type raw = known instanceof ParameterizedType generic ? generic.getRawType() : known;
    return raw instanceof Class<?> plain && Comparable.class.isAssignableFrom(plain);
  }

  private Codec<?> ofGeneric(ParameterizedType type, Map<TypeVariable<?>, Type> variables) {
    Class<?> raw = (Class<?>) type.getRawType();
    Type[] arguments = type.getActualTypeArguments();
    if (raw == List.class) {
      return new PartsCodecs.OfList(find(arguments[0], variables));
    } else if (raw == Optional.class) {
      return new PartsCodecs.OfOptional(find(arguments[0], variables));
    } else if (raw == Map.class || raw == SortedMap.class) {
      return new PartsCodecs.OfMap(
          find(arguments[0], variables),
          find(arguments[1], variables),
          isComparable(arguments[0], variables));
    } else if (raw.isRecord()) {
      Map<TypeVariable<?>, Type> own = new HashMap<>(variables);
      for (int i = 0; i < arguments.length; i++) {
        own.put(raw.getTypeParameters()[i], arguments[i]);
      }
      return ofClass(raw, Collections.unmodifiableMap(own));
    }
    throw new UnknownTypeException(type, KNOWN);
  }
}
