package dev.troupe.zookeeper;

import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * How one member's server stands.
 *
 * @param dataBytes the data of all znodes
 * @param treeBytes what counts against {@code max-tree-bytes}
 * @param outstanding requests without a reply
 * @param overQuota writes of this member's clients that exceeded a soft quota
 * @param clients empty unless {@link Detail#CLIENTS} or more was asked for
 * @param ephemeralPaths by session; empty unless {@link Detail#PATHS} was asked for
 */
@InternalApi
public record ServerReport(
    long zxid,
    long znodes,
    long ephemerals,
    long dataBytes,
    long treeBytes,
    int connections,
    long outstanding,
    long watches,
    int watchedPaths,
    int watchingConnections,
    long overQuota,
    Packets packets,
    List<Client> clients,
    SortedMap<Long, List<String>> ephemeralPaths) {

  /** How much a report has. Each takes longer than the one before. */
  public enum Detail {
    SUMS,
    CLIENTS,
    PATHS
  }

  /** Packets, and the time from a request to its reply, since the start or the last reset. */
  public record Packets(
      long received, long sent, double minMillis, double meanMillis, double maxMillis) {}

  /**
   * One connection.
   *
   * @param session 0 while it is connecting
   * @param watchedPaths empty unless {@link Detail#PATHS} was asked for
   */
  public record Client(
      String address,
      long session,
      int timeoutMillis,
      long establishedMillis,
      int outstanding,
      Packets packets,
      List<String> watchedPaths) {}
}
