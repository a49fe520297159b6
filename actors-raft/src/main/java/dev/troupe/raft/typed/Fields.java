package dev.troupe.raft.typed;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a class that belong to its value, which leaves out caches.
 *
 * @param whole false if the class keeps more, as the JDK's do behind their module's bounds
 */
record Fields(List<Shape.Part> parts, boolean whole) {
  static final Fields NONE = new Fields(List.of(), true);

  private static final Set<String> IGNORING = Set.of("JsonIgnore", "JsonBackReference");
  private static final Set<String> NAMING = Set.of("JsonAlias", "JsonProperty");

  static Fields of(Class<?> type) {
    Fields inherited = type.getSuperclass() == null ? NONE : of(type.getSuperclass());
    List<Shape.Part> parts = new ArrayList<>(inherited.parts());
    boolean whole = inherited.whole();
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic() || isIgnored(field)) {
        continue;
      }
      if (type.getClassLoader() == null || !field.trySetAccessible()) {
        whole = false;
      } else if (Modifier.isTransient(field.getModifiers())) {
        whole &= Stream.of(type.getDeclaredMethods()).noneMatch(Fields::writesOwnForm);
      } else {
        String name = type.getSimpleName() + "." + field.getName();
        parts.add(new Shape.Part(name, field.getGenericType(), owner -> read(field, owner)));
      }
    }
    return new Fields(List.copyOf(parts), whole);
  }

  /** The other names under which Jackson reads a constant. */
  static List<String> aliasesOf(Enum<?> constant) {
    List<String> aliases = new ArrayList<>();
    try {
      for (Annotation mark :
          constant.getDeclaringClass().getField(constant.name()).getAnnotations()) {
        if (NAMING.contains(mark.annotationType().getSimpleName())) {
          Object names = Shape.invoke(mark.annotationType().getMethod("value"), mark);
          aliases.addAll(names instanceof String[] all ? List.of(all) : List.of(names.toString()));
        }
      }
    } catch (NoSuchFieldException | NoSuchMethodException notOfJackson) {
      return List.of();
    }
    return aliases;
  }

  /** Such a class marks even its contents as transient. */
  private static boolean writesOwnForm(Method method) {
    return method.getName().equals("writeObject") || method.getName().equals("writeReplace");
  }

  /** Jackson takes a getter's annotation for the field's. */
  private static boolean isIgnored(Field field) {
    return isMarked(field)
        || Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .filter(method -> method.getParameterCount() == 0)
            .filter(method -> isGetter(method.getName(), field.getName()))
            .anyMatch(Fields::isMarked);
  }

  private static boolean isGetter(String method, String field) {
    return method.equalsIgnoreCase("get" + field) || method.equalsIgnoreCase("is" + field);
  }

  private static boolean isMarked(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(it -> IGNORING.contains(it.annotationType().getSimpleName()));
  }

  private static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
