package dev.troupe.gfs;

import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Tells simulated standbys that the log has grown, as the replicated journal tells real ones. */
final class WriteNotices {

  /** Tests rely on the exact runs of lower seeds, whose standbys poll. */
  static final long FIRST_SEED = 10_000_000;

  private CompletableFuture<Void> next = new CompletableFuture<>();
  private long sequence;

  private WriteNotices() {}

  /** All standbys with this behaviour are told when the master of one of them has written. */
  static Behavior<Standby.Command> standby(ActorContext<?> parent, Setup setup) {
    WriteNotices notices = new WriteNotices();
    return Behaviors.monitor(
        Standby.Command.class,
        parent.spawn(Behaviors.receiveMessage(notices::onCommand), "write-notices"),
        Standby.create(setup.settings(), setup.random(), () -> notices.next));
  }

  private Behavior<Standby.Command> onCommand(Standby.Command command) {
    if (command instanceof Standby.Written written && written.position().sequence() != sequence) {
      sequence = written.position().sequence();
      next.complete(null);
      next = new CompletableFuture<>();
    }
    return Behaviors.same();
  }
}
