package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All groups of a sharded store follow when nodes come, lose their disks, leave and move. */
@Tag("soak")
@Tag("store")
@Tag("processes")
class ShardMembersSoak {
  @TempDir Path folder;

  @Test
  void theOnlyFounderIsJoinedLosesItsDiskAndLeaves() throws IOException {
    try (TestCluster cluster = new TestCluster(folder, 1).storeOnly()) {
      cluster.up("--groups=2").expect(0);
      cluster.write(1, "MSET", "a", "1", "b", "2");
      for (int node = 2; node <= 3; node++) {
        startJoining(cluster, node);
        cluster
            .execute(
                "members",
                "add",
                "n" + node,
                "127.0.0.1:" + cluster.place(node).cluster(),
                "--timeout=60")
            .expect(0);
      }
      cluster.await("all three have all groups", ShardMembersSoak::hasNineMembers);

      cluster.kill(1);
      Disk.deleteTree(cluster.place(1).data());
      startJoining(cluster, 1);
      cluster.await("n1 has them again", ShardMembersSoak::hasNineMembers);
      assertThat(cluster.get(1, "a")).isEqualTo("1");

      cluster.execute("members", "remove", "n1").expect(0);
      cluster.kill(1);
      cluster.execute("members", "remove", "n2").expect(0);
      cluster.kill(2);
      cluster.write(3, "RENAME", "a", "b");
      assertThat(cluster.get(3, "b")).isEqualTo("1");
    }
  }

  @Test
  void allNodesMoveToOtherPorts() throws IOException {
    try (TestCluster before = new TestCluster(folder, 3).storeOnly()) {
      before.up("--groups=2").expect(0);
      before.write(1, "MSET", "a", "1", "b", "2");
      try (TestCluster after = new TestCluster(folder, 3)) {
        before.down();
        after.up().expect(0);
        after.write(3, "RENAME", "a", "b");
        assertThat(after.get(2, "b")).isEqualTo("1");
      }
    }
  }

  private static boolean hasNineMembers(JsonNode status) {
    List<String> roles = status.findValuesAsText("role");
    return TestCluster.isWhole(status)
        && Collections.frequency(roles, "leader") == 3
        && Collections.frequency(roles, "follower") == 6;
  }

  private static void startJoining(TestCluster cluster, int node) throws IOException {
    Place own = cluster.place(node);
    String members =
        Stream.of(1, 2, 3)
            .map(cluster::place)
            .map(
                one ->
                    "%s { host = \"127.0.0.1\", cluster-port = %s, redis-port = %s }"
                        .formatted(one.name(), one.cluster(), one.redis()))
            .collect(Collectors.joining(", "));
    Disk.replace(
        own.configFile(),
        "troupe.node { name = %s, joins = on, roles = [store], data = \"%s\", ports { redis = %s, http = %s, cluster = %s }, members { %s } }"
            .formatted(own.name(), own.data(), own.redis(), own.http(), own.cluster(), members));
    cluster.startNode(node, Map.of());
  }
}
