package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.lock.LockMessage.Recover;
import dev.troupe.frangipani.lock.LockMessage.Recovered;
import dev.troupe.frangipani.lock.LockMessage.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays the logs of dead workstations when the lock server asks, beside the own work (§4). */
final class Recovery {
  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  private final LiveMount mount;
  private final Logs logs;
  private final Consumer<Step> toServer;
  private final Set<Long> underWay = new HashSet<>();

  Recovery(LiveMount mount, Consumer<Step> toServer) {
    this.mount = mount;
    this.toServer = toServer;
    logs = new Logs(mount.petal);
  }

  void onRecover(Recover dead) {
    if (underWay.add(dead.lease())) {
      logs.readDue(
          dead.slot(),
          found ->
              found
                  .filter(due -> due.lease() == dead.lease())
                  .ifPresentOrElse(due -> replay(dead, due), () -> end(dead)));
    }
  }

  private void replay(Recover dead, LogRecord due) {
    LOG.info(
        "lease {} replays {} blocks of the log of lease {}",
        mount.lease(),
        due.metadata().size(),
        dead.lease());
    Runnable erase = () -> logs.erase(dead.slot(), Layout.LOG_BLOCKS, () -> end(dead));
    logs.putInPlace(due.cuts(), due.data(), due.metadata(), () -> adopt(due.orphans(), erase));
  }

  private void adopt(List<Long> orphans, Runnable whenLogged) {
    mount.orphans().adopt(orphans);
    long writeBack = orphans.isEmpty() ? 0 : mount.writeBack.request();
    mount.when(() -> mount.writeBack.hasEnded(writeBack), whenLogged);
  }

  private void end(Recover dead) {
    underWay.remove(dead.lease());
    toServer.accept(new Recovered(dead.lease()));
  }

  boolean isIdle() {
    return underWay.isEmpty();
  }
}
