package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three real nodes with the store alone come to be in one Pekko cluster, whatever happened. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("node")
@Tag("cluster")
class OneClusterTest {

  private static final String STORE = "troupe.node.roles = [store]\n";

  @TempDir Path folder;
  private final Set<String> alone = ConcurrentHashMap.newKeySet();
  private NodesInThisJvm nodes;

  @BeforeEach
  void prepare() {
    NodesInThisJvm.configure(folder, STORE);
    nodes = NodesInThisJvm.prepare(folder, 3, this::services);
  }

  @AfterEach
  void stop() throws Exception {
    nodes.stop();
  }

  /** The first ActorSystem of a node that is to be alone forms a cluster before it can ask. */
  private PlayedServices services(ActorSystem<?> system, NodeSettings settings) throws Exception {
    if (alone.remove(settings.name())) {
      Cluster cluster = Cluster.get(system);
      cluster.manager().tell(new Join(cluster.selfMember().address()));
    }
    return AllServices.start(system, settings);
  }

  @Test
  void clustersSideBySideBecomeOne() {
    alone.addAll(List.of("n1", "n2", "n3"));
    start(2, 0, 1);
    awaitOne(0, 1, 2);
  }

  @Test
  @Tag("slow")
  void whoIsAwayKeepsNobodyOutAndWhoBreaksWithAllStartsAgain() throws Exception {
    NodesInThisJvm.configure(folder, STORE + "troupe.raft.membership.founding-wait = 3 s");
    start(2, 1); // the first by name is not needed
    awaitOne(1, 2);
    start(0);
    awaitOne(0, 1, 2);

    int sleeper = (nodes.leader() + 1) % 3;
    nodes.quarantine(sleeper, (sleeper + 1) % 3);
    nodes.quarantine(sleeper, (sleeper + 2) % 3);
    nodes.awaitReady(sleeper, 2);
    awaitOne(0, 1, 2);
    assertThat(nodes.generation((sleeper + 1) % 3)).isEqualTo(1);
    assertThat(nodes.generation((sleeper + 2) % 3)).isEqualTo(1);

    nodes.stop(0);
    nodes.stop(1);
    start(1);
    awaitOne(1, 2);
    start(0);
    awaitOne(0, 1, 2);
  }

  private void start(int... which) {
    for (int node : which) {
      nodes.start(node);
    }
  }

  /** Each of them sees all of them up, and nobody else up. */
  private void awaitOne(int... which) {
    Await.until(
        () -> {
          Set<Object> views = new HashSet<>();
          Set<Object> selves = new HashSet<>();
          for (int node : which) {
            if (nodes.anySystem(node).isEmpty()) {
              return false;
            }
            Cluster cluster = Cluster.get(nodes.anySystem(node).get());
            selves.add(cluster.selfMember().uniqueAddress());
            views.add(up(cluster));
          }
          return views.equals(Set.of(selves));
        });
  }

  private static Set<Object> up(Cluster cluster) {
    Set<Object> up = new HashSet<>();
    for (Member member : cluster.state().getMembers()) {
      if (member.status().equals(MemberStatus.up())) {
        up.add(member.uniqueAddress());
      }
    }
    return up;
  }
}
