package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A lock without herd effect (§2.4). Owners are granted in the order of their znodes, and a release
 * wakes only the next one. An owner that stops releases. The lock is not reentrant.
 *
 * <p>The owner must be an actor or message adapter, not an {@code ask}. A waiter whose session
 * expires goes to the end of the line.
 */
public final class Lock {
  /** What the lock's actor takes. */
  public sealed interface Command {}

  /** Joins the line for so long at most. The owner hears the events of {@link Tenure}. */
  public record Acquire(Duration limit, ActorRef<Tenure> owner) implements Command {
    public Acquire {
      Recipe.checkLimit(limit);
    }
  }

  /** Releases the lock, or leaves the line. */
  public record Release(ActorRef<Tenure> owner) implements Command {}

  private Lock() {}

  public static Behavior<Command> create(ZooKeeperClient client, String path) {
    return Recipe.behavior(client, path, setup -> serving(new Tickets(setup)));
  }

  private static Behavior<Object> serving(Tickets tickets) {
    return tickets
        .receive()
        .onMessage(Acquire.class, it -> tickets.acquire(Ticket.EXCLUSIVE, it.limit(), it.owner()))
        .onMessage(Release.class, it -> tickets.release(it.owner()))
        .build();
  }
}
