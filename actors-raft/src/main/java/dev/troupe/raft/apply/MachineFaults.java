package dev.troupe.raft.apply;

import dev.troupe.raft.DiskStateMachine;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.raft.snapshot.CheckpointFiles;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Whose fault it is that a state machine, or its maker, has thrown. */
final class MachineFaults {

  private MachineFaults() {}

  /**
   * Makes an empty state machine.
   *
   * @throws StopsForGood.NoStateMachine if its maker throws, or returns none
   */
  static StateMachine make(RaftSetup setup) {
    try {
      StateMachine machine =
          Objects.requireNonNull(setup.stateMachine().get(), "its maker has returned null");
      if (machine instanceof DiskStateMachine != setup.diskMachine()) {
        throw new IllegalArgumentException(
            "a DiskStateMachine and GroupSpec.withDiskMachine() go together");
      }
      return machine;
    } catch (Throwable e) {
      requireOwn(e);
      throw new StopsForGood.NoStateMachine(setup, e);
    }
  }

  /**
   * Throws what the disk of a {@link DiskStateMachine} has reported. The member then starts again
   * from its checkpoint, so that another one can lead meanwhile.
   */
  static void requireWorkingDisk(RaftSetup setup, Throwable thrown) {
    if (setup.snapshots() instanceof CheckpointFiles files
        && thrown instanceof UncheckedIOException failed) {
      files.suspect = failed.getCause() instanceof StreamCorruptedException;
      throw failed;
    }
  }

  /**
   * Returns where the state machine is to blame: for any exception, for an assertion or a class
   * that it lacks, and for a recursion that is too deep, which depends on what it was given.
   *
   * @throws VirtualMachineError any other one, such as no memory: that is the JVM's, and may be
   *     nobody's fault here
   */
  static void requireOwn(Throwable thrown) {
    if (thrown instanceof VirtualMachineError ofTheJvm && !(thrown instanceof StackOverflowError)) {
      throw ofTheJvm;
    }
  }

  /** Runs a task on behalf of an actor, which then calls {@link #rethrow}. Null if it succeeds. */
  static Throwable thrownBy(Runnable task) {
    try {
      task.run();
      return null;
    } catch (Throwable e) {
      return e;
    }
  }

  static void rethrow(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    } else if (thrown != null) {
      throw thrown instanceof RuntimeException own ? own : new IllegalStateException(thrown);
    }
  }
}
