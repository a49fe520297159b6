package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The steps that only call the user's function. */
public final class RowSteps {
  private RowSteps() {}

  /** Keeps some rows. */
  public record Filtering(UserFunction test) implements Step {
    @Override
    public Consumer<Object> before(Consumer<Object> next, Task task) {
      Predicate<Object> code = test.as();
      return row -> {
        try {
          if (code.test(row)) {
            next.accept(row);
          }
        } catch (RuntimeException e) {
          throw Site.blame(test.site(), e);
        }
      };
    }

    @Override
    public String describe() {
      return "filter at " + test.site();
    }
  }

  /** Makes one row of each. */
  public record Mapping(UserFunction function) implements Step {
    @Override
    public Consumer<Object> before(Consumer<Object> next, Task task) {
      Function<Object, Object> code = function.as();
      return row -> {
        try {
          next.accept(function.nonNull(code.apply(row)));
        } catch (RuntimeException e) {
          throw Site.blame(function.site(), e);
        }
      };
    }

    @Override
    public String describe() {
      return "map at " + function.site();
    }
  }

  /** Makes any number of rows of each. */
  public record FlatMapping(UserFunction function) implements Step {
    @Override
    public Consumer<Object> before(Consumer<Object> next, Task task) {
      Function<Object, Object> code = function.as();
      return row -> {
        try {
          for (Object made : (Iterable<?>) function.nonNull(code.apply(row))) {
            next.accept(function.nonNull(made));
            task.alive();
          }
        } catch (RuntimeException e) {
          throw Site.blame(function.site(), e);
        }
      };
    }

    @Override
    public String describe() {
      return "flatMap at " + function.site();
    }
  }
}
