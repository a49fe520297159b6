package dev.troupe.raft.apply;

import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.protocol.MemberProtocol;

/**
 * Told to the member by its applier.
 *
 * @param restoredIndex of the last snapshot that the applier was given
 * @param index the entry that it cannot apply; that very snapshot if it cannot restore it
 */
public record DivergenceFound(long restoredIndex, long index, SpeculativeMachine.Diverged cause)
    implements MemberProtocol.Command {

  public boolean inSnapshot() {
    return index == restoredIndex;
  }

  /** A snapshot whose reading has thrown gives no state that the operator could accept. */
  public boolean canBeAccepted() {
    return !inSnapshot() || cause.getCause() == null;
  }
}
