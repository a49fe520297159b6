package dev.troupe.zookeeper.admin;

import dev.troupe.raft.RaftStatus;
import dev.troupe.zookeeper.ServerReport;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.SessionInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one answer is made of.
 *
 * @param sessions empty unless the command needs them
 * @param port of the clients; -1 before it is open
 * @param measured further values for {@code mntr}, by their keys without {@code zk_}
 */
record Survey(
    ServerReport server,
    RaftStatus raft,
    List<SessionInfo> sessions,
    ZooKeeperSettings settings,
    int port,
    Instant time,
    Map<String, ? extends Number> measured) {

  /** The release of ZooKeeper whose protocol this is. Tools choose their parser by it. */
  static final String VERSION = "3.9.5-troupe";

  static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

  static boolean serves(RaftStatus member) {
    return member.leader().isPresent()
        && member.loading().isEmpty()
        && member.configuration().isMember(member.member());
  }

  String mode() {
    return switch (raft.role()) {
      case LEADER -> "leader";
      case LEARNER -> "observer";
      default -> "follower";
    };
  }

  /** Tools want a number: the member's place among the names of all, from 1; -1 for none. */
  int idOf(String member) {
    SortedMap<String, String> all = raft.configuration().members();
    return all.containsKey(member) ? all.headMap(member).size() + 1 : -1;
  }

  /** The paths that each session watches. */
  SortedMap<Long, List<String>> watchesBySession() {
    SortedMap<Long, List<String>> watches = new TreeMap<>();
    for (ServerReport.Client client : server.clients()) {
      if (!client.watchedPaths().isEmpty()) {
        watches.put(client.session(), client.watchedPaths());
      }
    }
    return watches;
  }

  /** The sessions that watch each path. */
  SortedMap<String, List<Long>> watchesByPath() {
    SortedMap<String, List<Long>> watches = new TreeMap<>();
    watchesBySession()
        .forEach(
            (session, paths) ->
                paths.forEach(
                    path -> watches.computeIfAbsent(path, any -> new ArrayList<>()).add(session)));
    return watches;
  }

  /** The sessions by the second in which they end if their clients are silent, in epoch millis. */
  SortedMap<Long, List<Long>> expiries() {
    SortedMap<Long, List<Long>> expiries = new TreeMap<>();
    for (SessionInfo session : sessions) {
      long second = time.plusMillis(session.expiresInMillis()).getEpochSecond() + 1;
      expiries.computeIfAbsent(second * 1000, any -> new ArrayList<>()).add(session.id());
    }
    return expiries;
  }

  static String hex(long id) {
    return "0x" + Long.toHexString(id);
  }
}
