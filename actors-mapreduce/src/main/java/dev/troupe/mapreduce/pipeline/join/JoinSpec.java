package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.io.Serializable;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A join as the user has described it. */
public record JoinSpec(JoinKind kind, JoinSide left, JoinSide right, UserFunction result)
    implements Serializable {

  /** Throws the user's mistake if the keys can never be equal. */
  public static JoinSpec of(JoinKind kind, JoinSide left, JoinSide right, UserFunction result) {
    if (left.keyParts().isEmpty() || !left.keyParts().equals(right.keyParts())) {
      throw result
          .site()
          .mistake(
              "the join's keys need equal types, but have %s and %s"
                  .formatted(left.keyParts(), right.keyParts()));
    }
    right.rows().checked(result.site(), "the right table's rows");
    return new JoinSpec(kind, left, right, result);
  }

  /** Throws the user's mistake if no task could tell the join's rows by itself. */
  public JoinSpec checkedForBroadcast() {
    if (kind == JoinKind.FULL) {
      throw site()
          .mistake(
              "a fullJoin cannot broadcast, as no task sees all left rows; leave out broadcast()");
    }
    return this;
  }

  /** The user's line. */
  public Site site() {
    return result.site();
  }

  /** The user's function, for two rows of which a missing one is null. */
  BiConsumer<Object, Object> output(Consumer<Object> next) {
    BiFunction<Object, Object, Object> code = result.as();
    return (leftRow, rightRow) -> {
      try {
        next.accept(
            result.nonNull(
                code.apply(
                    kind == JoinKind.FULL ? Optional.ofNullable(leftRow) : leftRow,
                    kind == JoinKind.INNER ? rightRow : Optional.ofNullable(rightRow))));
      } catch (RuntimeException e) {
        throw Site.blame(site(), e);
      }
    };
  }
}
