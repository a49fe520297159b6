package dev.troupe.mapreduce.task.type;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A record: its components one after the other, which also order it. */
final class RecordCodec implements Codec<Object> {

  private final Class<?> type;
  private final Constructor<?> constructor;
  private final List<Method> accessors = new ArrayList<>();
  private final List<Codec<Object>> codecs;

  RecordCodec(Class<?> type, List<Codec<Object>> codecs) {
    this.type = type;
    this.codecs = codecs;
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("a record has a constructor of all components: " + type, e);
    }
    constructor.setAccessible(true);
    for (RecordComponent component : components) {
      component.getAccessor().setAccessible(true);
      accessors.add(component.getAccessor());
    }
  }

  private Object component(Object value, int i) {
    try {
      return accessors.get(i).invoke(value);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(accessors.get(i) + " of a record fails", e);
    }
  }

  /** Which field a codec has found null. Of records within records the innermost names it. */
  private RuntimeException named(NullPointerException found, Object value, int i) {
    String problem =
        component(value, i) == null
            ? "is null; make it an Optional if it may be missing"
            : "has a null element";
    return new IllegalArgumentException(
        "the field %s of %s %s".formatted(accessors.get(i).getName(), type.getName(), problem),
        found);
  }

  @Override
  public void write(Object value, ByteSink out) {
    for (int i = 0; i < codecs.size(); i++) {
      try {
        codecs.get(i).writePart(component(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public Object read(ByteSource in) {
    Object[] values = new Object[codecs.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = codecs.get(i).readPart(in);
    }
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the constructor of " + type + " fails", e);
    }
  }

  /** The components, separated by spaces. */
  @Override
  public void writeText(Object value, ByteSink out) {
    for (int i = 0; i < codecs.size(); i++) {
      if (i > 0) {
        out.put(' ');
      }
      try {
        codecs.get(i).writeText(component(value, i), out);
      } catch (NullPointerException e) {
        throw named(e, value, i);
      }
    }
  }

  @Override
  public List<Codec<Object>> components() {
    return codecs;
  }

  @Override
  public String name() {
    return type.getName();
  }
}
