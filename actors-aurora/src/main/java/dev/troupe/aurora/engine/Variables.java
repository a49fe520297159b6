package dev.troupe.aurora.engine;

/**
 * What SQLite keeps for each connection. Sessions share connections, so each call brings its own.
 *
 * @param flags a bit for each {@link Flag} that is on
 */
public record Variables(int flags, long lastInsertRowid, long changes, long totalChanges) {
  /** Those of a new session. It checks foreign keys, as libSQL and PostgreSQL do. */
  public static final Variables INITIAL = new Variables(Flag.FOREIGN_KEYS.bit(), 0, 0, 0);

  /** With one flag set. */
  public Variables with(Flag flag, boolean on) {
    int next = on ? flags | flag.bit() : flags & ~flag.bit();
    return new Variables(next, lastInsertRowid, changes, totalChanges);
  }
}
