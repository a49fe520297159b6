package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsMessage.Refused;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of three chunkservers a new master has heard only one, and its start-wait is over. */
class MasterArrivalsTest {
  private static final List<String> LATE = List.of("s2", "s3");

  private final MasterWorld world = new MasterWorld(1, 3);
  private long file;

  @BeforeEach
  void begin() {
    LATE.forEach(name -> world.sim.node(name).crash());
    world.crashAndRestart("master");
    world.sim.runFor(Duration.ofSeconds(10));
    file = world.draft().fileId();
  }

  @AfterEach
  void end() {
    world.close();
  }

  /** The replicas of each lease that a writer got, who asked once a second beside the hints. */
  private List<Integer> write(int seconds, boolean reachable) {
    int before = world.answers.size();
    for (int second = 0; second < seconds; second++) {
      LATE.forEach(name -> world.tellMaster(new NodeReachable(name, reachable)));
      world.sim.runFor(Duration.ofMillis(500));
      world.tell(id -> new AskLease(MasterWorld.client(), id, file, 0, 0, null));
      world.sim.runFor(Duration.ofMillis(500));
    }
    return world.answers.subList(before, world.answers.size()).stream()
        .filter(Leased.class::isInstance)
        .map(answer -> ((Leased) answer).lease().replicas().size())
        .toList();
  }

  @Test
  void aWriteWaitsForThoseThatTheClusterKnows() {
    assertThat(write(15, true)).isEmpty();
    assertThat(world.answers)
        .filteredOn(Refused.class::isInstance)
        .extracting(answer -> ((Refused) answer).why())
        .containsOnly(Refusal.NOT_YET);

    LATE.forEach(name -> world.sim.node(name).restart());

    assertThat(write(3, true)).containsOnly(3);
  }

  @Test
  void itWaitsForThemBeforeAnyHintHasCome() {
    world.expected = LATE;
    assertThat(write(5, false)).isEmpty();

    LATE.forEach(name -> world.sim.node(name).restart());

    assertThat(write(3, false)).containsOnly(3);
  }

  @Test
  void itWaitsForThoseWhoseFirstHeartbeatCameBeforeTheyKnewTheirRoom() {
    arriveWithoutSpace();
    world.tell(id -> new AskLease(MasterWorld.client(), id, file, 0, 0, null));
    world.sim.runFor(Duration.ofMillis(100));
    LATE.forEach(name -> world.servers.get(name).freeBytes = 10L << 30);

    assertThat(write(3, true)).containsOnly(3);
  }

  @Test
  void itDoesNotWaitForFullOnes() {
    arriveWithoutSpace();
    assertThat(write(3, true)).containsOnly(1);
  }

  private void arriveWithoutSpace() {
    LATE.forEach(name -> world.servers.get(name).freeBytes = 0);
    LATE.forEach(name -> world.sim.node(name).restart());
    world.sim.runFor(Duration.ofMillis(700)); // One heartbeat of each.
  }

  @Test
  void itDoesNotWaitForUnreachableOnes() {
    assertThat(write(1, false)).containsOnly(1);
  }

  @Test
  void aMemberThatComesLaterHoldsUpNoWrite() {
    world.sim.runFor(Duration.ofMinutes(1));
    assertThat(write(1, true)).containsOnly(1);
  }

  @Test
  void itWaitsOnlyUntilTheMasterHasRunForMissingAfter() {
    assertThat(write(18, true)).isEmpty();
    assertThat(write(4, true)).containsOnly(1);
  }
}
