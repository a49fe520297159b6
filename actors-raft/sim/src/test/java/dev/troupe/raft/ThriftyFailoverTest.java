package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.protocol.RaftMessage.RequestVote;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A busy leader dies: whichever follower times out first, a successor is elected at once. */
class ThriftyFailoverTest implements WorldParts {

  private static final int KILLS = 30;

  /** A spare follower hears its leader up to 10 ms less lately; the rest is messages and syncs. */
  private static final Duration ELECTION = Duration.ofMillis(40);

  private final List<RequestVote> requests = new ArrayList<>();
  private boolean busy;

  @Override
  public boolean isThrifty() {
    return true;
  }

  @Override
  public boolean carries(String from, String to, Object message) {
    if (message instanceof RequestVote request) {
      requests.add(request);
    }
    return true;
  }

  @Test
  void theFirstTimeoutEndsThePauseEvenIfItIsThatOfTheSpareFollower() {
    int begunByTheSpare = 0;
    try (RaftWorld world = new RaftWorld(1, 3, this)) {
      world
          .sim
          .network()
          .usual(LinkProfile.between(Duration.ofNanos(200_000), Duration.ofMillis(1)));
      world.every(Duration.ofMillis(2), () -> writeIfBusy(world));
      for (int kill = 0; kill < KILLS; kill++) {
        world.sim.runFor(Duration.ofSeconds(2));
        busy = true;
        world.sim.runFor(Duration.ofMillis(50 + kill));
        busy = false;
        SimNode leader = world.sim.node(world.properties.lastLeader());
        leader.crash();
        requests.clear();

        world.sim.runUntil(
            "a follower times out", () -> !requests.isEmpty(), Duration.ofSeconds(1));
        world.sim.runUntil(
            "another leads", () -> !world.properties.lastLeader().equals(leader.name()), ELECTION);

        RequestVote first = requests.get(0);
        if (requests.stream().anyMatch(other -> other.lastLogIndex() > first.lastLogIndex())) {
          begunByTheSpare++;
        }
        leader.restart();
      }
    }
    assertThat(begunByTheSpare).isGreaterThan(KILLS / 5);
  }

  private void writeIfBusy(RaftWorld world) {
    if (busy) {
      world.append(world.sim.node(world.properties.lastLeader()), "k");
    }
  }
}
