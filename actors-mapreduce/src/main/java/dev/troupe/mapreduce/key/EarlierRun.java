package dev.troupe.mapreduce.key;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableWrite;
import java.util.OptionalLong;

/**
 * A run that a command may be repeating.
 *
 * @param input its {@link InputDigest}, if that was recorded
 */
public record EarlierRun(State state, OptionalLong input) {
  public static final EarlierRun NONE = new EarlierRun(State.ABSENT, OptionalLong.empty());

  /** Tells whether the table still has the run's rows. */
  public enum State {
    /** There was no such run, or the table was deleted, or rolled back to a time before it. */
    ABSENT,
    PRESENT,
    /** They were removed or replaced, perhaps by a correction that a repeat would double. */
    CHANGED
  }

  /**
   * Whether a run with its key is skipped. Throws an {@link InvalidJobException} if it may not run
   * either.
   */
  public boolean isRepeatedBy(TableWrite write) {
    String key = write.key().orElseThrow();
    OptionalLong now = InputDigest.in(write.parameters());
    if (state == State.CHANGED) {
      throw new InvalidJobException(
          ("the key '%s' has written to %s, but those rows may since have been replaced, rewritten or removed, so nothing was run;"
                  + " if the table needs them, repeat the command with a new key")
              .formatted(key, write.table()));
    } else if (state == State.PRESENT
        && input.isPresent()
        && now.isPresent()
        && InputDigest.differs(input.getAsLong(), now.getAsLong())) {
      throw new InvalidJobException(
          ("the key '%s' has written to %s, but its input has changed since, so nothing was run; repeat the command after a rollback, or once"
                  + " the output is deleted; or replace those rows with --mode and a new key")
              .formatted(key, write.table()));
    }
    return state == State.PRESENT;
  }

  /** Likewise for a command without a key, whose name covers its input. */
  public boolean isRepeatedByCommand(TableWrite write) {
    if (state != State.PRESENT) {
      throw new InvalidJobException(
          ("the same command has appended the same input to %s before it died, but those rows may since have been replaced or"
                  + " removed, so nothing was run; if the table needs them, repeat the command with a --key")
              .formatted(write.table()));
    }
    return true;
  }
}
