package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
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
