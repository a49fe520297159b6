package dev.troupe.mapreduce.task.type;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Objects;

/**
 * Makes records of one class and reads their components. It switches from reflection to method
 * handles once the class is in heavy use: making handles would slow a command's start.
 */
public final class RecordAccess {
  private static final int REFLECTIVE_CALLS = 500;
  private static final ClassValue<RecordAccess> ALL =
      new ClassValue<>() {
        @Override
        protected RecordAccess computeValue(Class<?> type) {
          return new RecordAccess(type);
        }
      };

  private record Handles(MethodHandle constructor, MethodHandle[] accessors) {}

  private final Constructor<?> constructor;
  private final Method[] accessors;

  // Threads may race for these two: at worst each makes handles of its own.
  private int calls;
  private Handles handles;

  private RecordAccess(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    accessors = new Method[components.length];
    for (int i = 0; i < types.length; i++) {
      types[i] = components[i].getType();
      accessors[i] = components[i].getAccessor();
      accessors[i].setAccessible(true);
    }
    try {
      constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("a record has a constructor of all components: " + type, e);
    }
    constructor.setAccessible(true);
  }

  public static RecordAccess of(Class<?> type) {
    return ALL.get(type);
  }

  /** Throws an {@link IllegalStateException} whose cause is what the constructor has thrown. */
  public Object make(Object[] components) {
    Handles fast = handles;
    try {
      if (fast != null) {
        return (Object) fast.constructor.invokeExact(components);
      }
      countCall();
      return constructor.newInstance(components);
    } catch (Throwable e) {
      throw failure("the constructor of " + constructor.getDeclaringClass(), e);
    }
  }

  public Object get(Object record, int component) {
    Objects.requireNonNull(record);
    Handles fast = handles;
    try {
      if (fast != null) {
        return (Object) fast.accessors[component].invokeExact(record);
      }
      countCall();
      return accessors[component].invoke(record);
    } catch (Throwable e) {
      throw failure(accessors[component] + " of a record", e);
    }
  }

  /** The number of its components. */
  public int size() {
    return accessors.length;
  }

  String name(int component) {
    return accessors[component].getName();
  }

  private void countCall() throws IllegalAccessException {
    if (++calls < REFLECTIVE_CALLS) {
      return;
    }
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    MethodHandle[] getters = new MethodHandle[accessors.length];
    for (int i = 0; i < getters.length; i++) {
      getters[i] = lookup.unreflect(accessors[i]).asType(MethodType.genericMethodType(1));
    }
    MethodHandle maker =
        lookup
            .unreflectConstructor(constructor)
            .asFixedArity()
            .asType(MethodType.genericMethodType(getters.length));
    handles = new Handles(maker.asSpreader(Object[].class, getters.length), getters);
  }

  private static IllegalStateException failure(String what, Throwable thrown) {
    Throwable cause = thrown instanceof InvocationTargetException ? thrown.getCause() : thrown;
    if (cause instanceof VirtualMachineError error) {
      throw error;
    }
    return new IllegalStateException(what + " fails", cause);
  }
}
