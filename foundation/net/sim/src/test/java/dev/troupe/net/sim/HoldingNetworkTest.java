package dev.troupe.net.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HoldingNetworkTest {

  private static final Address BEAT = SimulatedNetwork.address("b", "beat");
  private static final Address NEWS = SimulatedNetwork.address("b", "news");

  private final Sim sim = Sim.seeded(HoldingNetwork.FIRST_SEED);
  private final List<Address> sent = new ArrayList<>();

  @BeforeEach
  void holdAHeartbeat() {
    sim.node("b", world -> Behaviors.ignore());
    sim.node(
        "a",
        world ->
            Behaviors.<Address>setup(
                context -> {
                  Network watched =
                      new WatchedNetwork(
                          new SimulatedNetwork(world), (to, message) -> sent.add(to));
                  Network network = HoldingNetwork.bySeed(sim.seed(), watched, context.getSystem());
                  network.sendWithBeat(BEAT, BEAT, Duration.ofMillis(250));
                  return Behaviors.receiveMessage(
                      to -> {
                        network.send(to, to);
                        return Behaviors.same();
                      });
                }));
    sim.runFor(Duration.ofMillis(200));
    assertThat(sent).isEmpty();
  }

  @AfterEach
  void end() {
    sim.close();
  }

  @Test
  void itLeavesAtTheEndOfItsSlack() {
    sim.runFor(Duration.ofMillis(100));
    assertThat(sent).containsExactly(BEAT);
  }

  @Test
  void theNextMessageTakesItAlongOnce() {
    sim.node("a").tell(NEWS);
    sim.runFor(Duration.ofSeconds(1));
    assertThat(sent).containsExactly(BEAT, NEWS);
  }
}
