package dev.troupe.zookeeper;

import dev.troupe.zookeeper.ZooKeeperEvent.Origin;

/**
 * A client's session (§2.1), which belongs to its newest connection.
 *
 * @param written the number of that connection's last write
 * @param heard the reading of the {@link SessionClock} from which its timeout counts
 */
record Session(
    long id,
    byte[] password,
    int timeoutMillis,
    Origin origin,
    String member,
    String client,
    long written,
    long heard) {

  Session heardAt(long time, long lastWrite) {
    return new Session(id, password, timeoutMillis, origin, member, client, lastWrite, time);
  }

  /** A little late, because log time may run faster than the clocks of servers and clients. */
  long deadline() {
    return heard + timeoutMillis + timeoutMillis / 16;
  }
}
