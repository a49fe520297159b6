package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.protocol.CraqMessage.Heartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The founding of chains, the return of leases, and the timers of a cluster without calls. */
class StartAndIdleTest extends OneChain {
  @Test
  void chainsAreNotFoundedOnTheFirstNodeAloneWhileOthersAreLate() {
    startWithout("n2", "n3");
    sim.runFor(Duration.ofSeconds(3));
    sim.heal();
    set(CLIENT, KEY, "1");

    assertThat(world.chain(0).epoch()).isOne();
    assertThat(world.chain(0).members()).hasSize(3);
  }

  @Test
  void chainsAreFoundedWithinTheFirstCallIfOneNodeStaysAway() {
    startWithout("n3");
    set(CLIENT, KEY, "1");

    assertThat(world.chain(0).members()).hasSize(2);
  }

  @Test
  void aWaitingReadIsAnsweredAsSoonAsItsNodeHasALeaseAgain() {
    start("troupe.craq.repeat-after = 5s");
    sim.node(CraqWorld.MANAGER).pause();
    sim.runFor(Duration.ofMillis(400));
    CompletableFuture<Optional<Item>> read = world.on("n1", craq -> craq.get(KEY));
    sim.runFor(Duration.ofMillis(100));
    assertThat(read).isNotDone();
    sim.heal();

    assertThat(text(sim.await(read, Duration.ofMillis(50)))).isEqualTo("0");
  }

  @Test
  void anIdleClusterDoesLittleBesideRenewingItsLeases() {
    start("troupe.craq { chains = 16, sweep-every = 10s }");
    sim.runFor(Duration.ofMillis(200));
    List<String> beats = new ArrayList<>();
    world.carries = sent -> !(sent.message() instanceof Heartbeat) || beats.add(sent.from());
    long before = sim.steps();
    sim.runFor(Duration.ofSeconds(1));

    assertThat(sim.steps() - before).isLessThan(7L * beats.size());
  }

  private void startWithout(String... late) {
    world = new CraqWorld(1, "", 3, CraqWorld.SMALL);
    sim = world.sim;
    List.of(late).forEach(node -> sim.node(node).crash());
  }
}
