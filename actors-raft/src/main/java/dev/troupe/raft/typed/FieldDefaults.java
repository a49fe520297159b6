package dev.troupe.raft.typed;

import dev.troupe.kryo.Defaults;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import scala.Product;

/**
 * Finds the value that a field gets when the bytes lack it: from Kryo's {@link Defaults}, from a
 * record's constructor that replaces null or zero, or from a constructor without parameters.
 */
final class FieldDefaults {
  private static final OptionalLong EMPTY = OptionalLong.of(0);

  private static final ClassValue<AtomicReference<List<Shape.Part>>> FILLED_IN =
      new ClassValue<>() {
        @Override
        protected AtomicReference<List<Shape.Part>> computeValue(Class<?> type) {
          return new AtomicReference<>();
        }
      };

  private FieldDefaults() {}

  /** Whether the field's default is more than null, zero or empty. The first value decides. */
  static boolean exists(Object owner, Shape.Part field) {
    if (owner instanceof Product) {
      return false;
    }
    AtomicReference<List<Shape.Part>> known = FILLED_IN.get(owner.getClass());
    if (known.get() == null) {
      known.set(
          Shape.of(owner.getClass()).parts(owner).stream()
              .filter(part -> !hashOfDefault(owner, part).equals(EMPTY))
              .toList());
    }
    return known.get().contains(field);
  }

  static boolean isHeld(Object owner, Shape.Part field) {
    OptionalLong held = hash(owner, field);
    return held.isPresent() && !held.equals(EMPTY) && held.equals(hashOfDefault(owner, field));
  }

  private static OptionalLong hash(Object owner, Shape.Part field) {
    return Fingerprint.ofState().of(field.read().apply(owner), field.type());
  }

  private static OptionalLong hashOfDefault(Object owner, Shape.Part field) {
    try {
      return hash(madeWithout(owner, field), field);
    } catch (ReflectiveOperationException | RuntimeException hasNoDefault) {
      return EMPTY;
    }
  }

  private static Object madeWithout(Object owner, Shape.Part field)
      throws ReflectiveOperationException {
    Class<?> type = owner.getClass();
    for (Method method : type.getDeclaredMethods()) {
      if (method.isAnnotationPresent(Defaults.class)) {
        method.setAccessible(true);
        return method.invoke(null);
      }
    }
    RecordComponent[] components =
        type.isRecord() ? type.getRecordComponents() : new RecordComponent[0];
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    for (int at = 0; at < components.length; at++) {
      Method accessor = components[at].getAccessor();
      accessor.setAccessible(true);
      types[at] = components[at].getType();
      values[at] =
          field.name().endsWith("." + accessor.getName())
              ? Array.get(Array.newInstance(types[at], 1), 0)
              : accessor.invoke(owner);
    }
    Constructor<?> constructor = type.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    return constructor.newInstance(values);
  }
}
