package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.pipeline.GroupFn;
import dev.troupe.mapreduce.pipeline.composed.Functions;
import dev.troupe.mapreduce.pipeline.review.TaskState;
import dev.troupe.mapreduce.pipeline.type.FunctionStream;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterators;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Fails a function whose result depends on the rows that its task has seen before, since each
 * runner deals the rows out in another way. Once the function's captured values have changed, it
 * tries sampled rows on copies of the function: a cache or a reused buffer gives one result in all.
 * What cannot be copied, such as a static field, is <em>watched</em>: the function itself gets
 * sampled rows again.
 */
final class PurityCheck {

  private static final int FIRST_CALLS = 32;
  private static final int SMALL_BYTES = 16 << 10;

  /** Of a group, so many first rows are a sample. */
  private static final int GROUP_ROWS = 8;

  private static final int MAX_RESULTS = 1_000;

  /** A difference that comes from chance or the clock does not repeat so often. */
  private static final int REPEATS = 20;

  private final UserFunction function;
  private final boolean watched;
  private final ClassLoader loader;
  private boolean hasCopies = true;
  private byte[] initial;
  private Object[] firstArguments;
  private Object firstResult;
  private long calls;
  private long nextSample;

  private PurityCheck(UserFunction function, boolean watched, ClassLoader loader) {
    this.function = function;
    this.watched = watched;
    this.loader = loader;
  }

  /** The function with a check around it, if it has values that it could change. */
  static UserFunction around(UserFunction function, boolean watched, ClassLoader loader) {
    Object code = function.code();
    if (Stream.of(Predicate.class, Function.class, BiFunction.class, GroupFn.class)
                .filter(type -> type.isInstance(code))
                .count()
            != 1
        || code.getClass().getPackageName().equals(Functions.class.getPackageName())
        || !(watched || function.mayHoldState())) {
      return function;
    }
    return new UserFunction(
        new PurityCheck(function, watched, loader).checked(),
        function.result(),
        function.component(),
        function.site());
  }

  private Object checked() {
    if (function.code() instanceof Predicate) {
      Predicate<Object> own = function.as();
      return (Predicate<Object>) row -> isDue() ? sample(() -> own.test(row), row) : own.test(row);
    } else if (function.code() instanceof Function) {
      Function<Object, Object> own = function.as();
      return (Function<Object, Object>)
          row -> isDue() ? sample(() -> own.apply(row), row) : own.apply(row);
    } else if (function.code() instanceof GroupFn) {
      return (GroupFn<Object, Object, Object>) this::applyToGroup;
    }
    BiFunction<Object, Object, Object> own = function.as();
    return (BiFunction<Object, Object, Object>)
        (a, b) -> isDue() ? sample(() -> own.apply(a, b), a, b) : own.apply(a, b);
  }

  private void applyToGroup(Object key, Iterable<Object> rows, Consumer<Object> out) {
    GroupFn<Object, Object, Object> own = function.as();
    if (!isDue()) {
      own.apply(key, rows, out);
      return;
    }
    Iterator<Object> rest = rows.iterator();
    List<Object> first = new ArrayList<>();
    while (first.size() < GROUP_ROWS && rest.hasNext()) {
      first.add(rest.next());
    }
    Iterator<Object> all =
        Stream.concat(
                first.stream(),
                StreamSupport.stream(Spliterators.spliteratorUnknownSize(rest, 0), false))
            .iterator();
    AtomicBoolean taken = new AtomicBoolean();
    var unused =
        sample(
            () -> {
              // A second pass fails as it does without the check.
              own.apply(key, () -> taken.getAndSet(true) ? rows.iterator() : all, out);
              return first;
            },
            key,
            first);
  }

  private boolean isDue() {
    return ++calls >= nextSample;
  }

  private <T> T sample(Supplier<T> call, Object... arguments) {
    byte[] before = hasCopies ? state() : null;
    hasCopies = before != null;
    int bytes = hasCopies ? before.length : 0;
    nextSample = calls < FIRST_CALLS && bytes <= SMALL_BYTES ? 0 : 2 * calls + bytes / FIRST_CALLS;
    if (watched && differsWhenRepeated(arguments)) {
      throw TaskState.remembers(function.site(), "a static field or another value that it changes");
    }
    T result = call.get();
    initial = initial == null ? before : initial;
    byte[] after = hasCopies ? state() : null;
    if (after != null
        && !Arrays.equals(initial, after)
        && (dependsOn(before, arguments) || dependsOn(after, arguments))) {
      throw TaskState.remembers(function.site(), "a value that it changes");
    }
    return result;
  }

  /** Whether this row, or the task's first one, gets two results from the function itself. */
  private boolean differsWhenRepeated(Object[] arguments) {
    try {
      Object result = bytesOf(call(function.code(), arguments));
      if (firstArguments == null) {
        firstArguments = copies(arguments);
        firstResult = result;
      }
      return !result.equals(bytesOf(call(function.code(), arguments)))
          || !firstResult.equals(bytesOf(call(function.code(), firstArguments)));
    } catch (RuntimeException provesNothing) {
      return false;
    }
  }

  /** Whether copies in this state always give one result, and new copies never give that. */
  private boolean dependsOn(byte[] state, Object[] arguments) {
    try {
      Object result = resultOfCopy(state, arguments);
      for (int i = 0; i < REPEATS; i++) {
        if (result.equals(resultOfCopy(initial, arguments))
            || !result.equals(resultOfCopy(state, arguments))) {
          return false;
        }
      }
      return true;
    } catch (IOException | ClassNotFoundException | RuntimeException provesNothing) {
      return false;
    }
  }

  /** All copies draw the same random numbers. */
  private Object resultOfCopy(byte[] state, Object[] arguments)
      throws IOException, ClassNotFoundException {
    return call(FunctionStream.read(state, loader, same -> same, drawn -> 0), arguments);
  }

  private static Object[] copies(Object[] arguments) {
    return Stream.of(arguments).map(PurityCheck::copy).toArray();
  }

  /** A function may change its argument, as a custom aggregate does with its state. */
  private static Object copy(Object argument) {
    if (argument instanceof Optional<?> optional) {
      return optional.map(PurityCheck::copy);
    } else if (argument instanceof List<?> list) {
      return list.stream().map(PurityCheck::copy).toList();
    }
    return RowType.of(argument.getClass()).codec().read(new ByteSource(encoded(argument)));
  }

  /** A result in a form that stays as it is, though the function may use its objects again. */
  private static Object bytesOf(Object result) {
    if (result instanceof Optional<?> optional) {
      return optional.map(PurityCheck::bytesOf);
    }
    return result instanceof Collection<?> all
        ? all.stream().map(PurityCheck::bytesOf).toList()
        : ByteBuffer.wrap(encoded(result));
  }

  private static byte[] encoded(Object value) {
    ByteSink bytes = new ByteSink(UserFunction.MAX_COPIED_BYTES);
    RowType.of(value.getClass()).codec().write(value, bytes);
    return bytes.toBytes();
  }

  /** Calls the code with copies of the arguments. */
  @SuppressWarnings("unchecked") // The API's signatures check it.
  private static Object call(Object code, Object[] originals) {
    Object[] arguments = copies(originals);
    if (code instanceof Predicate) {
      return ((Predicate<Object>) code).test(arguments[0]);
    } else if (code instanceof GroupFn) {
      List<Object> results = new ArrayList<>();
      ((GroupFn<Object, Object, Object>) code)
          .apply(arguments[0], (List<Object>) arguments[1], row -> keep(row, results));
      return results;
    }
    return code instanceof Function
        ? ((Function<Object, Object>) code).apply(arguments[0])
        : ((BiFunction<Object, Object, Object>) code).apply(arguments[0], arguments[1]);
  }

  private static void keep(Object row, List<Object> results) {
    if (results.size() == MAX_RESULTS) {
      throw new IllegalStateException("the function makes too many rows to compare");
    }
    results.add(copy(row));
  }

  /** The serialized function; null if it is too large, or holds what cannot be serialized. */
  private byte[] state() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    OutputStream limited =
        new OutputStream() {
          @Override
          public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
          }

          @Override
          public void write(byte[] more, int offset, int count) throws IOException {
            if (count > UserFunction.MAX_COPIED_BYTES - bytes.size()) {
              throw new IOException("the function is too large to copy");
            }
            bytes.write(more, offset, count);
          }
        };
    try {
      FunctionStream.write(function.code(), limited, seen -> {});
      return bytes.toByteArray();
    } catch (IOException | RuntimeException | StackOverflowError hasNoCopy) {
      return null;
    }
  }
}
