package dev.troupe.tx.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * What a transaction does at an entity, other than to read or to change its state.
 *
 * @param timer the name of the timer that it is about, or null
 * @param millis the time of day at which the timer is due, or else that of the sender
 */
public record EntityOrder(Kind kind, String timer, long millis) implements KryoMessage {
  public static final EntityOrder EXISTS = new EntityOrder(Kind.EXISTS, null, 0);
  public static final EntityOrder DELETE = new EntityOrder(Kind.DELETE, null, 0);

  public enum Kind {
    EXISTS,
    DELETE,
    SET,
    CANCEL,
    /** Takes the timer away if it is due. */
    FIRE,
    /** Lets the timer wait longer if it is due, since its body has failed. */
    POSTPONE
  }

  /** Whether it changes the entity. A deletion also takes the timers of one that does not exist. */
  public boolean writes(boolean found) {
    return kind == Kind.DELETE || (found && kind != Kind.EXISTS);
  }
}
