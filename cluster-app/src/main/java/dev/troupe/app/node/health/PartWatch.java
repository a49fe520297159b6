package dev.troupe.app.node.health;

import dev.troupe.app.node.ServiceStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Notices the end of actors that should live as long as their node's ActorSystem. */
public final class PartWatch {

  /** What all services stand on. Which of them there are depends on the node's settings. */
  private static final List<String> SHARED =
      List.of(
          "cluster-formation",
          "cluster-directory",
          "raft-watcher",
          "raft-connections",
          "raft-remoting-watch");

  private static final Duration LOOKUP_LIMIT = Duration.ofMinutes(1);

  private sealed interface Command {}

  private record Watch(String name) implements Command {}

  private record Ended(String name) implements Command {}

  private final Set<String> dead = new ConcurrentSkipListSet<>();
  private final ActorSystem<?> system;
  private final ActorRef<Command> actor;

  public PartWatch(ActorSystem<?> system) {
    this.system = system;
    this.actor = system.systemActorOf(Behaviors.setup(this::watching), "part-watch", Props.empty());
  }

  private Behavior<Command> watching(ActorContext<Command> context) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Watch.class,
            watch -> {
              String path = system.address() + "/system/" + watch.name();
              context.watchWith(
                  ActorRefResolver.get(system).resolveActorRef(path), new Ended(watch.name()));
              return Behaviors.same();
            })
        .onMessage(
            Ended.class,
            ended -> {
              dead.add(ended.name());
              return Behaviors.same();
            })
        .build();
  }

  /**
   * Watches these actors below {@code /system}, which may have died already, and the shared ones.
   */
  public void watch(List<String> names) {
    names.forEach(name -> actor.tell(new Watch(name)));
    for (String name : SHARED) {
      system
          .classicSystem()
          .actorSelection("/system/" + name)
          .resolveOne(LOOKUP_LIMIT)
          .thenRun(() -> actor.tell(new Watch(name)));
    }
  }

  public boolean allLive() {
    return dead.isEmpty();
  }

  /** How a service with these actors stands, whatever it has last said of itself. */
  public ServiceStatus correct(ServiceStatus told, List<String> actors) {
    List<String> missed =
        dead.stream().filter(name -> actors.contains(name) || SHARED.contains(name)).toList();
    if (missed.isEmpty()) {
      return told;
    }
    String problem = String.join(", ", missed) + " has died: see the log, and restart the node";
    return new ServiceStatus(Optional.of(problem), told.details());
  }
}
