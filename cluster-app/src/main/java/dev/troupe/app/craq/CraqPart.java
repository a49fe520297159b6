package dev.troupe.app.craq;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.memcached.MemcachedPort;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** What a node with the role shows of it. */
record CraqPart(ActorSystem<?> system, CraqNode craq, MemcachedPort port, ItemsRoute items)
    implements NodeService.Running {

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status =
        craq.isReady()
            ? ServiceStatus.ready()
            : ServiceStatus.unready(
                "has no lease from the chains' manager"
                    + craq.denial().map(why -> ", because " + why).orElse(""));
    if (status.problem().isEmpty()) {
      craq.damage(reachable()).ifPresent(status::degrade);
    }
    CraqCounters now = craq.counters();
    status
        .details()
        .put("manager", craq.managerNode().orElse(null))
        .put("warning", craq.shortChains().orElse(null))
        .put("chains", now.chains())
        .put("items", now.items())
        .put("bytes", now.bytes());
    return CompletableFuture.completedFuture(status);
  }

  private Set<String> reachable() {
    return ClusterNode.get(system).directory().nodes().values().stream()
        .filter(Directory.Node::reachable)
        .map(Directory.Node::name)
        .collect(Collectors.toSet());
  }

  @Override
  public List<String> actors() {
    return craq.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    CraqMeters.bind(registry, craq::counters, port::connections, port::bufferedBytes);
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return Map.of("/chains", new ChainsRoute(system, craq.admin()), "/items", items);
  }

  @Override
  public List<Panel> panels() {
    Panel.Data all = query -> craq.admin().status().thenApply(ChainsRoute::json);
    return List.of(new Panel("chains", "Chains", CraqPart.class, Map.of("all", all)));
  }

  @Override
  public void close() {
    port.close();
  }
}
