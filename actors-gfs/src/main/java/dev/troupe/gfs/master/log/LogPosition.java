package dev.troupe.gfs.master.log;

import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.GfsEvent;

/**
 * The master's state after a durable event of its operation log.
 *
 * @param sequence the number of that event; 0 before the first
 */
public record LogPosition(Metadata state, long sequence) {

  /**
   * The position after one more event.
   *
   * @throws IllegalStateException unless the event is the next one
   */
  public LogPosition after(GfsEvent.Batch event, long itsSequence) {
    require(itsSequence - 1);
    return new LogPosition(state.after(event), itsSequence);
  }

  public void require(long expected) {
    if (sequence != expected) {
      throw new IllegalStateException(
          "GFS has its names up to event %s, and the operation log goes on behind event %s"
              .formatted(sequence, expected));
    }
  }
}
