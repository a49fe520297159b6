package dev.troupe.mapreduce.client;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.protocol.MapReduceMessage;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Refused;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToClient;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.PendingCalls;
import dev.troupe.net.PendingCalls.Pending;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor behind a {@code MapReduceClient}: asks the registry until there is an answer. */
public final class RequestRepeater extends AbstractBehavior<RequestRepeater.Command> {

  /** What it is told. */
  public sealed interface Command {}

  /** Makes the request of an id. */
  @FunctionalInterface
  public interface Question {
    MapReduceMessage of(Address replyTo, long id);
  }

  /** The request is repeated until its answer is {@code awaited}. */
  public record Ask(
      Question question, Predicate<ToClient> awaited, CompletableFuture<ToClient> answer)
      implements Command {}

  /** A request to one node, in place of the registry, with a time limit of its own. */
  public record AskNode(Address node, Duration timeout, Ask ask) implements Command {}

  private record Answer(ToClient message) implements Command {}

  private enum Again implements Command {
    INSTANCE
  }

  private static final class Open {
    final long id;
    final MapReduceMessage request;

    /** Null for the registry. */
    final Address node;

    final Duration timeout;
    final Predicate<ToClient> awaited;
    final CompletableFuture<ToClient> answer;

    /** Why it was not granted so far; null if there was no answer. */
    String refusal;

    /** When the first refusal came. */
    long refusedNanos;

    Open(long id, MapReduceMessage request, Address node, Duration timeout, Ask ask) {
      this.id = id;
      this.request = request;
      this.node = node;
      this.timeout = timeout;
      this.awaited = ask.awaited();
      this.answer = ask.answer();
    }

    void fail(boolean again, String text) {
      answer.completeExceptionally(new JobRefusedException(again, text));
    }
  }

  private final MapReduceSettings.Client settings;
  private final NodeClock clock;
  private final Network network;
  private final Supplier<List<Address>> registry;
  private final String name;
  private final Address self;
  private final PendingCalls<Open> open = new PendingCalls<>();
  private long lastId;

  private RequestRepeater(
      ActorContext<Command> context,
      MapReduceSettings.Client settings,
      NodeClock clock,
      Network network,
      Supplier<List<Address>> registry,
      String name) {
    super(context);
    this.settings = settings;
    this.clock = clock;
    this.network = network;
    this.registry = registry;
    this.name = name;
    // A late answer to an earlier client of this name must fit no request of this one.
    this.lastId = clock.wallMillis() << 20;
    this.self =
        network.register(name, ToClient.class, context.messageAdapter(ToClient.class, Answer::new));
  }

  /**
   * Makes the actor.
   *
   * @param registry where jobs are registered now; null as long as nobody knows
   * @param name under which it is registered at the network
   */
  public static Behavior<Command> create(
      MapReduceSettings.Client settings,
      NodeClock clock,
      Network network,
      Supplier<Address> registry,
      String name) {
    return askingAll(
        settings, clock, network, () -> Stream.ofNullable(registry.get()).toList(), name);
  }

  /** The same for a registry that moves: each request goes to all places where it may be. */
  public static Behavior<Command> askingAll(
      MapReduceSettings.Client settings,
      NodeClock clock,
      Network network,
      Supplier<List<Address>> registry,
      String name) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Again.INSTANCE, settings.repeatAfter());
          return Behaviors.setup(
              context -> new RequestRepeater(context, settings, clock, network, registry, name));
        });
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, ask -> onAsk(ask, null, settings.timeout()))
        .onMessage(AskNode.class, one -> onAsk(one.ask(), one.node(), one.timeout()))
        .onMessage(Answer.class, answer -> onAnswer(answer.message()))
        .onMessageEquals(Again.INSTANCE, this::onAgain)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  private Behavior<Command> onAsk(Ask ask, Address node, Duration timeout) {
    long id = ++lastId;
    Open asked = new Open(id, ask.question().of(self, id), node, timeout, ask);
    open.add(id, asked, deadline(asked));
    send(asked);
    return this;
  }

  private long deadline(Open asked) {
    return clock.monotonicNanos() + asked.timeout.toNanos();
  }

  private List<Address> places(Open asked) {
    return asked.node == null ? registry.get() : List.of(asked.node);
  }

  private void send(Open asked) {
    places(asked).forEach(to -> network.send(to, asked.request));
  }

  private Behavior<Command> onAnswer(ToClient answer) {
    Pending<Open> asked = open.get(answer.id());
    if (asked == null) {
      return this;
    }
    if (!(answer instanceof Refused refused)) {
      onGranted(asked, answer);
    } else if (refused.text().equals(JobRefusedException.PLANNING)) {
      asked.extend(deadline(asked.call()));
    } else {
      onRefused(asked, refused);
    }
    return this;
  }

  /** Refusals have their own clock, or a job whose planning always fails would wait for ever. */
  private void onRefused(Pending<Open> pending, Refused refused) {
    Open asked = pending.call();
    long now = clock.monotonicNanos();
    if (asked.refusal == null) {
      asked.refusedNanos = now;
      pending.heard();
    }
    asked.refusal = refused.text();
    if (!refused.again() || now - asked.refusedNanos >= asked.timeout.toNanos()) {
      open.remove(refused.id());
      asked.fail(refused.again(), refused.text());
    }
  }

  private void onGranted(Pending<Open> pending, ToClient answer) {
    Open asked = pending.call();
    if (asked.awaited.test(answer)) {
      open.remove(answer.id());
      asked.answer.complete(answer);
    } else {
      asked.refusal = null;
      pending.extend(deadline(asked));
    }
  }

  private Behavior<Command> onAgain() {
    open.tick(
        clock.monotonicNanos(),
        asked -> asked.fail(true, asked.refusal == null ? silence(asked) : asked.refusal),
        this::repeat);
    return this;
  }

  private void repeat(Pending<Open> pending) {
    Open asked = pending.call();
    if (asked.answer.isCancelled()) {
      open.remove(asked.id);
    } else if (pending.isDue(places(asked))) {
      send(asked);
    }
  }

  private Behavior<Command> onStop() {
    network.unregister(name);
    open.calls().forEach(asked -> asked.fail(true, "the client was closed"));
    return this;
  }

  private static String silence(Open asked) {
    String who = asked.node == null ? "the node that coordinates jobs" : asked.node.node();
    return who + " has not answered for " + asked.timeout.toSeconds() + " s";
  }
}
