package dev.troupe.zookeeper.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.zookeeper.common.PathUtils;

/**
 * What all recipes' actors share. Each state is a method that returns a behaviour, and most states
 * wait for one step. The answer to an earlier state's step is dropped.
 */
abstract class Recipe {
  /** How many requests one actor keeps waiting. */
  static final int MAX_WAITING = 1_000;

  /** A longer request makes ZooKeeper itself drop the connection, again at each attempt. */
  static final int MAX_DATA_BYTES = 1_000_000;

  /** Pekko's timers reach some 240 days. */
  private static final Duration LONGEST = Duration.ofDays(100);

  record Setup(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      ZooKeeperClient client,
      String path) {}

  private record Answer(Object step, Supplier<Behavior<Object>> next)
      implements DeadLetterSuppression {}

  private record OwnerStopped() {}

  final ActorContext<Object> context;
  final TimerScheduler<Object> timers;
  final ZooKeeperClient client;
  final String path;

  /** The session that the present work belongs to. */
  ZooKeeperSession session;

  private Watch watch = new Watch();

  /** Stands for the present state. A number would come again after a supervisor's restart. */
  private Object step;

  Recipe(Setup setup) {
    context = setup.context();
    timers = setup.timers();
    client = setup.client();
    path = setup.path();
    session = client.session();
  }

  static <C> Behavior<C> behavior(
      ZooKeeperClient client, String path, Function<Setup, Behavior<Object>> start) {
    PathUtils.validatePath(path);
    require(!path.equals("/"), "a recipe needs a znode of its own, not the root");
    return Behaviors.<Object>setup(
            context ->
                Behaviors.withTimers(
                    timers -> start.apply(new Setup(context, timers, client, path))))
        .narrow();
  }

  /** Adds the messages that every state of the recipe takes. */
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return state;
  }

  /** The state after a step has failed. */
  abstract Behavior<Object> failed(ZooKeeperFailure cause);

  /** Gives up what the actor has in the tree, and tells who still waits. */
  void stopped() {}

  /** Stops this actor when that one stops. */
  final void serve(ActorRef<?> owner) {
    context.watchWith(owner, new OwnerStopped());
  }

  /** Ends the actor, as the one that it {@linkplain #serve serves} has stopped. */
  Behavior<Object> ownerStopped() {
    return Behaviors.stopped();
  }

  /** A state that waits for messages alone. */
  final BehaviorBuilder<Object> resting() {
    Object own = new Object();
    step = own;
    return always(
        Behaviors.receive(Object.class)
            .onMessage(
                Answer.class,
                answer -> answer.step().equals(own) ? answer.next().get() : Behaviors.same())
            .onMessage(OwnerStopped.class, gone -> ownerStopped())
            .onSignal(PostStop.class, signal -> end())
            .onSignal(PreRestart.class, signal -> end()));
  }

  /** A state that waits for a stage, and goes on with its value. */
  final <T> Behavior<Object> awaiting(
      CompletionStage<T> stage, Function<T, Behavior<Object>> next) {
    BehaviorBuilder<Object> state = resting();
    Object own = step;
    context.pipeToSelf(
        stage,
        (value, thrown) ->
            new Answer(own, () -> thrown == null ? next.apply(value) : fail(thrown)));
    return state.build();
  }

  /** The same for a step that is repeated after a lost answer. It runs outside the actor. */
  final <T> Behavior<Object> asking(
      Function<ZooKeeperSession, CompletionStage<T>> step, Function<T, Behavior<Object>> next) {
    ZooKeeperSession asked = session;
    return awaiting(asked.insist(() -> step.apply(asked)), next);
  }

  /** Goes on when the znode is gone, or its watch has fired for another reason. */
  final Behavior<Object> watchingEndOf(String znode, Supplier<Behavior<Object>> next) {
    Watch own = newWatch();
    // Unlike exists, getData leaves no watch on a znode that is gone for good.
    return asking(
        asked -> Znodes.optional(asked.getData(znode, own)),
        found -> found.isEmpty() ? next.get() : awaiting(own.fired(), event -> next.get()));
  }

  /** A new watch in place of the one before. */
  final Watch newWatch() {
    watch.cancel();
    watch = new Watch();
    return watch;
  }

  private Behavior<Object> fail(Throwable thrown) {
    if (ZooKeeperFailure.unwrap(thrown) instanceof ZooKeeperFailure cause) {
      return failed(cause);
    }
    throw new IllegalStateException("a step at " + path + " has failed", thrown);
  }

  private Behavior<Object> end() {
    watch.cancel();
    stopped();
    return Behaviors.same();
  }

  static void checkLimit(Duration limit) {
    require(
        limit.compareTo(LONGEST) <= 0 && limit.toMillis() > 0,
        "a time limit must be from 1 ms to 100 days, not " + limit);
  }

  static byte[] checkData(byte[] data) {
    require(data.length <= MAX_DATA_BYTES, "a znode takes " + MAX_DATA_BYTES + " bytes at most");
    return data;
  }

  static byte[] bytes(String text) {
    return checkData(text.getBytes(UTF_8));
  }

  static String text(byte[] data) {
    return data == null ? "" : new String(data, UTF_8);
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
