package dev.troupe.mapreduce.pipeline.review;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.objectweb.asm.Type;

/** A hash that changes with a value's content, also within collections and the user's objects. */
final class ContentHash {

  private static final int DEEPEST = 16;

  private final UserClasses classes;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private ContentHash(UserClasses classes) {
    this.classes = classes;
  }

  static long of(Object value, UserClasses classes) {
    return new ContentHash(classes).hashOrZero(value);
  }

  /** Whether the value is, or has within it, an object of this class of the user's. */
  static boolean holds(Object value, Class<?> type, UserClasses classes) {
    ContentHash content = new ContentHash(classes);
    content.hashOrZero(value);
    return content.seen.stream().anyMatch(type::isInstance);
  }

  private long hashOrZero(Object value) {
    try {
      return hash(value, 0);
    } catch (IllegalAccessException | RuntimeException | LinkageError unreadable) {
      return 0;
    }
  }

  private long hash(Object value, int depth) throws IllegalAccessException {
    if (value instanceof Number
        || value instanceof CharSequence
        || value instanceof AtomicBoolean) {
      return value.toString().hashCode();
    }
    Collection<?> parts = value == null ? null : parts(value);
    if (parts == null) {
      return Arrays.deepHashCode(new Object[] {value});
    }
    long hash = 1;
    if (depth < DEEPEST && seen.add(value)) {
      for (Object part : parts) {
        hash = hash * 1_000_003 + hash(part, depth + 1) + 1;
      }
    }
    return hash;
  }

  /** Null for a value that only its own hash code tells about. */
  private Collection<?> parts(Object value) throws IllegalAccessException {
    if (value instanceof Collection<?> elements) {
      return elements;
    } else if (value instanceof Map<?, ?> map) {
      return List.of(map.keySet(), map.values());
    } else if (value instanceof Object[] array) {
      return Arrays.asList(array);
    } else if (value instanceof AtomicReference<?> reference) {
      return Collections.singleton(reference.get());
    } else if (value instanceof ThreadLocal<?> local) {
      return Collections.singleton(local.get());
    } else if (!classes.has(Type.getInternalName(value.getClass())) || value.getClass().isArray()) {
      return null;
    }
    List<Object> values = new ArrayList<>(List.of(System.identityHashCode(value)));
    for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          values.add(field.get(value));
        }
      }
    }
    return Collections.unmodifiableList(values);
  }
}
