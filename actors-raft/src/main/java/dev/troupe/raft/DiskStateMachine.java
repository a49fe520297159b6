package dev.troupe.raft;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/**
 * A state machine whose state lives in files, and may be far larger than the heap (thesis 5.2).
 * Start its group with {@link GroupSpec#withDiskMachine}.
 *
 * <p>Its snapshots are checkpoints: folders that share their unchanged files by hard links. So a
 * snapshot costs what has changed, and a start costs a link for each file. The bytes of a
 * checkpoint are streamed only to a member that needs them. The machine need sync nothing: after a
 * crash it gets its last checkpoint, and the log behind it.
 *
 * <p>Where its disk fails, a command or query throws {@link java.io.UncheckedIOException}. The
 * member then starts again from that checkpoint. If the cause is a {@link
 * java.io.StreamCorruptedException}, it checks all files first, and stops for good if one is
 * damaged.
 */
public interface DiskStateMachine extends StateMachine {

  /**
   * Opens the state. Called before all else, and again after {@link #close}.
   *
   * @param folder the machine's own until it is closed: empty, or with the files of a checkpoint
   * @return how far the state is: the index of that checkpoint, or 0
   */
  long open(Path folder) throws IOException;

  /**
   * Makes the folder and puts the state of this moment into it, as plain files. Commands wait
   * meanwhile.
   *
   * @param index of the last entry that was applied; {@link #open} has to return it
   */
  void checkpoint(Path folder, long index) throws IOException;

  /**
   * Whether the name stands for the same bytes until the machine is closed; other files are copied.
   */
  boolean isImmutable(String file);

  /** Lets go of the folder, which is then deleted. */
  void close();

  /** Not called. */
  @Override
  default Capture capture() {
    throw new UnsupportedOperationException("a state on disk has checkpoints");
  }

  /** Not called. */
  @Override
  default void restore(InputStream in) {
    throw new UnsupportedOperationException("a state on disk has checkpoints");
  }
}
