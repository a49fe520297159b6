package dev.troupe.frangipani.rescue;

import java.util.List;

/** Takes the changes that a workstation cannot keep. The workstation's actor calls it. */
public interface Rescue {
  /** Saves nothing. */
  Rescue NONE = new Rescue() {};

  /** The workstation goes on after a lost lease, with the changes of so many files. No waiting. */
  default void onReclaimed(int kept, List<LostChange> lost) {}

  /** More of a lost lease's changes have turned up, and cannot be kept. No waiting. */
  default void onLost(List<LostChange> lost) {}

  /** The workstation has ended. This returns when all is saved, since the JVM may end next. */
  default void onStop(List<LostChange> unwritten) {}

  /** Tells an operator of saved changes; empty if there are none. No waiting. */
  default String notice() {
    return "";
  }

  /** The number of paths in the {@link #notice}. */
  default int lostPaths() {
    return 0;
  }

  /** True while a loss is not yet saved. */
  default boolean isSaving() {
    return false;
  }
}
