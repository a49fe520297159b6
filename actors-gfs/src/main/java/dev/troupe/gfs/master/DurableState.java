package dev.troupe.gfs.master;

import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.GfsEvent;

/**
 * The metadata after the last durable event, as the {@link MasterActor}'s state in Pekko
 * Persistence. It changes in place: Pekko keeps the first state for as long as the actor lives,
 * which would hold a second version of all metadata in the heap.
 */
final class DurableState {

  private LogPosition position;

  /** The metadata after the events that are being written; null during the recovery. */
  private Metadata decided;

  DurableState(LogPosition fromStandby) {
    this.position = fromStandby;
  }

  LogPosition position() {
    return position;
  }

  /** Precedes the write of the events that lead to these metadata. */
  void expect(Metadata next) {
    decided = next;
  }

  /** An event is applied once: by the standby, or when it is decided, or else here. */
  DurableState apply(GfsEvent.Batch event, long sequence) {
    if (decided != null) {
      position = new LogPosition(decided, sequence);
    } else if (sequence > position.sequence()) {
      position = position.after(event, sequence);
    }
    return this;
  }
}
