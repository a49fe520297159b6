package dev.troupe.mapreduce.pipeline.type;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.objenesis.ObjenesisStd;

/**
 * Serializes functions, which may use their pipeline's fields although that is not {@code
 * Serializable}. The fields follow all else, because one may hold a lambda that uses the pipeline
 * again, and Java cannot read such a cycle.
 */
public final class FunctionStream extends ObjectOutputStream {

  /** Is read as a pipeline whose fields are not set yet. */
  private record Blank(Class<?> type) implements Serializable {
    private Object readResolve() {
      return new ObjenesisStd(false).newInstance(type);
    }
  }

  /** Sets a field of the pipeline when it is read. */
  private record FieldValue(Object pipeline, Class<?> owner, String name, Object value)
      implements Serializable {
    private Object readResolve() throws InvalidObjectException {
      try {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        field.set(pipeline, value);
        return this;
      } catch (ReflectiveOperationException e) {
        throw new InvalidObjectException("the field " + name + " cannot be set: " + e);
      }
    }
  }

  private final Consumer<Object> observer;
  private final Deque<Object> pipelines = new ArrayDeque<>();

  private FunctionStream(OutputStream out, Consumer<Object> observer) throws IOException {
    super(out);
    this.observer = observer;
    enableReplaceObject(true);
  }

  /** Throws what writing the object would, but does not look at a pipeline's fields. */
  static void check(Object object) throws IOException {
    try (FunctionStream out = new FunctionStream(OutputStream.nullOutputStream(), seen -> {})) {
      out.writeObject(object);
    }
  }

  /**
   * Writes the object, and then one more for each field of a pipeline in it.
   *
   * @param observer sees each object before its parts, and a {@link Field} before its value
   * @return the fields that are left out, since their values cannot be serialized
   */
  public static List<Field> write(Object root, OutputStream to, Consumer<Object> observer)
      throws IOException {
    List<Field> leftOut = new ArrayList<>();
    try (FunctionStream out = new FunctionStream(to, observer)) {
      out.writeObject(root);
      while (!out.pipelines.isEmpty()) {
        out.writeFieldsOf(out.pipelines.remove(), leftOut);
      }
    }
    return leftOut;
  }

  /**
   * Reads the bytes of {@link #write}, and passes each function in them through the wrapper.
   *
   * @param seeds gives a random generator its new seed, for the number that it would draw next
   */
  public static Object read(
      byte[] bytes,
      ClassLoader loader,
      UnaryOperator<UserFunction> wrapper,
      LongUnaryOperator seeds)
      throws IOException, ClassNotFoundException {
    ByteArrayInputStream rest = new ByteArrayInputStream(bytes);
    try (ObjectInputStream in =
        new ObjectInputStream(rest) {
          {
            enableResolveObject(true);
          }

          @Override
          protected Object resolveObject(Object object) {
            return object instanceof UserFunction function
                ? wrapper.apply(function)
                : Generators.reseeded(object, seeds);
          }

          @Override
          protected Class<?> resolveClass(ObjectStreamClass type)
              throws IOException, ClassNotFoundException {
            try {
              return Class.forName(type.getName(), false, loader);
            } catch (ClassNotFoundException notTheJobs) {
              return super.resolveClass(type);
            }
          }
        }) {
      Object root = in.readObject();
      while (rest.available() > 0) {
        in.readObject(); // sets a field of the pipeline
      }
      return root;
    }
  }

  private void writeFieldsOf(Object pipeline, List<Field> leftOut) throws IOException {
    for (Class<?> type = pipeline.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) {
          continue;
        }
        Object value;
        try {
          field.trySetAccessible();
          value = field.get(pipeline);
          check(value);
        } catch (IOException | IllegalAccessException e) {
          leftOut.add(field);
          continue;
        }
        observer.accept(field);
        writeObject(new FieldValue(pipeline, type, field.getName(), value));
      }
    }
  }

  @Override
  protected Object replaceObject(Object object) {
    observer.accept(object instanceof MethodReference reference ? reference.target() : object);
    if (!(object instanceof CopiedByFields)
        || object instanceof Serializable
        || object instanceof Record // reflection cannot set the fields of these two
        || object.getClass().isHidden()) {
      return Generators.written(object);
    }
    pipelines.add(object);
    return new Blank(object.getClass());
  }
}
