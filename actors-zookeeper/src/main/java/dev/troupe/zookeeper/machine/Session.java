package dev.troupe.zookeeper.machine;

import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import java.util.List;

/**
 * A client's session (§2.1), which belongs to its newest connection.
 *
 * @param written the number of that connection's last write
 * @param heard the reading of the {@link SessionClock} from which its timeout counts
 * @param pieces what the log has brought so far of that connection's next write
 */
public record Session(
    long id,
    byte[] password,
    int timeoutMillis,
    Origin origin,
    String member,
    String client,
    long written,
    long heard,
    List<byte[]> pieces) {

  Session heardAt(long time, long lastWrite) {
    return new Session(
        id, password, timeoutMillis, origin, member, client, lastWrite, time, pieces);
  }

  Session holding(List<byte[]> now) {
    return new Session(id, password, timeoutMillis, origin, member, client, written, heard, now);
  }

  /** A little late, because log time may run faster than the clocks of servers and clients. */
  long deadline() {
    return heard + timeoutMillis + timeoutMillis / 16;
  }
}
