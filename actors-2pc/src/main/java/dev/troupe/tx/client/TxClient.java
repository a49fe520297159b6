package dev.troupe.tx.client;

import dev.troupe.net.Address;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.Sizes;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Dismiss;
import dev.troupe.tx.protocol.TxMessage.Forget;
import dev.troupe.tx.protocol.TxMessage.Lock;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.ReadAt;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Report;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Resolve;
import dev.troupe.tx.site.RoundTripTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Sends each request of a process again and again, until it has an answer or its time is over. */
public final class TxClient extends AbstractBehavior<TxClient.Command> {
  sealed interface Command {}

  record Ask(
      Site site, Function<Caller, Request> request, long deadline, CompletableFuture<Answer> answer)
      implements Command {}

  /** To be brought to the coordinator. */
  record Lost(HeuristicOutcome outcome) implements Command {}

  private record Heard(TxMessage message) implements Command {}

  private enum Timer implements Command {
    DUE,
    REPORT
  }

  /** A request that was sent so often since a time, and when to send it again. */
  private record Open(Ask ask, int sent, long since, long due) {}

  /** Further ones are only in the log. */
  private static final int MAX_REPORTS = 1024;

  private final TimerScheduler<Command> timers;
  private final TxSetup setup;
  private final Address self;
  private final Map<Long, Open> open = new LinkedHashMap<>();
  private final Site reporter;
  private final Queue<HeuristicOutcome> reports = new ArrayDeque<>();
  private final RoundTripTime roundTrip;
  private long last;

  /** When the one timer for all requests fires, if it runs. */
  private OptionalLong timer = OptionalLong.empty();

  private TxClient(
      ActorContext<Command> context, TimerScheduler<Command> timers, TxSetup setup, String name) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.roundTrip = new RoundTripTime(setup.settings().longestPause());
    ActorRef<TxMessage> ear = context.messageAdapter(TxMessage.class, Heard::new);
    this.self = setup.network().register(Site.actor(name), TxMessage.class, ear);
    this.reporter = Site.at(name, self);
  }

  public static Behavior<Command> create(TxSetup setup, String name) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new TxClient(context, timers, setup, name)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, this::onAsk)
        .onMessage(Heard.class, this::onHeard)
        .onMessage(Lost.class, this::onLost)
        .onMessageEquals(Timer.DUE, this::onDue)
        .onMessageEquals(Timer.REPORT, this::report)
        .build();
  }

  private Behavior<Command> onAsk(Ask ask) {
    send(++last, ask, 0, setup.now());
    return this;
  }

  private Behavior<Command> onDue() {
    timer = OptionalLong.empty();
    for (long number : List.copyOf(open.keySet())) {
      Open request = open.get(number);
      if (setup.isOver(request.due())) {
        send(number, request.ask(), request.sent(), request.since());
      } else {
        wakeAt(request.due());
      }
    }
    return this;
  }

  private void send(long number, Ask ask, int sent, long since) {
    Request request = ask.request().apply(new Caller(self, number));
    Optional<String> shutOut = setup.hints().whyShutOut();
    if (shutOut.isPresent()) {
      open.remove(number);
      Reason reason = commits(request) ? Reason.UNKNOWN_OUTCOME : Reason.REFUSED;
      ask.answer().complete(new Refused(reason, shutOut.get()));
    } else if (setup.isOver(ask.deadline())) {
      open.remove(number);
      ask.answer().complete(silence(ask.site(), request));
    } else {
      ask.site().send(setup.network(), request);
      long pause =
          setup.settings().resendInterval().toNanos()
              * Math.min(sent + 1, TxSettings.MAX_INTERVALS);
      Open waiting =
          new Open(
              ask, sent + 1, since, setup.now() + Math.max(pause, roundTrip.timeout().toNanos()));
      open.put(number, waiting);
      wakeAt(waiting.due());
    }
  }

  private void wakeAt(long due) {
    if (timer.isEmpty() || due - timer.getAsLong() < 0) {
      timer = OptionalLong.of(due);
      timers.startSingleTimer(Timer.DUE, Duration.ofNanos(due - setup.now()).plusMillis(1));
    }
  }

  private static boolean commits(Request request) {
    return request instanceof Decide
        || Sizes.ofWritesIn(request) > 0
        || request instanceof Resolve
        || request instanceof Dismiss;
  }

  private static Refused silence(Site site, Request request) {
    String or =
        request instanceof Read
                || request instanceof ReadAt
                || request instanceof Lock
                || request instanceof Change
            ? ", or a lock there was not freed"
            : "";
    return new Refused(
        commits(request) ? Reason.UNKNOWN_OUTCOME : Reason.UNAVAILABLE,
        site.id() + " has not answered within troupe.tx.time-limit" + or);
  }

  private Behavior<Command> onHeard(Heard heard) {
    if (heard.message() instanceof Reply reply) {
      Open request = open.remove(reply.number());
      if (request != null) {
        roundTrip.add(setup.now() - request.since());
        request.ask().answer().complete(reply.answer());
      }
    } else if (heard.message() instanceof Forget recorded
        && reports.removeIf(outcome -> outcome.id().equals(recorded.id()))) {
      return report();
    }
    return this;
  }

  private Behavior<Command> onLost(Lost lost) {
    if (reports.size() < MAX_REPORTS) {
      reports.add(lost.outcome());
    }
    return reports.size() == 1 ? report() : this;
  }

  /** Repeats the oldest until the coordinator has it on record. */
  private Behavior<Command> report() {
    if (!reports.isEmpty()) {
      setup.coordinator().send(setup.network(), new Report(reports.peek(), reporter));
      timers.startSingleTimer(Timer.REPORT, setup.settings().longestPause());
    }
    return this;
  }
}
