package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class StashGuardTest {
  private record Request(int number) implements KryoMessage {}

  private record Heartbeat() implements KryoMessage {}

  private record Result() {}

  private record Envelope(Class<?> countedAs) implements StashGuard.Droppable {}

  private enum Timer {
    TICK,
    OTHER
  }

  private final List<Object> stashed = new ArrayList<>();
  private StashGuard<Object> guard;
  private final BehaviorTestKit<Object> actor =
      BehaviorTestKit.create(
          Behaviors.setup(this::stalled),
          "stalled",
          ConfigFactory.parseString("pekko.persistence.typed.stash-capacity = 2")
              .withFallback(BehaviorTestKit.applicationTestConfig()));

  private Behavior<Object> stalled(ActorContext<Object> context) {
    guard = new StashGuard<>(context, Object.class);
    return guard.around(
        Behaviors.receiveMessage(
            command -> {
              stashed.add(command);
              return Behaviors.same();
            }));
  }

  private void send(Object... commands) {
    List.of(commands).forEach(actor::run);
  }

  @Test
  void aFloodDisplacesOnlyItsOwnClass() {
    send(new Request(1), new Request(2), new Request(3), new Heartbeat(), Timer.TICK);
    assertThat(stashed)
        .containsExactly(new Request(1), new Request(2), new Heartbeat(), Timer.TICK);
  }

  @Test
  void aHandledRequestMakesRoomForOneMore() {
    send(new Request(1), new Request(2));
    guard.release(stashed.remove(0));
    send(new Request(3), new Request(4));
    assertThat(stashed).containsExactly(new Request(2), new Request(3));
  }

  @Test
  void anEnvelopeCountsAsItsContent() {
    Envelope request = new Envelope(Request.class);
    send(request, request, request, new Envelope(Heartbeat.class));
    assertThat(stashed).containsExactly(request, request, new Envelope(Heartbeat.class));
  }

  @Test
  void resultsAreKeptBeyondTheLimit() {
    send(new Result(), new Result(), new Result());
    assertThat(stashed).hasSize(3);
  }

  @Test
  void eachSignalWaitsOnce() {
    send(Timer.TICK, Timer.TICK, Timer.OTHER);
    guard.release(stashed.remove(0));
    send(Timer.TICK);
    assertThat(stashed).containsExactly(Timer.OTHER, Timer.TICK);
  }
}
