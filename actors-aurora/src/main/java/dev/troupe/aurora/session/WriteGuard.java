package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlSession;
import java.util.function.BooleanSupplier;
import org.apache.pekko.annotation.InternalApi;

/** A session that can be kept from writing, for a user who may only read. */
@InternalApi
public interface WriteGuard {

  /** From now on asks before each statement that writes, or takes the turn to write. */
  void writeOnlyIf(BooleanSupplier mayWrite);

  /** Applies {@link #writeOnlyIf} to a session of {@code AuroraNode.client()}, and returns it. */
  static SqlSession restrict(SqlSession session, BooleanSupplier mayWrite) {
    ((WriteGuard) session).writeOnlyIf(mayWrite);
    return session;
  }
}
