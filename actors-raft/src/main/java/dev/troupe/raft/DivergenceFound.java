package dev.troupe.raft;

/**
 * Told to the member by its applier.
 *
 * @param restoredIndex of the last snapshot that the applier was given
 * @param index the entry that it cannot apply; that very snapshot if it cannot restore it
 */
record DivergenceFound(long restoredIndex, long index, SpeculativeMachine.Diverged cause)
    implements MemberProtocol.Command {

  boolean inSnapshot() {
    return index == restoredIndex;
  }

  /** A snapshot whose reading has thrown gives no state that the operator could accept. */
  boolean canBeAccepted() {
    return !inSnapshot() || cause.getCause() == null;
  }
}
