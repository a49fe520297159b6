package dev.troupe.mapreduce.chain;

import dev.troupe.kryo.KryoMessage;

/**
 * The one driver of a chain whose requests count.
 *
 * @param attempt its fencing token, counted from 1; or {@link #COMMAND}
 * @param commits the step that becomes the output; 0 until that is decided
 */
public record ChainDriver(int attempt, String node, int commits) implements KryoMessage {

  /** The attempt of a command or application that runs its chain itself, and has no successor. */
  public static final int COMMAND = -1;
}
