package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.time.Duration;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * A number in a znode, at first 0. An addition reads it, and writes the sum if the version is still
 * the same (§2.2). A {@link Receipt} keeps an addition from counting twice.
 *
 * <p>The znode holds decimal text. Rivals must retry, so share one counter in a process.
 */
public final class Counter extends OneAtATime<Counter.Command> {
  /** What the counter's actor takes. */
  public sealed interface Command extends OneAtATime.Request {}

  /** Adds, and answers with the sum. */
  public record Add(long delta, Duration limit, ActorRef<Reply> replyTo) implements Command {
    public Add {
      checkLimit(limit);
    }
  }

  /** Answers with a value that has all additions which were answered before. */
  public record Get(Duration limit, ActorRef<Reply> replyTo) implements Command {
    public Get {
      checkLimit(limit);
    }
  }

  /** What it answers. */
  public sealed interface Reply permits Value, Failure {}

  /** The counter's number. */
  public record Value(long value) implements Reply {}

  private Counter(Setup setup) {
    super(setup, Command.class);
  }

  public static Behavior<Command> create(ZooKeeperClient client, String path) {
    return behavior(client, path, setup -> new Counter(setup).idle());
  }

  @Override
  Behavior<Object> begin(Command command) {
    return command instanceof Add add ? beforeAdding(add) : getting((Get) command);
  }

  private Behavior<Object> getting(Get get) {
    return reading(
        asked -> asked.sync().thenCompose(synced -> Znodes.optional(asked.getData(path))),
        found ->
            parsed(
                found.map(Znodes.Content::data).orElse(null),
                value -> answer(get.replyTo(), new Value(value))));
  }

  private Behavior<Object> beforeAdding(Add add) {
    return reading(
        asked -> Steps.needing(asked, path, CreateMode.PERSISTENT, () -> asked.getData(path)),
        old -> parsed(old.data(), value -> adding(add, value, old.stat().getVersion())));
  }

  private Behavior<Object> adding(Add add, long value, int version) {
    long sum;
    try {
      sum = Math.addExact(value, add.delta());
    } catch (ArithmeticException e) {
      return fail(new Failure(Failure.Reason.REFUSED, path + ": the sum exceeds 64 bits"));
    }
    Op write = Op.setData(path, bytes(Long.toString(sum)), version);
    return writingOnce(write, add.replyTo(), new Value(sum));
  }

  /** The number is decimal text, so that people can read and set it. */
  private Behavior<Object> parsed(byte[] data, LongFunction<Behavior<Object>> next) {
    String digits = text(data).strip();
    long value;
    try {
      value = digits.isEmpty() ? 0 : Long.parseLong(digits);
    } catch (NumberFormatException e) {
      return fail(new Failure(Failure.Reason.REFUSED, path + ": the data are no decimal number"));
    }
    return next.apply(value);
  }
}
