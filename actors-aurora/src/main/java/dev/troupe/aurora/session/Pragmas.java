package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.engine.Flag;
import dev.troupe.aurora.engine.Variables;

/**
 * Decides when a session's pragmas take effect. SQLite silently ignores {@code foreign_keys} within
 * a transaction, and a table that is then rebuilt takes the rows that refer to it along.
 */
final class Pragmas {
  private volatile boolean foreignKeysAtEnd;

  Context set(Context context, Flag flag, boolean on) {
    Variables wanted = context.variables().with(flag, on);
    if (flag != Flag.FOREIGN_KEYS || !context.phase().isHeld()) {
      return context.with(wanted);
    }
    if (!on && !wanted.equals(context.variables())) {
      throw new SqlException(
          SqlException.Reason.REFUSED,
          "PRAGMA foreign_keys = OFF cannot take effect in the middle of a transaction: send it before BEGIN");
    }
    // Drizzle's migrations say ON between two rebuilds, and rely on its not acting yet.
    foreignKeysAtEnd = on;
    return context;
  }

  Context afterTransaction(Context context) {
    Variables next = context.variables().with(Flag.DEFER_FOREIGN_KEYS, false);
    next = foreignKeysAtEnd ? next.with(Flag.FOREIGN_KEYS, true) : next;
    foreignKeysAtEnd = false;
    return context.with(next);
  }
}
