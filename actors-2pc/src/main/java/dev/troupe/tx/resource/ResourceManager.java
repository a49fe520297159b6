package dev.troupe.tx.resource;

import dev.troupe.net.Address;
import dev.troupe.net.Failures;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.Resource;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxMeters;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.XaDatabase;
import dev.troupe.tx.XaScan;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Dismiss;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Forget;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Identity;
import dev.troupe.tx.protocol.TxMessage.ListUnfinished;
import dev.troupe.tx.protocol.TxMessage.Listed;
import dev.troupe.tx.protocol.TxMessage.Lock;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Resolve;
import dev.troupe.tx.resource.ResourceTransaction.Forgetting;
import dev.troupe.tx.resource.ResourceTransaction.Heuristic;
import dev.troupe.tx.resource.ResourceTransaction.Open;
import dev.troupe.tx.resource.ResourceTransaction.Prepared;
import dev.troupe.tx.resource.ResourceTransaction.Unknown;
import dev.troupe.tx.resource.ResourceTransaction.Working;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.Handlers;
import dev.troupe.tx.site.InquiryBackoff;
import dev.troupe.tx.xa.XaPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Function;
import org.slf4j.Logger;

/**
 * Speaks two-phase commit for a {@link Resource}, which is its only memory over a crash.
 *
 * <p>It asks the resource what is prepared, and hands each message to the state of its transaction.
 * {@code ResourceTransaction} has the states and their transitions.
 */
public final class ResourceManager {

  private record Tick() implements SiteCommand {}

  public record RecoverAgain() implements SiteCommand {}

  private record Recovered(List<TxId> prepared, Throwable failure) implements SiteCommand {}

  private record Returned(TxId id, Object value, Throwable failure) implements SiteCommand {}

  final TxSetup setup;
  final Site self;
  final Resource resource;
  final Ownership ownership;
  final Ended ended = new Ended();
  final InquiryBackoff inquiries = new InquiryBackoff();

  private final ActorContext<SiteCommand> context;
  private final Address address;
  private final TxMeters meters;
  private final Map<TxId, Open> open = new TreeMap<>();

  /** Those for which a repeated Commit needs only its Ack. */
  private final Ended settled = new Ended();

  /** Those that have had a heuristic outcome. */
  private final Ended astray = new Ended();

  /** The clients that wait until their open transaction has committed here. */
  private final Map<TxId, ListUnfinished> awaiting = new TreeMap<>();

  /** A scan may list what has ended while it ran. */
  private final Set<TxId> endedDuringScan = new HashSet<>();

  /** Until then a caller just asks again while the identity is unknown, and keeps its attempt. */
  private final long identityDeadline;

  private boolean scanning;
  private Optional<XaDatabase> database = Optional.empty();
  private long quietUntil;

  private ResourceManager(
      ActorContext<SiteCommand> context, TxSetup setup, Site self, Resource resource) {
    this.context = context;
    this.setup = setup;
    this.self = self;
    this.resource = resource;
    this.address =
        setup.network().register(Site.actor(self.name()), TxMessage.class, context.getSelf());
    this.meters = TxMeters.of(context.getSystem());
    this.ownership = new Ownership(setup);
    this.identityDeadline = setup.after(setup.settings().timeLimit().dividedBy(2));
    this.quietUntil = setup.after(Duration.ZERO);
  }

  public static Behavior<SiteCommand> create(TxSetup setup, Site self, Resource resource) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), setup.settings().resendInterval());
          return Behaviors.setup(
              context -> new ResourceManager(context, setup, self, resource).start());
        });
  }

  private Behavior<SiteCommand> start() {
    context.setLoggerName("dev.troupe.tx.ResourceParticipant");
    scan();
    return recovering(Optional.empty());
  }

  /** Takes no work before the resource has shown what is prepared, and tells callers why not. */
  private Behavior<SiteCommand> recovering(Optional<Refused> why) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Recovered recovered) {
            return onFirstScan(recovered);
          } else if (command instanceof Request request) {
            why.ifPresent(refusal -> reply(request, refusal));
          } else if (command instanceof Tick) {
            scan();
          }
          return Behaviors.same();
        });
  }

  private Behavior<SiteCommand> onFirstScan(Recovered recovered) {
    if (recovered.failure() != null) {
      scanning = false;
      complain("recover", recovered.failure());
      Reason reason =
          Failures.cause(recovered.failure()) instanceof TxException typed
              ? typed.reason()
              : Reason.UNAVAILABLE;
      String why = self.name() + " takes no work: " + TxException.describe(recovered.failure());
      return recovering(Optional.of(new Refused(reason, why)));
    }
    onScan(recovered);
    return serving();
  }

  private Behavior<SiteCommand> serving() {
    Handlers handlers =
        new Handlers(this::refuse)
            .on(Lock.class, this::onLock)
            .on(Cancel.class, cancel -> move(stateOf(cancel.id()).onCancel(Ended.IN_ORDER)))
            .on(Prepare.class, ask -> move(stateOf(ask.id()).onPrepare(ask)))
            .on(Commit.class, this::onCommit)
            .on(Abort.class, abort -> move(stateOf(abort.id()).onAbort()))
            .on(Forget.class, forget -> move(stateOf(forget.id()).onForget()))
            .on(Reply.class, reply -> onIdentity(reply.answer()))
            .on(ListUnfinished.class, this::onListUnfinished)
            .on(Resolve.class, this::onResolve)
            .on(Dismiss.class, this::onDismiss);
    return Behaviors.receive(SiteCommand.class)
        .onMessage(
            TxMessage.class,
            staying(
                message -> {
                  inquiries.onMessage(message);
                  handlers.handle(message);
                }))
        .onMessage(Returned.class, staying(this::onReturned))
        .onMessage(Tick.class, staying(tick -> onTick()))
        .onMessage(RecoverAgain.class, staying(again -> scan()))
        .onMessage(Recovered.class, staying(this::onScan))
        .onSignal(PostStop.class, staying(stop -> onStop()))
        .build();
  }

  private static <M> Function<M, Behavior<SiteCommand>> staying(Consumer<M> handler) {
    return message -> {
      handler.accept(message);
      return Behaviors.same();
    };
  }

  // ---- what earlier incarnations have prepared, and whose it is

  private void scan() {
    if (!scanning) {
      scanning = true;
      context.pipeToSelf(guarded(resource::recover), Recovered::new);
    }
  }

  /**
   * A prepare whose caller has died may take effect late, so the resource is asked again and again.
   */
  private void onScan(Recovered recovered) {
    if (recovered.failure() != null) {
      complain("recover", recovered.failure());
    } else if (recovered.prepared() instanceof XaScan scan) {
      database = Optional.of(scan.database);
      scan.database.pool.start(XaPool.Settings.of(context.getSystem().settings().config()));
      List<TxId> overdue =
          new ArrayList<>(
              ownership.onScan(scan.branches.stream().filter(xid -> isNew(xid.id())).toList()));
      adoptOwn();
      overdue.removeIf(open::containsKey);
      if (!overdue.isEmpty()) {
        context
            .getLog()
            .warn(
                "{} leaves {} prepared, as they may be another coordinator's; see `troupe tx in-doubt`",
                self.name(),
                overdue);
      }
    } else {
      recovered.prepared().stream()
          .filter(this::isNew)
          .forEach(id -> move(new Prepared(this, id, null)));
    }
    scanning = false;
    endedDuringScan.clear();
    askForIdentity();
    context.scheduleOnce(setup.settings().timeLimit(), context.getSelf(), new RecoverAgain());
  }

  private boolean isNew(TxId id) {
    return !open.containsKey(id) && !endedDuringScan.contains(id);
  }

  /** A branch begun without it could not be told from those of other coordinators. */
  private boolean lacksIdentity() {
    return database.isPresent() && ownership.coordinator().isEmpty();
  }

  private void askForIdentity() {
    tell(new GetTimestamp(new Caller(address, 0), true, null, null));
  }

  private void onIdentity(Answer answer) {
    if (answer instanceof Identity told) {
      ownership.onIdentity(told);
      database.ifPresent(xa -> xa.markWith(told.number()));
      adoptOwn();
    }
  }

  private void adoptOwn() {
    ownership.own().forEach(xid -> adopt(xid.id()));
  }

  private void adopt(TxId id) {
    ownership.take(id).ifPresent(xid -> move(new Prepared(this, id, xid)));
  }

  // ---- transactions

  private ResourceTransaction stateOf(TxId id) {
    Open state = open.get(id);
    return state != null ? state : new Unknown(this, id);
  }

  /** Puts a transaction into its next state. */
  private void move(ResourceTransaction next) {
    if (next instanceof Open state) {
      open.put(state.id, state);
    } else {
      open.remove(next.id);
    }
    if (next instanceof Heuristic) {
      astray.add(next.id, new Refused(Reason.REFUSED, "its branch has a heuristic outcome"));
    }
    Optional.ofNullable(awaiting.remove(next.id)).ifPresent(this::onAwait);
  }

  /**
   * Without the identity, a branch that an earlier incarnation has prepared is not yet among the
   * open.
   */
  private void onAwait(ListUnfinished ask) {
    TxId id = ask.awaited();
    if (astray.has(id)) {
      reply(ask, astray.why(id, self));
    } else if (open.containsKey(id)) {
      awaiting.put(id, ask);
    } else if (!lacksIdentity()) {
      reply(ask, new Done());
    }
  }

  private <S extends Open> Stream<S> all(Class<S> type) {
    return open.values().stream().filter(type::isInstance).map(type::cast);
  }

  private void onLock(Lock lock) {
    if (lacksIdentity()) {
      if (setup.isOver(identityDeadline)) {
        String why = self.name() + " has not heard from " + setup.coordinator().name() + " yet";
        reply(lock, new Refused(Reason.UNAVAILABLE, why));
      }
    } else if (lock.keys().isEmpty()) {
      reply(lock, enlist(lock.id(), lock.caller().address()));
    } else {
      refuse(lock);
    }
  }

  private Answer enlist(TxId id, Address client) {
    if (!open.containsKey(id)) {
      Optional<Refused> objection = ended.objection(id, self, open.size(), setup.settings());
      if (objection.isPresent()) {
        return objection.get();
      }
      try {
        resource.begin(id);
      } catch (RuntimeException e) {
        return new Refused(
            Reason.REFUSED, self.name() + " could not begin: " + TxException.describe(e));
      }
      move(new Working(this, id, client));
    }
    return new Granted(open.get(id).ticket, Map.of(), null);
  }

  /** A Commit proves whose the branch is, whatever its mark, and whether or not it was listed. */
  private void onCommit(Commit commit) {
    adopt(commit.id());
    move(stateOf(commit.id()).onCommit(commit));
  }

  private void onReturned(Returned returned) {
    move(stateOf(returned.id()).onReturned(returned.value(), returned.failure()));
  }

  private void onTick() {
    inquiries.onTick();
    if (ownership.coordinator().isEmpty()) {
      askForIdentity();
    }
    List.copyOf(open.values()).forEach(state -> move(state.onTick()));
    meters.setHeuristics(self, heuristics().size());
  }

  private void onStop() {
    database.ifPresent(xa -> xa.pool.stop());
    all(Working.class).map(state -> state.id).forEach(resource::abort);
    meters.setHeuristics(self, 0);
  }

  // ---- operators

  private void onListUnfinished(ListUnfinished ask) {
    if (ask.awaited() != null) {
      onAwait(ask);
      return;
    }
    List<Unfinished> unfinished = new ArrayList<>(ownership.unfinished());
    all(Prepared.class).forEach(state -> unfinished.add(state.describe()));
    reply(ask, new Listed(unfinished, heuristics()));
  }

  private List<HeuristicOutcome> heuristics() {
    return all(Heuristic.class).map(state -> state.outcome).toList();
  }

  private void onResolve(Resolve ask) {
    if (ask.how() == Resolution.FORGET) {
      refuse(ask);
      return;
    }
    adopt(ask.id());
    move(stateOf(ask.id()).onResolve(ask.how()));
    reply(
        ask,
        stateOf(ask.id()).follows(ask.how())
            ? new Done()
            : new Refused(Reason.REFUSED, ask.id() + " is not in doubt at " + self.name()));
  }

  private void onDismiss(Dismiss ask) {
    move(stateOf(ask.id()).onForget());
    reply(ask, stateOf(ask.id()) instanceof Forgetting ? new Done() : ask.unknownAt(self));
  }

  private void refuse(Request request) {
    String why = self.name() + " is a resource, which can only be enlisted";
    reply(request, new Refused(Reason.REFUSED, why));
  }

  // ---- for the states

  /** Empty if the resource is no {@link XaDatabase}. */
  Optional<XaDatabase> database() {
    return database;
  }

  /** Calls the resource. The result goes to the transaction's state. */
  void call(TxId id, Supplier<CompletionStage<?>> call) {
    context.pipeToSelf(
        guarded(() -> call.get().<Object>thenApply(value -> value)),
        (value, failure) -> new Returned(id, value, failure));
  }

  /** Notes that a transaction has ended at the resource. */
  Unknown forget(TxId id, boolean needsOnlyAck) {
    ended.add(id, Ended.IN_ORDER);
    if (needsOnlyAck) {
      settled.add(id, Ended.IN_ORDER);
    }
    if (scanning) {
      endedDuringScan.add(id);
    }
    return new Unknown(this, id);
  }

  boolean isSettled(TxId id) {
    return settled.has(id);
  }

  Logger log() {
    return context.getLog();
  }

  void tell(TxMessage message) {
    setup.coordinator().send(setup.network(), message);
  }

  private void reply(Request request, Answer answer) {
    setup.network().send(request.caller().address(), new Reply(request.caller().number(), answer));
  }

  void complain(String what, Throwable failure) {
    if (setup.isOver(quietUntil)) {
      quietUntil = setup.after(setup.settings().timeLimit());
      context.getLog().warn("{} could not {}, and is asked again", self.name(), what, failure);
    }
  }

  private static <T> CompletionStage<T> guarded(Supplier<CompletionStage<T>> call) {
    return CompletableFuture.completedFuture(call).thenCompose(Supplier::get);
  }
}
