package dev.troupe.cluster;

import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.LoggerFactory;

/**
 * Closes what the systems have opened, the last first, as later ones may stand on earlier ones.
 * That happens in the coordinated shutdown while the node is still a member, or else when the
 * ActorSystem has ended.
 */
final class OrderlyStop {
  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

  OrderlyStop(ActorSystem<?> system) {
    var blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(),
            "troupe-systems",
            () -> CompletableFuture.runAsync(this::run, blocking).thenApply(none -> Done.done()));
    system.classicSystem().registerOnTermination(this::run);
  }

  void add(AutoCloseable part) {
    open.push(part);
  }

  void run() {
    for (AutoCloseable part = open.poll(); part != null; part = open.poll()) {
      try {
        part.close();
      } catch (Exception e) {
        LoggerFactory.getLogger(OrderlyStop.class).warn("{} did not stop in order", part, e);
      }
    }
  }
}
