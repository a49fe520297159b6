package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.Test;

class MastersBehaviorTest {
  private enum Command {
    WRITE,
    TICK
  }

  private int ticks;

  private final class Ticking extends MastersBehavior<Command, String, String> {
    Ticking(ActorContext<Command> context) {
      super(context, Command.class, "ticking");
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public CommandHandler<Command, String, String> commandHandler() {
      return releasing(
          (state, command) ->
              command == Command.WRITE
                  ? Effect().persist(List.of("a", "b", "c"))
                  : Effect().none().thenRun(() -> ticks++));
    }
  }

  /** Writes as many events at once as it is told. */
  private static final class Batching extends MastersBehavior<Integer, String, String> {
    Batching(ActorContext<Integer> context) {
      super(context, Integer.class, "batching");
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }

    @Override
    public CommandHandler<Integer, String, String> commandHandler() {
      return releasing((state, count) -> Effect().persist(Collections.nCopies(count, "a")));
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return snapshotEvery(10);
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return signals().build();
    }
  }

  /** After the snapshots at 20 and 35, Pekko alone deletes those up to 9, and from 14 to 24. */
  @Test
  void noOldSnapshotStaysWhenWritesOfSeveralEventsShiftThem() {
    try (Sim sim = Sim.seeded(1)) {
      SimNode node =
          sim.node(
              "n1", world -> Behaviors.<Integer>setup(context -> new Batching(context).guarded()));
      for (int events : List.of(13, 7, 15, 5, 10)) {
        node.tell(events);
        sim.runFor(Duration.ofSeconds(1));
      }

      assertThat(hasSnapshotUpTo(sim, node, 50)).isTrue();
      assertThat(hasSnapshotUpTo(sim, node, 39)).isFalse();
    }
  }

  private static boolean hasSnapshotUpTo(Sim sim, SimNode node, long sequence) {
    ActorRef store = Persistence.get(node.system()).snapshotStoreFor("", ConfigFactory.empty());
    var load = new LoadSnapshot("batching", SnapshotSelectionCriteria.latest(), sequence);
    Duration limit = Duration.ofSeconds(1);
    var found = (LoadSnapshotResult) sim.await(Patterns.ask(store, load, limit), limit);
    return found.snapshot().isDefined();
  }

  /** The answers for the later events are stashed before the tick, and Pekko halts at each. */
  @Test
  void ticksGoOnAfterAWriteOfSeveralEventsHasFailed() {
    try (Sim sim = Sim.seeded(1)) {
      SimNode node =
          sim.node(
              "n1", world -> Behaviors.<Command>setup(context -> new Ticking(context).guarded()));
      node.disk().failNext(1);
      node.tell(Command.WRITE);
      sim.every(Duration.ofMillis(60), () -> node.tell(Command.TICK));

      sim.runFor(Duration.ofMillis(630));

      assertThat(ticks).as("one for the three of the restart, and seven after it").isEqualTo(8);
    }
  }
}
