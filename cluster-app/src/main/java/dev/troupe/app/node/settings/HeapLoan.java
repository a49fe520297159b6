package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.raft.Raft;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Lends Raft's logs the heap of the services that nobody has used yet. */
public final class HeapLoan implements Runnable {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final Config config;
  private final NodeSettings node;
  private final long heap;
  private final Map<String, NodeService.Running> services;
  private final LongConsumer logs;
  private Set<String> inUse;

  HeapLoan(
      Config config,
      NodeSettings node,
      long heap,
      Map<String, NodeService.Running> services,
      LongConsumer logs) {
    this.config = config;
    this.node = node;
    this.heap = heap;
    this.services = Map.copyOf(services);
    this.logs = logs;
  }

  /** For as long as the ActorSystem lives. */
  public static void start(
      ActorSystem<?> system, NodeSettings node, Map<String, NodeService.Running> services) {
    long heap = Runtime.getRuntime().maxMemory();
    HeapLoan loan =
        new HeapLoan(
            system.settings().config(), node, heap, services, Raft.get(system)::lendToLogs);
    system.scheduler().scheduleWithFixedDelay(INTERVAL, INTERVAL, loan, system.executionContext());
  }

  @Override
  public void run() {
    Set<String> now = inUse == null ? new HashSet<>() : new HashSet<>(inUse);
    services.forEach(
        (name, service) -> {
          if (!now.contains(name) && !service.isUnused()) {
            now.add(name);
          }
        });
    if (!now.equals(inUse)) {
      inUse = now;
      logs.accept(ServiceCatalog.heap(config, node, now, heap).moreForLogs(config));
    }
  }
}
