package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.aggregate.Aggregation;
import dev.troupe.mapreduce.pipeline.aggregate.Running;
import dev.troupe.mapreduce.pipeline.join.BucketJoin;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.plan.Chance;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the calls that draw by chance or read the clock. */
final class Draws {

  static final Pattern SEEDING = Pattern.compile("java/util/\\w*Random\\.<init>\\(J.*");

  static final Pattern RANDOM = Pattern.compile("java/[\\w/]+(Random\\w*\\.|\\.random).*");

  static final Pattern UNREPEATABLE =
      Pattern.compile(
          "java/(lang/(Strict)?Math\\.random|lang/System\\.(nanoTime|currentTimeMillis)"
              + "|util/UUID\\.randomUUID|util/(\\w*Random|Date)\\.<init>\\(\\)"
              + "|util/concurrent/ThreadLocalRandom\\.|security/SecureRandom\\."
              + "|util/Collections\\.shuffle\\(Ljava/util/List;\\)"
              + "|time/(Instant|\\w*Time)\\.now|time/Clock\\.(instant|millis)).*");

  private static final Pattern DAY =
      Pattern.compile("java/time/\\w+\\.now.*|java/util/Calendar\\.getInstance.*");

  private Draws() {}

  static Chance of(TaskCode tasks) {
    ReachableCode code = tasks.code();
    boolean hasUnseeded =
        tasks.generators().stream()
                .anyMatch(one -> one instanceof SecureRandom || one instanceof ThreadLocalRandom)
            || code.staticFields().stream()
                .anyMatch(field -> RandomGenerator.class.isAssignableFrom(field.getType()))
            || (code.calls(RANDOM) && tasks.generators().isEmpty() && !code.calls(SEEDING));
    if (hasUnseeded || code.calls(UNREPEATABLE)) {
      return Chance.UNREPEATABLE;
    }
    return !tasks.generators().isEmpty() || code.calls(DAY) ? Chance.REPEATABLE : Chance.NONE;
  }

  /** Reduce tasks may read different attempts of a map task, which must agree on each row's key. */
  static void checkKeys(Stage stage, Function<Object, Chance> chance) {
    if (stage.feeds().stream().allMatch(feed -> feed.flow() == null)) {
      return;
    }
    for (UserFunction key : keysOf(stage.shuffle()).filter(Objects::nonNull).toList()) {
      if (chance.apply(key) == Chance.UNREPEATABLE) {
        throw key.site()
            .mistake(
                "the key comes from chance or the clock, so a repeated task would lose or double rows; draw from a Random that define makes, or put the value into the rows with map");
      }
    }
  }

  private static Stream<UserFunction> keysOf(Shuffle shuffle) {
    if (shuffle instanceof BucketJoin join) {
      return Stream.of(join.join().left().key(), join.join().right().key());
    } else if (shuffle instanceof OrderedRows rows) {
      return rows.partitioning() == Shuffle.Partitioning.RANGE
          ? rows.order().parts().stream().map(SortKey.Part::value)
          : Stream.of(rows.key().function());
    } else if (shuffle instanceof Running running) {
      return Stream.of(running.key().function());
    }
    return shuffle instanceof Aggregation groups ? Stream.of(groups.key().function()) : Stream.of();
  }
}
