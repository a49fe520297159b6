package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.disk.StoredReplica;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads unreadable replicas again until they are replaced. The error may have been a passing one of
 * a cable or a controller, and the replica may be the last of its chunk.
 *
 * <p>A disk can take seconds to give up a bad sector, so one replica is read at a time, and each
 * after ever longer pauses.
 */
final class ReplicaRereads {

  /** In heartbeats; the master hears of the damage first, and mostly has a copy made by then. */
  private static final int FIRST_PAUSE = 2;

  private static final int LONGEST_PAUSE = 256;

  /**
   * @param pause in heartbeats
   */
  private record Turn(long nanos, int pause) {}

  private final World world;

  /** By handle. */
  private Map<Long, Turn> turns = new TreeMap<>();

  private boolean reading;

  ReplicaRereads(World world) {
    this.world = world;
  }

  /** Looks which replicas are unreadable, and reads those whose turn it is. */
  void check() {
    Map<Long, Turn> known = turns;
    turns = new TreeMap<>();
    for (Replica replica : world.damaged()) {
      if (replica.isUnreadable()) {
        turns.put(replica.handle, known.getOrDefault(replica.handle, after(FIRST_PAUSE)));
      }
    }
    next();
  }

  private Turn after(int pause) {
    return new Turn(world.now() + pause * world.settings.heartbeat().toNanos(), pause);
  }

  private void next() {
    if (reading) {
      return;
    }
    for (Map.Entry<Long, Turn> turn : turns.entrySet()) {
      Replica replica = world.replicas.get(turn.getKey());
      boolean due = world.now() - turn.getValue().nanos() >= 0;
      if (due && replica != null && replica.isUnreadable() && !replica.leaving) {
        turn.setValue(after(Math.min(LONGEST_PAUSE, 2 * turn.getValue().pause())));
        read(replica);
        return;
      }
    }
  }

  private void read(Replica replica) {
    reading = true;
    replica.change(
        replica.disk.store::readAgain,
        refusal -> {
          reading = false;
          StoredReplica stored = replica.stored();
          if (stored.version() > replica.version) {
            // Its log was unreadable at the start, so the master was told version 0.
            replica.version = stored.version();
            world.mustRegister = true;
          }
          next();
        });
  }
}
