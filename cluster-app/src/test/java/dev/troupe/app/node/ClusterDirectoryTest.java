package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.services.PlayedServices;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Directory.Node;
import dev.troupe.net.Address;
import dev.troupe.raft.RaftStatus;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Services of two nodes find each other through the cluster, and speak over their data lanes. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("node")
@Tag("cluster")
class ClusterDirectoryTest {

  private static final String ROLE = "gfs";

  private final Map<String, Directory> directories = new ConcurrentHashMap<>();
  private final Map<String, AtomicReference<Address>> heard = new ConcurrentHashMap<>();
  private final Set<String> registered = ConcurrentHashMap.newKeySet();

  /** Plays under another's name, as a node's roles are names of services that there are. */
  private final class Greeter implements NodeService {
    @Override
    public String name() {
      return ROLE;
    }

    @Override
    public Running start(NodeContext node) {
      String self = node.settings().name();
      AtomicReference<Address> last = new AtomicReference<>();
      heard.put(self, last);
      directories.put(self, node.cluster());
      Address address =
          node.network()
              .register(
                  "greeter",
                  Address.class,
                  node.system()
                      .systemActorOf(
                          Behaviors.<Address>receiveMessage(
                              from -> {
                                last.set(from);
                                return Behaviors.same();
                              }),
                          "greeter",
                          Props.empty()));
      // A node may be in the cluster before its services have started, and no greeting is repeated.
      registered.add(self);
      Await.until(() -> registered.size() == 2);
      node.cluster()
          .subscribe(
              nodes ->
                  nodes.values().stream()
                      .filter(other -> !other.name().equals(self))
                      .forEach(other -> node.network().send(other.address("greeter"), address)));
      return new Running() {
        @Override
        public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
          return CompletableFuture.completedFuture(
              last.get() == null ? ServiceStatus.unready("alone") : ServiceStatus.ready());
        }

        @Override
        public void close() {}
      };
    }
  }

  @Test
  void nodesFindEachOtherAndSeeWhoIsAway(@TempDir Path folder) throws Exception {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [" + ROLE + "]");
    List<NodeService> services = List.of(new Greeter());
    NodesInThisJvm nodes =
        new NodesInThisJvm(
            folder, 2, (system, settings) -> PlayedServices.start(system, settings, services));
    Await.until(() -> seen("n1", "n2", true) && seen("n2", "n1", true));
    Await.until(() -> heard.get("n1").get() != null && heard.get("n2").get() != null);
    Node second = directories.get("n1").playing(ROLE).get(1);
    assertThat(second.address("greeter")).isEqualTo(heard.get("n1").get());
    assertThat(directories.get("n1").playing("nothing")).isEmpty();
    nodes.stop(1);
    Await.until(() -> seen("n1", "n2", false));
    assertThat(directories.get("n1").nodes().get("n1").reachable()).isTrue();
    nodes.stop();
  }

  private boolean seen(String by, String name, boolean reachable) {
    SortedMap<String, Node> nodes = directories.get(by).nodes();
    return nodes.containsKey(name) && nodes.get(name).reachable() == reachable;
  }
}
