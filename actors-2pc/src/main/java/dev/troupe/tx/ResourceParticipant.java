package dev.troupe.tx;

import dev.troupe.net.Address;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Abort;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Answer;
import dev.troupe.tx.TxMessage.Caller;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.Commit;
import dev.troupe.tx.TxMessage.Dismiss;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.Forget;
import dev.troupe.tx.TxMessage.GetTimestamp;
import dev.troupe.tx.TxMessage.Granted;
import dev.troupe.tx.TxMessage.Identity;
import dev.troupe.tx.TxMessage.Inquire;
import dev.troupe.tx.TxMessage.ListUnfinished;
import dev.troupe.tx.TxMessage.Listed;
import dev.troupe.tx.TxMessage.Lock;
import dev.troupe.tx.TxMessage.No;
import dev.troupe.tx.TxMessage.Prepare;
import dev.troupe.tx.TxMessage.Refused;
import dev.troupe.tx.TxMessage.Reply;
import dev.troupe.tx.TxMessage.Report;
import dev.troupe.tx.TxMessage.Request;
import dev.troupe.tx.TxMessage.Resolve;
import dev.troupe.tx.TxMessage.Ticket;
import dev.troupe.tx.TxMessage.Yes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Speaks two-phase commit for a {@link Resource}, which is its only memory over a crash.
 *
 * <pre>
 * Working -Prepare-&gt; Preparing -&gt; Prepared -Commit or Abort-&gt; Committing or Aborting -&gt; ended
 * Committing or Aborting -by an operator-&gt; Resolved -the same decision-&gt; ended
 * Committing, Aborting or Resolved -another outcome-&gt; Heuristic -Forget-&gt; Forgetting -&gt; ended
 * </pre>
 */
public final class ResourceParticipant {

  private enum Phase {
    WORKING,
    PREPARING,
    PREPARED,
    COMMITTING,
    ABORTING,
    RESOLVED,
    HEURISTIC,
    FORGETTING
  }

  private static final class Open {
    Phase phase;
    Ticket ticket;
    long since;
    long sinceMillis;
    boolean calling;

    /** Null unless it was enlisted in this life. */
    Address client;

    /** Null unless a scan of the database has found the branch. */
    BranchXid found;

    /** Null unless an operator has decided. */
    Resolution guess;

    HeuristicOutcome outcome;
  }

  private record Tick() implements SiteCommand {}

  record RecoverAgain() implements SiteCommand {}

  private record Recovered(List<TxId> prepared, Throwable failure) implements SiteCommand {}

  private record Returned(TxId id, Object value, Throwable failure) implements SiteCommand {}

  private final ActorContext<SiteCommand> context;
  private final TxSetup setup;
  private final Site self;
  private final Resource resource;
  private final Address address;
  private final TxMeters meters;
  private final Ownership ownership;
  private final Map<TxId, Open> open = new TreeMap<>();
  private final Ended ended = new Ended();

  /** Those for which a repeated Commit needs only its Ack. */
  private final Ended settled = new Ended();

  /** A scan may list what has ended while it ran. */
  private final Set<TxId> endedDuringScan = new HashSet<>();

  /** Until then a caller just asks again while the identity is unknown, and keeps its attempt. */
  private final long identityDeadline;

  private boolean scanning;
  private Optional<XaDatabase> database = Optional.empty();
  private long quietUntil;

  private ResourceParticipant(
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

  /** To be spawned once, in the process that has the resource. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self, Resource resource) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), setup.settings().resendInterval());
          return Behaviors.setup(
              context -> new ResourceParticipant(context, setup, self, resource).start());
        });
  }

  private Behavior<SiteCommand> start() {
    context.setLoggerName(ResourceParticipant.class);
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
          } else if (command instanceof Tick && !scanning) {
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
          TxException.unwrap(recovered.failure()) instanceof TxException typed
              ? typed.reason()
              : Reason.UNAVAILABLE;
      String why = self.name() + " takes no work: " + TxException.describe(recovered.failure());
      return recovering(Optional.of(new Refused(reason, why)));
    }
    onScan(recovered);
    return Behaviors.receive(SiteCommand.class)
        .onAnyMessage(this::serving)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  private void scan() {
    scanning = true;
    context.pipeToSelf(guarded(resource::recover), Recovered::new);
  }

  /**
   * A prepare whose caller has died may take effect late, so the resource is asked again and again.
   */
  private void onScan(Recovered recovered) {
    if (recovered.failure() != null) {
      complain("recover", recovered.failure());
    } else if (recovered.prepared() instanceof XaScan scan) {
      database = Optional.of(scan.database);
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
      recovered.prepared().stream().filter(this::isNew).forEach(id -> add(id, Phase.PREPARED));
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
    tell(new GetTimestamp(new Caller(address, 0), true));
  }

  private void onIdentity(Answer answer) {
    Identity known = ownership.onIdentity(answer instanceof Identity told ? told : Identity.NONE);
    database.ifPresent(xa -> xa.markWith(known.number()));
    adoptOwn();
  }

  private void adoptOwn() {
    ownership.own().forEach(xid -> adopt(xid.id()));
  }

  private void adopt(TxId id) {
    ownership.take(id).ifPresent(xid -> add(id, Phase.PREPARED).found = xid);
  }

  private Behavior<SiteCommand> onStop() {
    open.keySet().stream().filter(id -> isIn(id, Phase.WORKING)).forEach(resource::abort);
    meters.setHeuristics(self, 0);
    return Behaviors.same();
  }

  private Behavior<SiteCommand> serving(SiteCommand command) {
    if (command instanceof Lock lock && lacksIdentity()) {
      if (setup.isOver(identityDeadline)) {
        String why = self.name() + " has not heard from " + setup.coordinator().name() + " yet";
        reply(lock, new Refused(Reason.UNAVAILABLE, why));
      }
    } else if (command instanceof Request request) {
      reply(request, answer(request));
    } else if (command instanceof Prepare prepare) {
      onPrepare(prepare.id(), prepare.branch().ticket());
    } else if (command instanceof Commit commit) {
      onCommit(commit.id(), commit.receipt());
    } else if (command instanceof Abort abort) {
      onAbort(abort.id());
    } else if (command instanceof Cancel cancel) {
      cancel(cancel.id(), Ended.IN_ORDER);
    } else if (command instanceof Forget forget) {
      move(forget.id(), Phase.HEURISTIC, Phase.FORGETTING);
    } else if (command instanceof Reply reply) {
      onIdentity(reply.answer());
    } else if (command instanceof Returned returned) {
      onReturned(returned);
    } else if (command instanceof RecoverAgain && !scanning) {
      scan();
    } else if (command instanceof Recovered recovered) {
      onScan(recovered);
    } else if (command instanceof Tick) {
      onTick();
    }
    return Behaviors.same();
  }

  private Answer answer(Request request) {
    if (request instanceof Lock lock && lock.keys().isEmpty()) {
      return enlist(lock.id(), lock.caller().address());
    } else if (request instanceof ListUnfinished) {
      List<Unfinished> all = new ArrayList<>(ownership.unfinished());
      List<String> awaited = List.of(setup.coordinator().name());
      open.keySet().stream()
          .filter(id -> isIn(id, Phase.PREPARED))
          .forEach(id -> all.add(new Unfinished(id, false, open.get(id).sinceMillis, awaited)));
      return new Listed(all, heuristics());
    } else if (request instanceof Resolve resolve && resolve.how() != Resolution.FORGET) {
      return resolve(resolve.id(), resolve.how());
    } else if (request instanceof Dismiss dismiss) {
      move(dismiss.id(), Phase.HEURISTIC, Phase.FORGETTING);
      return isIn(dismiss.id(), Phase.FORGETTING) ? new Done() : dismiss.unknownAt(self);
    }
    return new Refused(Reason.REFUSED, self.name() + " is a resource, which can only be enlisted");
  }

  private List<HeuristicOutcome> heuristics() {
    return open.values().stream()
        .filter(own -> own.phase == Phase.HEURISTIC)
        .map(own -> own.outcome)
        .toList();
  }

  private Answer resolve(TxId id, Resolution how) {
    adopt(id);
    if (isIn(id, Phase.PREPARED)) {
      open.get(id).guess = how;
      end(id, how == Resolution.COMMIT, XaSession.NO_RECEIPT);
    }
    return isIn(id, how == Resolution.COMMIT ? Phase.COMMITTING : Phase.ABORTING)
            || (open.containsKey(id) && open.get(id).guess == how)
        ? new Done()
        : new Refused(Reason.REFUSED, id + " is not in doubt at " + self.name());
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
      add(id, Phase.WORKING).client = client;
    }
    return new Granted(open.get(id).ticket, Map.of());
  }

  private Open add(TxId id, Phase phase) {
    Open added = new Open();
    added.phase = phase;
    added.ticket = new Ticket(setup.random().nextLong(), 0);
    added.since = setup.now();
    added.sinceMillis = id.bornMillis();
    open.put(id, added);
    return added;
  }

  private void onPrepare(TxId id, Ticket ticket) {
    if (isIn(id, Phase.WORKING) && open.get(id).ticket.equals(ticket)) {
      move(id, Phase.WORKING, Phase.PREPARING);
    } else if (isIn(id, Phase.PREPARED) && open.get(id).ticket.equals(ticket)) {
      long receipt = database.map(xa -> xa.receipt(id)).orElse(XaSession.NO_RECEIPT);
      tell(new Yes(id, self.name(), false, receipt));
    } else if (!isIn(id, Phase.PREPARING)) {
      tell(new No(id, self.name(), ended.why(id, self)));
    }
  }

  /** A Commit proves whose the branch is, whatever its mark, and whether or not it was listed. */
  private void onCommit(TxId id, long receipt) {
    adopt(id);
    if (!open.containsKey(id) && database.isPresent() && !settled.has(id)) {
      add(id, Phase.PREPARED);
    }
    if (isIn(id, Phase.PREPARED)) {
      end(id, true, receipt);
    } else if (isIn(id, Phase.RESOLVED) && open.get(id).guess == Resolution.ABORT) {
      onHeuristic(id, true, "an operator has aborted it there");
    } else if (isIn(id, Phase.RESOLVED) || !open.containsKey(id)) {
      remove(id, true);
      tell(new Ack(id, self.name(), false));
    }
  }

  private void onAbort(TxId id) {
    cancel(id, Ended.IN_ORDER);
    if (isIn(id, Phase.PREPARED)) {
      end(id, false, XaSession.NO_RECEIPT);
    } else if (isIn(id, Phase.RESOLVED) && ownership.coordinator().isPresent()) {
      Open own = open.get(id);
      if (own.guess == Resolution.COMMIT && isSurelyOwn(own)) {
        onHeuristic(id, false, "an operator has committed it there");
      } else {
        remove(id, false);
      }
    }
  }

  private boolean isSurelyOwn(Open own) {
    return own.found == null || ownership.isOwn(own.found.mark());
  }

  /** A branch that may be another coordinator's is not missed at an abort. */
  private void end(TxId id, boolean commit, long receipt) {
    Open own = open.get(id);
    boolean seenPrepared = own.found != null && (commit || isSurelyOwn(own));
    database.ifPresent(xa -> xa.expect(id, seenPrepared, receipt));
    move(id, Phase.PREPARED, commit ? Phase.COMMITTING : Phase.ABORTING);
  }

  private void cancel(TxId id, Refused why) {
    ended.add(id, why);
    move(id, Phase.WORKING, Phase.ABORTING);
  }

  private void onReturned(Returned returned) {
    TxId id = returned.id();
    Open own = open.get(id);
    own.calling = false;
    if (own.phase == Phase.PREPARING) {
      onVote(returned, own);
    } else if (TxException.unwrap(returned.failure()) instanceof HeuristicException heuristic) {
      onHeuristic(id, own.phase == Phase.COMMITTING, heuristic.getMessage());
    } else if (returned.failure() != null) {
      complain("end " + id, returned.failure());
    } else if (own.phase == Phase.FORGETTING) {
      remove(id, own.outcome.committed());
    } else if (own.guess != null) {
      own.phase = Phase.RESOLVED;
    } else {
      remove(id, own.phase == Phase.COMMITTING);
      if (own.phase == Phase.COMMITTING) {
        tell(new Ack(id, self.name(), returned.value() == XaBranch.Ending.PRESUMED_COMMITTED));
      }
    }
  }

  private void remove(TxId id, boolean needsOnlyAck) {
    open.remove(id);
    ended.add(id, Ended.IN_ORDER);
    if (needsOnlyAck) {
      settled.add(id, Ended.IN_ORDER);
    }
    if (scanning) {
      endedDuringScan.add(id);
    }
  }

  /** No Ack leaves before the coordinator has the outcome on record. */
  private void onHeuristic(TxId id, boolean commit, String what) {
    Open own = open.get(id);
    own.phase = Phase.HEURISTIC;
    own.outcome = new HeuristicOutcome(id, self.name(), commit, setup.clock().wallMillis(), what);
    context.getLog().error("heuristic outcome: {}", own.outcome);
    onTick(id, own);
  }

  private void onVote(Returned vote, Open own) {
    if (Objects.equals(vote.value(), true)) {
      own.phase = Phase.PREPARED;
      own.sinceMillis = setup.clock().wallMillis();
    } else {
      String cause = vote.failure() == null ? "" : ": " + TxException.describe(vote.failure());
      boolean passes =
          TxException.unwrap(vote.failure()) instanceof TxException typed
              && typed.reason().passes();
      ended.add(
          vote.id(),
          new Refused(
              passes ? Reason.CONFLICT : Reason.REFUSED, self.name() + " has voted No" + cause));
      move(vote.id(), Phase.PREPARING, Phase.ABORTING);
    }
    onPrepare(vote.id(), own.ticket);
  }

  private void onTick() {
    if (ownership.coordinator().isEmpty()) {
      askForIdentity();
    }
    open.forEach(this::onTick);
    meters.setHeuristics(self, heuristics().size());
  }

  private void onTick(TxId id, Open own) {
    if (own.phase == Phase.PREPARED || own.phase == Phase.RESOLVED) {
      tell(new Inquire(id, self));
    } else if (own.phase == Phase.HEURISTIC) {
      ownership
          .coordinator()
          .filter(identity -> !identity.equals(Identity.NONE)) // which cannot read a Report
          .ifPresent(any -> tell(new Report(own.outcome, self)));
    } else if (own.phase != Phase.WORKING && !own.calling) {
      move(id, own.phase, own.phase);
    } else if (own.phase == Phase.WORKING) {
      setup.whyNotWait(self, own.client, own.since).ifPresent(why -> cancel(id, why));
    }
  }

  /** Makes the call that belongs to the next phase, if the transaction is in the one before. */
  private void move(TxId id, Phase from, Phase to) {
    if (!isIn(id, from)) {
      return;
    }
    open.get(id).phase = to;
    open.get(id).calling = true;
    Supplier<CompletionStage<?>> call =
        switch (to) {
          case PREPARING -> () -> resource.prepare(id);
          case COMMITTING -> () -> resource.commit(id);
          case FORGETTING ->
              () ->
                  database.isPresent()
                      ? database.get().forget(id)
                      : CompletableFuture.completedFuture(id);
          default -> () -> resource.abort(id);
        };
    context.pipeToSelf(
        guarded(() -> call.get().<Object>thenApply(value -> value)),
        (value, failure) -> new Returned(id, value, failure));
  }

  private boolean isIn(TxId id, Phase phase) {
    return open.containsKey(id) && open.get(id).phase == phase;
  }

  private void tell(TxMessage message) {
    setup.coordinator().send(setup.network(), message);
  }

  private void reply(Request request, Answer answer) {
    setup.network().send(request.caller().address(), new Reply(request.caller().number(), answer));
  }

  private void complain(String what, Throwable failure) {
    if (setup.isOver(quietUntil)) {
      quietUntil = setup.after(setup.settings().timeLimit());
      context.getLog().warn("{} could not {}, and is asked again", self.name(), what, failure);
    }
  }

  private static <T> CompletionStage<T> guarded(Supplier<CompletionStage<T>> call) {
    return CompletableFuture.completedFuture(call).thenCompose(Supplier::get);
  }
}
