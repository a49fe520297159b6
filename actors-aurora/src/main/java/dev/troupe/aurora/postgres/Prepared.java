package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.Signature;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A connection's statements and portals by their names. Only the empty name may be given again. */
final class Prepared {
  private static final int MAX_PORTALS = 1_000;
  private static final int MAX_NAME = 256;
  private static final int MAX_REMEMBERED = 256;

  private final Map<String, Statement> statements = new HashMap<>();
  private final Map<String, Portal> portals = new HashMap<>();
  private final Map<Integer, ColumnType[]> lastTypes = new HashMap<>();
  private long statementBytes;

  long bytes() {
    long bytes = statementBytes;
    for (Portal portal : portals.values()) {
      bytes += portal.bytes();
    }
    return bytes;
  }

  void add(String name, Statement statement) {
    checkFree(name, statements, "42P05", "prepared statement");
    closeStatement(name);
    statements.put(name, statement);
    statementBytes += statement.bytes();
  }

  void add(String name, Portal portal) {
    checkFree(name, portals, "42P03", "portal");
    if (!name.isEmpty() && portals.size() >= MAX_PORTALS) {
      throw new PgError("54000", "a transaction has at most " + MAX_PORTALS + " open portals");
    }
    closePortal(name);
    portals.put(name, portal);
  }

  private static void checkFree(String name, Map<String, ?> taken, String state, String what) {
    if (name.length() > MAX_NAME) {
      throw new PgError("42622", "a name has at most " + MAX_NAME + " characters");
    }
    if (!name.isEmpty() && taken.containsKey(name)) {
      throw new PgError(state, what + " \"" + name + "\" already exists");
    }
  }

  Statement statement(String name) {
    return found(statements, name, "26000", "prepared statement");
  }

  Portal portal(String name) {
    return found(portals, name, "34000", "portal");
  }

  private static <T> T found(Map<String, T> all, String name, String state, String what) {
    T found = all.get(name);
    if (found == null) {
      throw new PgError(state, what + " \"" + name + "\" does not exist");
    }
    return found;
  }

  /**
   * Notes the types that a statement's values have had. pgjdbc runs a text four times, and may then
   * ask for its types before it runs; a number from JSON must not turn into text at that point.
   */
  void remember(Statement statement) {
    if (lastTypes.size() == MAX_REMEMBERED) {
      lastTypes.remove(lastTypes.keySet().iterator().next());
    }
    lastTypes.put(statement.text.hashCode(), statement.types);
  }

  /** Gives a statement its columns before it has run. */
  void foresee(Statement statement, Signature signature, boolean unbound) {
    // Used once, so that a guess which proves wrong is not made again.
    statement.foresee(signature, lastTypes.remove(statement.text.hashCode()), unbound);
  }

  void closeStatement(String name) {
    Statement closed = statements.remove(name);
    statementBytes -= closed == null ? 0 : closed.bytes();
  }

  void closeStatements() {
    statements.clear();
    statementBytes = 0;
  }

  void closePortal(String name) {
    Optional.ofNullable(portals.remove(name)).ifPresent(Portal::close);
  }

  void closePortals() {
    stopQueries();
    portals.clear();
  }

  void stopQueries() {
    portals.values().forEach(Portal::close);
  }
}
