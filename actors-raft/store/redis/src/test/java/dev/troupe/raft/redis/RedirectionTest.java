package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.raft.redis.SlotMap.Range;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class RedirectionTest {
  /** The keys b, c and a have the slots 3300, 7365 and 15495. */
  @Test
  void onlyAConnectionThatHasAskedForTheMapIsRedirected() {
    try (Redis redis = Redis.start();
        Jedis client = new Jedis("127.0.0.1", redis.server.port(), 60_000)) {
      assertThatThrownBy(client::clusterNodes).hasMessageContaining("cluster support disabled");
      Node self = new Node("n1", "127.0.0.1", redis.server.port());
      Node other = new Node("n2", "127.0.0.1", 2);
      List<Range> ranges =
          List.of(
              new Range(0, 4095, self, Optional.empty()),
              new Range(4096, 8191, self, Optional.of(other)),
              new Range(8192, 16383, other, Optional.empty()));
      redis.group.slots = new SlotMap(7, self, List.of(self, other), ranges, 0);
      List.of("a", "b", "c").forEach(key -> client.set(key, key));

      assertThat(client.clusterNodes())
          .contains("myself,master - 0 0 7 connected 0-4095 4096-8191");

      assertThat(client.get("b")).isEqualTo("b");
      assertThatThrownBy(() -> client.get("c")).hasMessage("ASK 7365 127.0.0.1:2");
      client.asking();
      assertThat(client.get("a")).isEqualTo("a");
      assertThatThrownBy(() -> client.get("a")).hasMessage("MOVED 15495 127.0.0.1:2");

      assertThat(client.clusterInfo()).contains("state:ok", "slots_ok:16384");
      redis.group.slots = new SlotMap(7, self, List.of(self, other), ranges, 4096);
      assertThat(client.clusterInfo()).contains("state:fail", "slots_ok:12288", "slots_fail:4096");
    }
  }
}
