package dev.troupe.app.node.health;

import dev.troupe.raft.RaftNotice;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Hears what this node's members of groups tell, remembers when each of them last changed, and
 * counts the roles that they take. What it knows is outside of it, so that it loses nothing but the
 * one notice at which it failed.
 */
public final class RaftWatcher {

  private static final String NAME = "raft-watcher";

  private RaftWatcher() {}

  /**
   * Starts the one of an ActorSystem and subscribes it; it misses nothing of members that are
   * started later.
   *
   * @param registry for {@code troupe.raft.role.changes}
   * @return the last changes of each group's member, by the group's name; written by the actor
   *     alone
   */
  public static ConcurrentMap<String, LastChanges> start(
      ActorSystem<?> system, MeterRegistry registry, InstantSource clock) {
    ConcurrentMap<String, LastChanges> changes = new ConcurrentHashMap<>();
    Behavior<RaftNotice> watcher =
        Behaviors.receiveMessage(notice -> onNotice(notice, changes, registry, clock));
    ActorRef<RaftNotice> ref =
        system.systemActorOf(
            Behaviors.supervise(watcher).onFailure(SupervisorStrategy.restart()),
            NAME,
            Props.empty());
    // Here rather than by the actor, which would come to it at some time; a restart keeps the ref.
    system.eventStream().tell(new EventStream.Subscribe<>(RaftNotice.class, ref));
    return changes;
  }

  private static Behavior<RaftNotice> onNotice(
      RaftNotice notice,
      ConcurrentMap<String, LastChanges> changes,
      MeterRegistry registry,
      InstantSource clock) {
    LastChanges before = changes.getOrDefault(notice.group(), LastChanges.NONE);
    LastChanges after = before.after(notice, clock.instant());
    changes.put(notice.group(), after);
    if (notice instanceof RaftNotice.RoleTaken taken && !after.role().equals(before.role())) {
      RoleChanges.begin(registry, taken.group(), taken.member());
      RoleChanges.of(registry, taken.group(), taken.member(), taken.role()).increment();
    }
    return Behaviors.same();
  }
}
