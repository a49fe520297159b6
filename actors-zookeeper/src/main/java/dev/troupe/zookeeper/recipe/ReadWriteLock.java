package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.ZooKeeperClient;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A lock for many readers or one writer (§2.4, "Read/Write Locks"). A reader waits only for the
 * writers before it, so no writer starves. A {@link Lock} on the same path counts as a writer.
 *
 * <p>Readers that hold the lock together have different tokens, so compare a reader's token only
 * with writers' tokens.
 */
public final class ReadWriteLock {
  /** What the lock's actor takes. */
  public sealed interface Command {}

  /** Joins the line as a reader, for so long at most. */
  public record AcquireRead(Duration limit, ActorRef<Tenure> owner) implements Command {
    public AcquireRead {
      Recipe.checkLimit(limit);
    }
  }

  /** Joins the line as a writer, for so long at most. */
  public record AcquireWrite(Duration limit, ActorRef<Tenure> owner) implements Command {
    public AcquireWrite {
      Recipe.checkLimit(limit);
    }
  }

  /** Releases the lock, or leaves the line. */
  public record Release(ActorRef<Tenure> owner) implements Command {}

  private ReadWriteLock() {}

  public static Behavior<Command> create(ZooKeeperClient client, String path) {
    return Recipe.behavior(client, path, setup -> serving(new Tickets(setup)));
  }

  private static Behavior<Object> serving(Tickets tickets) {
    return tickets
        .receive()
        .onMessage(AcquireRead.class, it -> tickets.acquire(Ticket.SHARED, it.limit(), it.owner()))
        .onMessage(
            AcquireWrite.class, it -> tickets.acquire(Ticket.EXCLUSIVE, it.limit(), it.owner()))
        .onMessage(Release.class, it -> tickets.release(it.owner()))
        .build();
  }
}
