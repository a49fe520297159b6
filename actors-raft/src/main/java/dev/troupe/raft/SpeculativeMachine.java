package dev.troupe.raft;

import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * A state machine whose code may change between two runs of one log. The leader runs each batch of
 * commands before it appends them, behind an entry with their outcomes. So no outcome is
 * acknowledged that the log lacks, and a member that comes to another one notices.
 *
 * <p>{@link #apply}, {@link #expect} and {@link #restore} may throw {@link Diverged}.
 */
@InternalApi
public interface SpeculativeMachine extends StateMachine {

  /** Lets a member know the kind of its machine before the applier has made one. */
  interface Maker extends Supplier<StateMachine> {}

  /** A command as it enters the log, and the reply that {@link #apply} will give to it. */
  record Execution(byte[] command, byte[] reply) {}

  /** This member cannot come to the acknowledged state. The message names the cause. */
  final class Diverged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Diverged(String why, Throwable cause) {
      super(why, cause);
    }
  }

  /** Runs a command that is to stand at this index, after all that were speculated before. */
  Execution speculate(long index, long timeMillis, byte[] command);

  /** Likewise runs the command of the timer at the {@link #nextDeadline}, which has come. */
  Execution fireTimer(long index, long timeMillis);

  /** Precedes {@link #outcomes}. False if the batch is to be abandoned, and run once more. */
  boolean confirmBatch();

  /** Ends a batch, and returns its outcomes for the entry before its first one. */
  byte[] outcomes(long index);

  /** Whether the last outcomes lack the state, because it is too large to be read each time. */
  boolean isUnchecked();

  /** Undoes the commands that were speculated and are not applied. */
  void abandon();

  /** Applies the entry with the outcomes of the commands that follow. */
  void expect(long index, byte[] outcomes);

  /** Whether the state may be shown: it is neither ahead of the log nor inside a batch. */
  boolean isSettled();

  /** While this is on, the outcomes of this member's code count instead of the recorded ones. */
  void acceptChanges(boolean accepts);

  /** Whether it has come to want a snapshot since the last call. */
  boolean takeSnapshotWish();

  /** A snapshot of the entries up to this index is on disk. */
  void onSnapshot(long index);
}
