package dev.troupe.replicated.sim;

import dev.troupe.journal.JournalException;
import dev.troupe.journal.SequenceConflictException;
import dev.troupe.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.state.RecoveryCompleted;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.SignalHandler;

/** Rival incarnations of an actor with a durable state. Each write makes the state longer. */
final class StateLoad {
  private static final String ID = "state";

  private final GroupWorld world;
  private final List<Incarnation> incarnations = new ArrayList<>();
  private String history = "";
  private int writes;

  StateLoad(GroupWorld world) {
    this.world = world;
  }

  /** Starts another incarnation, or lets one write. */
  void step() {
    RandomGenerator random = world.sim.random();
    incarnations.removeIf(one -> one.ended || !one.alive.getAsBoolean());
    if (incarnations.isEmpty() || (incarnations.size() < 3 && random.nextInt(3) == 0)) {
      SimNode node = world.sim.anyNode();
      world.on(
          node,
          context -> context.spawnAnonymous(Behaviors.<Void>setup(parent -> watch(parent, node))));
      return;
    }
    for (Incarnation writer : List.copyOf(incarnations)) {
      for (int left = random.nextInt(3); left > 0; left--) {
        String more = "<" + ++writes + ">";
        world.count("calls");
        world.on(writer.node, context -> writer.actor.tell(more));
      }
    }
  }

  private Behavior<Void> watch(ActorContext<Void> parent, SimNode node) {
    Incarnation next = new Incarnation(node);
    next.actor = parent.spawn(next, ID);
    parent.watch(next.actor);
    incarnations.add(next);
    return Behaviors.receive(Void.class).onSignal(ChildFailed.class, next::onFailed).build();
  }

  private void seen(String state) {
    world.require(
        history.startsWith(state) || state.startsWith(history),
        "no write replaces a state that its writer has not seen",
        state + " beside " + history);
    history = state.length() > history.length() ? state : history;
  }

  private void recovered(String state, String before) {
    seen(state);
    world.require(
        state.startsWith(before), "a state has all that was acknowledged", state + " of " + before);
  }

  void finish() {
    String before = history;
    recovered(ReplicatedState.stored(world, ID), before);
  }

  private final class Incarnation extends ReplicatedState {
    private final SimNode node;
    private final BooleanSupplier alive;
    private final String atStart = history;
    private ActorRef<String> actor;
    private boolean ended;

    Incarnation(SimNode node) {
      super(ID);
      this.node = node;
      this.alive = GroupWorld.incarnationOf(node);
    }

    @Override
    public CommandHandler<String, String> commandHandler() {
      return (state, more) ->
          Effect()
              .persist(state + more)
              .thenRun(
                  (String now) -> {
                    world.count("answers");
                    seen(now);
                  });
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> recovered(state, atStart))
          .build();
    }

    private Behavior<Void> onFailed(ChildFailed failed) {
      ended = true;
      Throwable why = failed.getCause().getCause();
      world.require(
          why instanceof JournalException,
          "an actor fails only as the state store promises",
          failed.getCause() + ": " + why);
      if (why instanceof SequenceConflictException) {
        world.count("states refused");
      }
      return Behaviors.stopped();
    }
  }
}
