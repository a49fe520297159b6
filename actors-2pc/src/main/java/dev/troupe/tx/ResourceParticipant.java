package dev.troupe.tx;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Abort;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Answer;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.Commit;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.Granted;
import dev.troupe.tx.TxMessage.Inquire;
import dev.troupe.tx.TxMessage.ListUnfinished;
import dev.troupe.tx.TxMessage.Listed;
import dev.troupe.tx.TxMessage.Lock;
import dev.troupe.tx.TxMessage.No;
import dev.troupe.tx.TxMessage.Prepare;
import dev.troupe.tx.TxMessage.Refused;
import dev.troupe.tx.TxMessage.Reply;
import dev.troupe.tx.TxMessage.Request;
import dev.troupe.tx.TxMessage.Resolve;
import dev.troupe.tx.TxMessage.Ticket;
import dev.troupe.tx.TxMessage.Yes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Speaks two-phase commit for a {@link Resource}, which is its only memory over a crash. */
public final class ResourceParticipant {

  private enum Phase {
    WORKING,
    PREPARING,
    PREPARED,
    COMMITTING,
    ABORTING
  }

  private static final class Open {
    Phase phase;
    Ticket ticket;
    long deadline;
    long sinceMillis;
    boolean calling;
  }

  private record Tick() implements SiteCommand {}

  private record RecoverAgain() implements SiteCommand {}

  private record Recovered(List<TxId> prepared, Throwable failure) implements SiteCommand {}

  private record Returned(TxId id, Object value, Throwable failure) implements SiteCommand {}

  private final ActorContext<SiteCommand> context;
  private final TxSetup setup;
  private final Site self;
  private final Resource resource;
  private final Map<TxId, Open> open = new TreeMap<>();
  private final Ended ended = new Ended();
  private long quietUntil;

  private ResourceParticipant(
      ActorContext<SiteCommand> context, TxSetup setup, Site self, Resource resource) {
    this.context = context;
    this.setup = setup;
    this.self = self;
    this.resource = resource;
    this.quietUntil = setup.after(Duration.ZERO);
  }

  /** To be spawned once, in the process that has the resource. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self, Resource resource) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Tick(), setup.settings().resendInterval());
          return Behaviors.setup(
              context -> new ResourceParticipant(context, setup, self, resource).recovering());
        });
  }

  private Behavior<SiteCommand> recovering() {
    context.pipeToSelf(guarded(resource::recover), Recovered::new);
    return Behaviors.receive(SiteCommand.class)
        .onMessage(Recovered.class, this::onRecovered)
        .onAnyMessage(tick -> Behaviors.same())
        .build();
  }

  private Behavior<SiteCommand> onRecovered(Recovered recovered) {
    if (recovered.failure() != null) {
      complain("recover", recovered.failure());
      return Behaviors.receiveMessage(tick -> recovering());
    }
    adopt(recovered);
    setup.network().register(Site.actor(self.name()), TxMessage.class, context.getSelf());
    return Behaviors.receive(SiteCommand.class)
        .onAnyMessage(this::serving)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  /**
   * A prepare whose caller has died may take effect late, so the resource is asked again and again.
   */
  private void adopt(Recovered recovered) {
    if (recovered.failure() == null) {
      recovered.prepared().stream()
          .filter(id -> !open.containsKey(id))
          .forEach(id -> add(id, Phase.PREPARED).sinceMillis = id.bornMillis());
    } else {
      complain("recover", recovered.failure());
    }
    context.scheduleOnce(setup.settings().timeLimit(), context.getSelf(), new RecoverAgain());
  }

  private Behavior<SiteCommand> onStop() {
    open.keySet().stream().filter(id -> isIn(id, Phase.WORKING)).forEach(resource::abort);
    return Behaviors.same();
  }

  private Behavior<SiteCommand> serving(SiteCommand command) {
    if (command instanceof Request request) {
      setup
          .network()
          .send(request.caller().address(), new Reply(request.caller().number(), answer(request)));
    } else if (command instanceof Prepare prepare) {
      onPrepare(prepare.id(), prepare.branch().ticket());
    } else if (command instanceof Commit commit) {
      onCommit(commit.id());
    } else if (command instanceof Abort abort) {
      cancel(abort.id(), Ended.IN_ORDER);
      move(abort.id(), Phase.PREPARED, Phase.ABORTING);
    } else if (command instanceof Cancel cancel) {
      cancel(cancel.id(), Ended.IN_ORDER);
    } else if (command instanceof Returned returned) {
      onReturned(returned);
    } else if (command instanceof RecoverAgain) {
      context.pipeToSelf(guarded(resource::recover), Recovered::new);
    } else if (command instanceof Recovered recovered) {
      adopt(recovered);
    } else if (command instanceof Tick) {
      open.forEach(this::onTick);
    }
    return Behaviors.same();
  }

  private Answer answer(Request request) {
    if (request instanceof Lock lock && lock.keys().isEmpty()) {
      return enlist(lock.id());
    } else if (request instanceof ListUnfinished) {
      return new Listed(
          open.keySet().stream()
              .filter(id -> isIn(id, Phase.PREPARED))
              .map(
                  id ->
                      new Unfinished(
                          id, false, open.get(id).sinceMillis, List.of(setup.coordinator().name())))
              .toList());
    } else if (request instanceof Resolve resolve && resolve.how() != Resolution.FORGET) {
      Phase wanted = resolve.how() == Resolution.COMMIT ? Phase.COMMITTING : Phase.ABORTING;
      move(resolve.id(), Phase.PREPARED, wanted);
      return isIn(resolve.id(), wanted)
          ? new Done()
          : new Refused(Reason.REFUSED, resolve.id() + " is not in doubt at " + self.name());
    }
    return new Refused(Reason.REFUSED, self.name() + " is a resource, which can only be enlisted");
  }

  private Answer enlist(TxId id) {
    if (!open.containsKey(id)) {
      Optional<Refused> objection = ended.objection(id, self, open.size(), setup.settings());
      if (objection.isPresent()) {
        return objection.get();
      }
      try {
        resource.begin(id);
      } catch (RuntimeException e) {
        return new Refused(Reason.REFUSED, self.name() + " could not begin: " + e);
      }
      add(id, Phase.WORKING);
    }
    return new Granted(open.get(id).ticket, Map.of());
  }

  private Open add(TxId id, Phase phase) {
    Open added = new Open();
    added.phase = phase;
    added.ticket = new Ticket(setup.random().nextLong(), 0);
    added.deadline = setup.after(setup.settings().timeLimit());
    open.put(id, added);
    return added;
  }

  private void onPrepare(TxId id, Ticket ticket) {
    if (isIn(id, Phase.WORKING) && open.get(id).ticket.equals(ticket)) {
      move(id, Phase.WORKING, Phase.PREPARING);
    } else if (isIn(id, Phase.PREPARED) && open.get(id).ticket.equals(ticket)) {
      tell(new Yes(id, self.name(), false));
    } else if (!isIn(id, Phase.PREPARING)) {
      tell(new No(id, self.name(), ended.why(id, self)));
    }
  }

  private void onCommit(TxId id) {
    move(id, Phase.PREPARED, Phase.COMMITTING);
    if (!isIn(id, Phase.COMMITTING)) {
      tell(new Ack(id, self.name()));
    }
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
    } else if (returned.failure() != null) {
      complain("end " + id, returned.failure());
    } else {
      open.remove(id);
      ended.add(id, Ended.IN_ORDER);
      if (own.phase == Phase.COMMITTING) {
        tell(new Ack(id, self.name()));
      }
    }
  }

  private void onVote(Returned vote, Open own) {
    if (Objects.equals(vote.value(), true)) {
      own.phase = Phase.PREPARED;
      own.sinceMillis = setup.clock().wallMillis();
    } else {
      String cause = vote.failure() == null ? "" : ": " + TxException.unwrap(vote.failure());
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

  private void onTick(TxId id, Open own) {
    if (own.phase == Phase.PREPARED) {
      tell(new Inquire(id, self));
    } else if (own.phase != Phase.WORKING && !own.calling) {
      move(id, own.phase, own.phase);
    } else if (own.phase == Phase.WORKING && setup.isOver(own.deadline)) {
      cancel(id, Ended.overTime(self));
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
