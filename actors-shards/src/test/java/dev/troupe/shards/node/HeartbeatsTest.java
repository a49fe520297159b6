package dev.troupe.shards.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.shards.node.HostMessage.Heartbeat;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.Hosting.Node;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a voter makes of a node's silence. */
class HeartbeatsTest {
  private static final Hosting HOSTING =
      Hosting.NONE.next(
          3,
          new TreeMap<>(Map.of("w1", new Node("", false, true, Health.UP, false))),
          new TreeMap<>());

  private final Heartbeats heartbeats = new Heartbeats("n1", Duration.ofMinutes(1));
  private long now;

  private Health after(int ticks, int secondsEach) {
    for (int i = 0; i < ticks; i++) {
      now += Duration.ofSeconds(secondsEach).toNanos();
      heartbeats.tick(HOSTING, now);
    }
    return heartbeats.nodes(HOSTING, Map.of(), now).get("w1").health();
  }

  private void beat() {
    heartbeats.add(new Heartbeat("w1", "", false, true, 0, new TreeMap<>(), null), now);
  }

  @Test
  void aSilentNodeIsDownAndThenLost() {
    after(10, 1);
    beat();
    assertThat(after(5, 1)).isEqualTo(Health.UP);
    assertThat(after(1, 1)).isEqualTo(Health.DOWN);
    assertThat(after(55, 1)).isEqualTo(Health.LOST);
  }

  @Test
  void theTimeForWhichTheVoterItselfWasFrozenDoesNotCount() {
    after(10, 1);
    beat();
    assertThat(after(1, 600)).isEqualTo(Health.UP);
    assertThat(after(6, 1)).isEqualTo(Health.DOWN);
  }
}
