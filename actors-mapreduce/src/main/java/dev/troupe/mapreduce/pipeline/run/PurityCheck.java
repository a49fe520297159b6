package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.type.FunctionStream;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Fails a function whose result depends on the rows that its task has seen before, since each
 * runner deals the rows out in another way. Once a call has changed the function's captured values,
 * it tries sampled rows on copies of the function: a cache or a reused buffer gives one result in
 * all.
 */
final class PurityCheck {

  /** Set to true by a user whose result does not depend on what each task remembers. */
  private static final String WAIVER = "job.task-state";

  private static final int FIRST_CALLS = 32;
  private static final int SMALL_BYTES = 16 << 10;

  /** Copies of a larger function might not fit the task's heap. */
  private static final int MOST_BYTES = 1 << 20;

  /** A difference that comes from chance or the clock does not repeat so often. */
  private static final int REPEATS = 20;

  private final UserFunction function;
  private final ClassLoader loader;
  private byte[] initial;
  private boolean changes;
  private boolean drawsRandomly;
  private long calls;
  private long nextSample;

  private PurityCheck(UserFunction function, ClassLoader loader) {
    this.function = function;
    this.loader = loader;
  }

  static boolean isWaived(Parameters parameters) {
    return parameters.choice(WAIVER, "false", "true").equals("true");
  }

  /** The function with a check around it, if it has values that it could change. */
  static UserFunction around(UserFunction function, ClassLoader loader) {
    Object code = function.code();
    if (Stream.of(Predicate.class, Function.class, BiFunction.class)
                .filter(type -> type.isInstance(code))
                .count()
            != 1
        || !function.mayHoldState()) {
      return function;
    }
    PurityCheck check = new PurityCheck(function, loader);
    Object checked;
    if (code instanceof Predicate) {
      Predicate<Object> own = function.as();
      checked =
          (Predicate<Object>) row -> check.isDue() ? (Boolean) check.sample(row) : own.test(row);
    } else if (code instanceof Function) {
      Function<Object, Object> own = function.as();
      checked =
          (Function<Object, Object>) row -> check.isDue() ? check.sample(row) : own.apply(row);
    } else {
      BiFunction<Object, Object, Object> own = function.as();
      checked =
          (BiFunction<Object, Object, Object>)
              (a, b) -> check.isDue() ? check.sample(a, b) : own.apply(a, b);
    }
    return new UserFunction(checked, function.result(), function.component(), function.site());
  }

  private boolean isDue() {
    return ++calls >= nextSample;
  }

  private Object sample(Object... arguments) {
    byte[] before = state();
    if (before == null || drawsRandomly) {
      nextSample = Long.MAX_VALUE;
      return call(function.code(), arguments);
    }
    initial = initial == null ? before : initial;
    nextSample =
        calls < FIRST_CALLS && before.length <= SMALL_BYTES ? 0 : 4 * calls + before.length;
    Object result = call(function.code(), arguments);
    changes = changes || !Arrays.equals(before, state());
    if (changes && dependsOnState(before, arguments)) {
      throw function
          .site()
          .mistake(
              ("the function remembers earlier rows in a value that it changes, but each task has its own copy, so the result would depend on"
                      + " the number of tasks; use an aggregate, distinct or inOrder, or allow it with -D %s=true")
                  .formatted(WAIVER));
    }
    return result;
  }

  private boolean dependsOnState(byte[] state, Object[] arguments) {
    List<Object> results = resultsOfCopies(state, arguments);
    return results.stream().distinct().count() > 1
        && IntStream.range(0, REPEATS)
            .allMatch(again -> results.equals(resultsOfCopies(state, arguments)));
  }

  /** Two results of a new copy, and one of a copy in this state; none if one of the calls fails. */
  private List<Object> resultsOfCopies(byte[] state, Object[] arguments) {
    try {
      Object fresh = FunctionStream.read(initial, loader, same -> same);
      return Stream.of(fresh, fresh, FunctionStream.read(state, loader, same -> same))
          .map(code -> call(code, Stream.of(arguments).map(PurityCheck::copy).toArray()))
          .toList();
    } catch (IOException | ClassNotFoundException | RuntimeException provesNothing) {
      return List.of();
    }
  }

  /** A function may change its argument, as a custom aggregate does with its state. */
  private static Object copy(Object argument) {
    if (argument instanceof Optional<?> optional) {
      return optional.map(PurityCheck::copy);
    }
    Codec<Object> codec = RowType.of(argument.getClass()).codec();
    ByteSink bytes = new ByteSink(MOST_BYTES);
    codec.write(argument, bytes);
    return codec.read(new ByteSource(bytes.toBytes()));
  }

  @SuppressWarnings("unchecked") // The API's signatures check it.
  private static Object call(Object code, Object[] arguments) {
    if (code instanceof Predicate) {
      return ((Predicate<Object>) code).test(arguments[0]);
    }
    return code instanceof Function
        ? ((Function<Object, Object>) code).apply(arguments[0])
        : ((BiFunction<Object, Object, Object>) code).apply(arguments[0], arguments[1]);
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
            if (count > MOST_BYTES - bytes.size()) {
              throw new IOException("the function is too large to copy");
            }
            bytes.write(more, offset, count);
          }
        };
    try {
      FunctionStream.write(
          function.code(), limited, seen -> drawsRandomly |= seen instanceof Random);
      return bytes.toByteArray();
    } catch (IOException | RuntimeException | StackOverflowError hasNoCopy) {
      return null;
    }
  }
}
