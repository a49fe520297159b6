package dev.troupe.frangipani.lock;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/** How a lock is held; a later mode includes the earlier ones. */
@InternalApi
public enum Mode implements KryoMessage {
  NONE,
  /**
   * Beyond the paper: hinders nobody and permits no caching, but keeps a deleted file for its
   * readers.
   */
  OPEN,
  SHARED,
  EXCLUSIVE;

  public boolean covers(Mode other) {
    return compareTo(other) >= 0;
  }

  public Mode max(Mode other) {
    return covers(other) ? this : other;
  }

  /** The most that others may hold while this is granted. */
  Mode tolerated() {
    return this == EXCLUSIVE ? OPEN : SHARED;
  }
}
