package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlSession;
import dev.troupe.net.users.Login;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A session that acts for a user: it can be kept from writing, and waits in that user's line. */
public interface WriteGuard {

  /** From now on asks before each statement that writes, or takes the turn to write. */
  void writeOnlyIf(BooleanSupplier mayWrite);

  /** From now on its statements wait for an engine behind this user's other ones. */
  default void takeTurnsAs(String user) {}

  /** Applies both to a session of {@code AuroraNode.client()}, and returns it. */
  static SqlSession restrict(SqlSession session, Optional<Login> user, BooleanSupplier mayWrite) {
    user.ifPresent(it -> ((WriteGuard) session).takeTurnsAs(it.name()));
    return restrict(session, mayWrite);
  }

  /** Applies {@link #writeOnlyIf} to a session of {@code AuroraNode.client()}, and returns it. */
  static SqlSession restrict(SqlSession session, BooleanSupplier mayWrite) {
    ((WriteGuard) session).writeOnlyIf(mayWrite);
    return session;
  }
}
