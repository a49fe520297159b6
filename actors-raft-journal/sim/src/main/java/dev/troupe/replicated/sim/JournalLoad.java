package dev.troupe.replicated.sim;

import dev.troupe.journal.JournalException;
import dev.troupe.journal.SequenceGapException;
import dev.troupe.replicated.WriterFencedException;
import dev.troupe.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** Incarnations of one persistent actor on several nodes at once, as after a split brain. */
final class JournalLoad {
  private static final String ONE_HISTORY = "all incarnations see beginnings of one history";

  private final GroupWorld world;
  private final String id;
  private final boolean deletes;
  private final List<Incarnation> incarnations = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private String history = "";
  private int writes;

  JournalLoad(GroupWorld world, String id, boolean deletes) {
    this.world = world;
    this.id = id;
    this.deletes = deletes;
  }

  /** Starts another incarnation, or lets one write. */
  void step() {
    RandomGenerator random = world.sim.random();
    incarnations.removeIf(one -> one.ended || !one.alive.getAsBoolean());
    if (incarnations.isEmpty() || (incarnations.size() < 3 && random.nextInt(6) == 0)) {
      start(world.sim.anyNode());
      return;
    }
    Incarnation writer =
        incarnations.get(random.nextInt(3) > 0 ? 0 : random.nextInt(incarnations.size()));
    String event = "<" + ++writes + ">" + " ".repeat(random.nextInt(8) == 0 ? 700 : 0);
    world.count("calls");
    world.on(writer.node, context -> writer.actor.tell(event));
  }

  private void start(SimNode node) {
    world.on(
        node,
        context -> context.spawnAnonymous(Behaviors.<Void>setup(parent -> watch(parent, node))));
  }

  private Behavior<Void> watch(ActorContext<Void> parent, SimNode node) {
    Incarnation next = new Incarnation(node);
    next.actor = parent.spawn(next, id);
    parent.watch(next.actor);
    incarnations.add(next);
    return Behaviors.receive(Void.class).onSignal(ChildFailed.class, next::onFailed).build();
  }

  private void seen(String state) {
    world.require(
        history.startsWith(state) || state.startsWith(history),
        ONE_HISTORY,
        id + ": " + state + " beside " + history);
    history = state.length() > history.length() ? state : history;
  }

  /** The longest state that an incarnation has had. */
  String history() {
    return history;
  }

  /** In the quiet: each node recovers all, and the tag has each event once. */
  void finish() {
    for (SimNode node : world.sim.nodes()) {
      incarnations.clear();
      world.until(
          "an actor recovers",
          () -> start(node),
          () -> incarnations.stream().anyMatch(one -> one.node.equals(node) && one.recovered));
    }
    if (deletes) {
      return; // a repeat cannot be compared with an event that is deleted
    }
    refused.forEach(
        event ->
            world.require(
                !history.contains(event), "a write that is refused is not stored", event));
    String before = history; // an incarnation may still work off its mailbox during the query
    String tagged = ReplicatedText.tagged(world, id);
    world.require(
        tagged.startsWith(before), "a tag has each of its events once", tagged + " of " + before);
  }

  private final class Incarnation extends ReplicatedText {
    private final SimNode node;
    private final BooleanSupplier alive;
    private final String atStart = history;
    private ActorRef<String> actor;
    private String writing;
    private boolean recovered;
    private boolean ended;

    Incarnation(SimNode node) {
      super(id, deletes);
      this.node = node;
      this.alive = GroupWorld.incarnationOf(node);
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(id);
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, event) -> {
        writing = event.strip();
        return Effect().persist(List.of(event, ";")).thenRun((String now) -> onStored(now));
      };
    }

    private void onStored(String state) {
      world.count("answers");
      seen(state);
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), this::onRecovered)
          .build();
    }

    private void onRecovered(String state) {
      recovered = true;
      world.count("recoveries");
      seen(state);
      world.require(
          state.startsWith(atStart),
          "a recovery has all that was acknowledged",
          id + ": " + state + " after " + atStart);
      world.require(!state.endsWith(">"), "an atomic write is whole", state);
    }

    private Behavior<Void> onFailed(ChildFailed failed) {
      ended = true;
      Throwable why = failed.getCause();
      while (why.getCause() != null) {
        why = why.getCause();
      }
      world.require(
          why instanceof JournalException && !(why instanceof SequenceGapException),
          "an actor fails only as the journal promises",
          why.toString());
      if (why instanceof WriterFencedException) {
        world.count("writers fenced");
        refused.add(writing);
      }
      return Behaviors.stopped();
    }
  }
}
