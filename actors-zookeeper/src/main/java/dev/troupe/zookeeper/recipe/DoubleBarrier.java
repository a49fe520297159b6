package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;

/**
 * One participant of a computation that all begin together and end together (§2.4, "Double
 * Barrier"). Each participant has an ephemeral, and the one that completes the number tells the
 * others through the znode {@code ready}.
 *
 * <p>Here {@code ready} holds the sequence number of the last participant that was let in. So the
 * barrier serves round after round: a quick participant that enters again does not hold up a slow
 * one that is still leaving. Further rounds may have moved {@code ready} on before a participant
 * reads it, so each finds the bounds of its round in its own znode.
 *
 * <pre>
 * outside -> registering -> counting -> admitted -> inside -> leaving -> outside
 * </pre>
 *
 * <p>Extra participants form the next round, which begins as soon as it is full. ACLs must let
 * participants write each other's znodes.
 */
public final class DoubleBarrier extends Recipe {
  /** All participants of a round are let in by one request. */
  public static final int MAX_SIZE = 1_000;

  /** What the participant's actor takes. */
  public sealed interface Command {}

  /** Waits until enough participants have entered. After a failure this one is outside. */
  public record Enter(Duration limit, ActorRef<Reply> replyTo) implements Command {
    public Enter {
      checkLimit(limit);
    }
  }

  /** Waits until all of the round have left or died. After a failure this one is outside, too. */
  public record Leave(Duration limit, ActorRef<Reply> replyTo) implements Command {
    public Leave {
      checkLimit(limit);
    }
  }

  /** What it answers. */
  public sealed interface Reply permits Entered, Left, Failure {}

  /** All have entered. */
  public record Entered() implements Reply {}

  /** All have left. */
  public record Left() implements Reply {}

  private record Overdue() {}

  /** The number of the last participant that was let in, and all that are registered. */
  private record Count(int admitted, int version, List<Sequential> registered) {}

  /** The numbers of the first and the last of those that were let in together. */
  private record Round(int first, int last) {
    private static final Pattern FORM = Pattern.compile("(-?[0-9]{1,10}) (-?[0-9]{1,10})");

    static Optional<Round> parse(byte[] data) {
      Matcher bounds = FORM.matcher(text(data));
      return bounds.matches()
          ? Optional.of(new Round(number(bounds.group(1)), number(bounds.group(2))))
          : Optional.empty();
    }

    byte[] data() {
      return bytes(first + " " + last);
    }

    boolean has(Sequential one) {
      return one.isAfter(first - 1) && !one.isAfter(last);
    }
  }

  private final int size;
  private final String ready;
  private OwnZnode znode;
  private Sequential own;

  /** Who waits for an answer; null while the participant rests outside or inside. */
  private ActorRef<Reply> asker;

  private boolean inside;
  private Round round;

  private DoubleBarrier(Setup setup, int size) {
    super(setup);
    this.size = size;
    ready = Znodes.child(path, "ready");
  }

  /**
   * One participant, which begins outside.
   *
   * @param size how many make a round; alike for all participants
   */
  public static Behavior<Command> create(ZooKeeperClient client, String path, int size) {
    require(size > 0 && size <= MAX_SIZE, "a barrier's size must be 1 to " + MAX_SIZE);
    return behavior(client, path, setup -> new DoubleBarrier(setup, size).resting().build());
  }

  private Behavior<Object> registering() {
    session = client.session();
    return asking(
        asked -> asked.ensure(ready, CreateMode.PERSISTENT),
        ensured -> {
          String prefix = Sequential.prefix("participant", client.uniqueId());
          znode = new OwnZnode(session, path, prefix, new byte[0]);
          return awaiting(znode.made(), made -> counting(made.name()));
        });
  }

  private Behavior<Object> counting(Sequential registered) {
    own = registered;
    Watch watch = newWatch();
    return asking(
        asked -> asked.getData(ready, watch).thenCombine(asked.getChildren(path), this::count),
        count -> counted(count, watch));
  }

  private Count count(Znodes.Content mark, List<String> names) {
    String digits = text(mark.data());
    int admitted = digits.matches("-?[0-9]{1,10}") ? number(digits) : -1;
    return new Count(admitted, mark.stat().getVersion(), Sequential.inOrder(names));
  }

  private static int number(String digits) {
    return (int) Long.parseLong(digits);
  }

  private Behavior<Object> counted(Count count, Watch watch) {
    if (!count.registered().contains(own)) {
      return refused("the own znode was deleted");
    }
    if (!own.isAfter(count.admitted())) {
      return admitted();
    }
    List<Sequential> next =
        count.registered().stream()
            .filter(one -> one.isAfter(count.admitted()))
            .limit(size)
            .toList();
    return next.size() < size
        ? awaiting(watch.fired(), event -> counting(own))
        : asking(asked -> admit(asked, next, count.version()), tried -> counting(own));
  }

  /** Does nothing if another participant was quicker, or if one has given up meanwhile. */
  private CompletionStage<Void> admit(Znodes znodes, List<Sequential> next, int version) {
    Round bounds = new Round(next.get(0).number(), next.get(size - 1).number());
    List<Op> all = new ArrayList<>();
    next.forEach(one -> all.add(Op.setData(pathOf(one), bounds.data(), Znodes.ANY_VERSION)));
    all.add(Op.setData(ready, bytes(Integer.toString(bounds.last())), version));
    CompletionStage<Void> tried = znodes.multi(all).thenAccept(results -> {});
    return Znodes.recover(Znodes.recover(tried, Code.BADVERSION, null), Code.NONODE, null);
  }

  private Behavior<Object> admitted() {
    String ownPath = pathOf(own);
    return asking(
        asked -> asked.getData(ownPath),
        content ->
            Round.parse(content.data())
                .map(this::entered)
                .orElseGet(() -> refused("the own znode names no round")));
  }

  private Behavior<Object> entered(Round admitted) {
    inside = true;
    round = admitted;
    return answer(new Entered());
  }

  private Behavior<Object> leaving() {
    String ownPath = pathOf(own);
    return asking(asked -> Steps.delete(asked, ownPath), deleted -> lookingBack());
  }

  private Behavior<Object> lookingBack() {
    return asking(
        asked -> asked.getChildren(path),
        names ->
            Sequential.inOrder(names).stream()
                .filter(round::has)
                .reduce((earlier, later) -> later)
                .map(last -> watchingEndOf(pathOf(last), this::lookingBack))
                .orElseGet(() -> outside(new Left())));
  }

  private String pathOf(Sequential participant) {
    return Znodes.child(path, participant.name());
  }

  private Behavior<Object> refused(String why) {
    return outside(new Failure(Failure.Reason.REFUSED, path + ": " + why));
  }

  private Behavior<Object> outside(Reply reply) {
    withdraw();
    return answer(reply);
  }

  private Behavior<Object> answer(Reply reply) {
    timers.cancelAll();
    asker.tell(reply);
    asker = null;
    return resting().build();
  }

  private void withdraw() {
    inside = false;
    if (znode != null) {
      znode.discard();
      znode = null;
    }
  }

  @Override
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return state
        .onMessage(Enter.class, it -> begin(!inside, it.limit(), it.replyTo()))
        .onMessage(Leave.class, it -> begin(inside, it.limit(), it.replyTo()))
        .onMessage(
            Overdue.class,
            overdue ->
                outside(new Failure(Failure.Reason.TIMED_OUT, path + ": the others are late")));
  }

  private Behavior<Object> begin(boolean inTurn, Duration limit, ActorRef<Reply> replyTo) {
    if (!inTurn || asker != null) {
      replyTo.tell(new Failure(Failure.Reason.REFUSED, path + ": Enter and Leave must take turns"));
      return Behaviors.same();
    }
    asker = replyTo;
    timers.startSingleTimer(new Overdue(), limit);
    return inside ? leaving() : registering();
  }

  /** Without its znode the participant has seemed dead, so the others may have gone on. */
  @Override
  Behavior<Object> failed(ZooKeeperFailure cause) {
    boolean unseen = znode == null && cause instanceof ZooKeeperFailure.Expired;
    return unseen ? registering() : outside(Failure.of(cause));
  }

  @Override
  void stopped() {
    withdraw();
    if (asker != null) {
      asker.tell(new Failure(Failure.Reason.STOPPED, path + ": the recipe's actor has stopped"));
    }
  }
}
