package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.wire.PgError;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds a connection's statements back after a refused SET on which their meaning depends. psql and
 * the hooks of pools go on after the error, and would change other tables than they mean.
 */
final class RefusedSettings {
  private static final Set<String> DECISIVE =
      Set.of(
          "search_path",
          "role",
          "session_authorization",
          "standard_conforming_strings",
          "transaction_read_only",
          Variables.READ_ONLY);

  private final SortedSet<String> names = new TreeSet<>();
  private final Set<String> ofTransaction = new TreeSet<>();

  void add(String name, boolean inTransaction) {
    if (DECISIVE.contains(name) && names.add(name) && inTransaction) {
      ofTransaction.add(name);
    }
  }

  void transactionEnds(boolean commit) {
    if (!commit) {
      names.removeAll(ofTransaction);
    }
    ofTransaction.clear();
  }

  /** Whether it had been refused. */
  boolean remove(String name) {
    return names.remove(name);
  }

  void clear() {
    names.clear();
  }

  void requireNone() {
    if (!names.isEmpty()) {
      throw new PgError(
          "55000",
          "SET %1$s was refused, so this statement might not do what it means; RESET %1$s goes on without it"
              .formatted(names.first()));
    }
  }
}
