package dev.troupe.net.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.Address;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class SimulatedNetworkTest {

  /** A message that any module may send. */
  private static final Address NEWS = SimulatedNetwork.address("somebody", "somewhere");

  @Test
  void whatIsSentToAnAddressComesToTheActorThatIsRegisteredThere() {
    List<Address> got = new ArrayList<>();
    List<Address> registered = new ArrayList<>();
    try (Sim sim = Sim.seeded(1)) {
      sim.node(
          "b",
          world ->
              Behaviors.<Address>setup(
                  context -> {
                    registered.add(
                        new SimulatedNetwork(world)
                            .register("ear", Address.class, context.getSelf()));
                    return Behaviors.receiveMessage(
                        message -> {
                          got.add(message);
                          return Behaviors.same();
                        });
                  }));
      sim.node(
          "a",
          world ->
              Behaviors.<Address>receiveMessage(
                  to -> {
                    new SimulatedNetwork(world).send(to, NEWS);
                    return Behaviors.same();
                  }));
      sim.runFor(Duration.ofMillis(1));
      assertThat(registered).containsExactly(SimulatedNetwork.address("b", "ear"));
      sim.node("a").tell(registered.get(0));
      sim.node("a").tell(registered.get(0).of("nobody"));
      sim.runFor(Duration.ofSeconds(1));
    }
    assertThat(got).containsExactly(NEWS);
  }
}
