package dev.troupe.aurora.postgres;

import dev.troupe.aurora.Aurora;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.net.port.BufferBudget;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * What all connections of a port have in common.
 *
 * @param checksTypes whether all nodes write each time in its one spelling
 * @param sessions by the secret key with which a client cancels from another connection
 */
record PortState(
    Aurora aurora,
    Users users,
    PortSettings settings,
    Optional<ClientPortTls> tls,
    Optional<Scram.Keys> keys,
    BufferBudget budget,
    BooleanSupplier checksTypes,
    Map<Long, SqlSession> sessions) {

  private static final SecureRandom RANDOM = new SecureRandom();

  static PortState of(
      Aurora aurora, Users users, PortSettings settings, BooleanSupplier checksTypes)
      throws IOException {
    return new PortState(
        aurora,
        users,
        settings,
        settings.access().openTls("sql"),
        settings.password().map(Scram.Keys::of),
        new BufferBudget(PortSettings.SECTION, settings.maxBufferBytes()),
        checksTypes,
        new ConcurrentHashMap<>());
  }

  /** Returns its key. Clients show the first half as a process's number, so it is positive. */
  long register(SqlSession session) {
    long key;
    do {
      key = RANDOM.nextLong() >>> 1;
    } while (sessions.putIfAbsent(key, session) != null);
    return key;
  }

  void cancel(long key) {
    Optional.ofNullable(sessions.get(key)).ifPresent(SqlSession::cancel);
  }
}
