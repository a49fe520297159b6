package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockEvent.Started;
import java.util.List;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** The lock server has read its journal. It sends nothing until its new epoch is durable. */
final class Starting implements LockServerState {
  private final LockServer server;

  Starting(LockServer server) {
    this.server = server;
  }

  /** The command itself is dropped: its sender repeats it. */
  @Override
  public Effect<LockEvent, ClerkTable> onCommand(LockServer.Command command) {
    return server.journal(List.of(new Started()), this::onEpochBegun);
  }

  private void onEpochBegun(ClerkTable table) {
    Clerks clerks = server.clerksOf(table);
    LockTable locks = new LockTable(clerks::tell);
    List<Long> earlier = table.rows().stream().map(Lease::id).toList();
    if (earlier.isEmpty()) {
      server.become(new Serving(server, clerks, locks));
    } else {
      server.become(new Recovering(server, clerks, locks, earlier));
    }
  }
}
