package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Element;

/**
 * Bounds the work of one log entry on collections, during which all other clients wait. It counts
 * and does not time, because all members must refuse the same commands.
 */
public final class Effort {
  /** The unit is a look at one element, which takes up to about 30 ns. */
  private static final long MAX = 200_000_000;

  private static final long MAX_UNMEASURED = 6_000_000;

  static final int LOOKUP = 15;
  static final int CHANGE = 30;

  /** To hash so many bytes of a name takes one unit. */
  private static final int BYTES_PER_UNIT = 16;

  private long max = MAX_UNMEASURED;
  private long spent;

  /** The work of one step, such as {@link #LOOKUP}, that reads the name of a stored member. */
  static long on(Element member, int step) {
    return (long) step + member.name().length / BYTES_PER_UNIT;
  }

  /** See {@link Revision#MEASURED_LIMITS}. */
  public void reset(boolean measured) {
    max = measured ? MAX : MAX_UNMEASURED;
    spent = 0;
  }

  /** Counts work that is about to be done. Refused work is not counted. */
  public void charge(long units) throws CommandException {
    require(units);
    spent += units;
  }

  void require(long units) throws CommandException {
    if (units < 0 || units > max - spent) {
      throw CommandException.refusal(
          "TOOLARGE the command would hold up the store for too long; take fewer elements at a time; not executed");
    }
  }
}
