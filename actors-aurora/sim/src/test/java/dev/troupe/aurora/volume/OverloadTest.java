package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Order;
import dev.troupe.testkit.sim.JournalStalls;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OverloadTest extends Scripted {
  private void stallTheManager() {
    new JournalStalls(
            sim, List.of(VolumeWorld.MANAGER), List.of(Host.MANAGER), JournalStalls.SMALL_FLOOD)
        .strike(Duration.ofSeconds(3));
  }

  /** The order's copies fill the stash before the manager's next tick. */
  private void floodDuringTheStall() {
    sim.runUntil(
        () -> sim.node(VolumeWorld.MANAGER).disk().unsyncedWrites() > 0, VolumeWorld.LIMIT);
    assertThat(failure(world.order(VolumeAdmin::status))).isEqualTo(Reason.UNAVAILABLE);
  }

  @Test
  void aNewVolumeGetsAWriterThoughItsFoundingStallsUnderAFlood() {
    world = new VolumeWorld(1, "run this test again", 3, "");
    sim = world.sim;
    stallTheManager();
    floodDuringTheStall();

    world.awaitSettled();

    assertThat(read(world.writer(), write(7, 0), 0)).containsExactly(7);
  }

  @Test
  void aStallCostsTheWriterNothingAndItIsStillReplacedWhenItDies() {
    start(3, "");
    sim.runFor(Duration.ofMillis(15)); // between two ticks
    String writer = world.writer();
    long epoch = world.configuration().epoch().number();
    stallTheManager();
    var unused = world.order(admin -> admin.drain("absent"));
    floodDuringTheStall();
    sim.runFor(Duration.ofSeconds(3));
    assertThat(world.configuration().epoch().number()).isEqualTo(epoch);

    crash(List.of(writer));

    assertThat(awaitWriter()).isNotEqualTo(writer);
  }

  @Test
  @Tag("slow")
  void anUnansweredOrderIsRepeatedEverMoreSeldom() {
    start(3, "call-timeout = 10s");
    List<VolumeWorld.Sent> orders = watch(Order.class);
    world.carries = world.carries.and(sent -> !(sent.content() instanceof Order));

    assertThat(failure(world.order(VolumeAdmin::status))).isEqualTo(Reason.UNAVAILABLE);

    assertThat(orders.size()).as("of 100 intervals").isBetween(20, 30);
  }
}
