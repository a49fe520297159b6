package dev.troupe.gfs;

/**
 * The master's state after a durable event of its operation log.
 *
 * @param sequence the number of that event; 0 before the first
 */
record LogPosition(MasterState state, long sequence) {

  /**
   * @throws IllegalStateException unless the event is the next one
   */
  LogPosition after(GfsEvent.Batch event, long itsSequence) {
    require(itsSequence - 1);
    return new LogPosition(state.after(event), itsSequence);
  }

  void require(long expected) {
    if (sequence != expected) {
      throw new IllegalStateException(
          "GFS has its names up to event %s, and the operation log goes on behind event %s"
              .formatted(sequence, expected));
    }
  }
}
