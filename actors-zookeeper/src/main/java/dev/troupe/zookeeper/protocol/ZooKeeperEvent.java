package dev.troupe.zookeeper.protocol;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/** What stands in the group's log. The tree and the sessions follow from these and log time. */
public sealed interface ZooKeeperEvent extends KryoMessage {

  /**
   * One connection of one server.
   *
   * @param server drawn at each start of a server, so that it takes no old entry for its own
   */
  record Origin(long server, long connection) {}

  /**
   * The settings of the proposing member that decide an outcome. They travel in the log, so that
   * members with different settings keep the same tree.
   *
   * @param containerGrace milliseconds, as is {@code containerUnused}
   */
  record Limits(long treeBytes, long containerGrace, long containerUnused) {}

  /**
   * A client opens a session, or takes its session to this connection.
   *
   * @param session 0 for a new one, which then gets the password
   * @param maxSessions no new session is opened beside so many
   */
  record Connected(
      Origin origin,
      long session,
      byte[] password,
      int timeoutMillis,
      int maxSessions,
      String member,
      String client)
      implements ZooKeeperEvent {}

  /**
   * A client writes.
   *
   * @param sequence counts the connection's writes from 1
   */
  record Written(
      Origin origin, long session, long sequence, List<Id> ids, Limits limits, Request.Write write)
      implements ZooKeeperEvent {}

  /**
   * A piece of a {@link Written} that is too long for one entry. The last piece executes it.
   *
   * @param sequence that of the write
   * @param number counts the pieces from 0
   */
  record Piece(Origin origin, long session, long sequence, int number, byte[] bytes, boolean last)
      implements ZooKeeperEvent {}

  /** A server has heard from these sessions' clients. */
  record Touched(long server, long number, long[] sessions) implements ZooKeeperEvent {}

  /**
   * A piece of a {@code Backup}. The last piece restores all of it, or nothing.
   *
   * @param restore the same in all pieces of one backup
   * @param number counts the pieces from 0
   */
  record Restored(long restore, int number, byte[] bytes, boolean last, Limits limits)
      implements ZooKeeperEvent {}

  /** A last piece that also gives an unchanged root the data and the ACL of the backup's. */
  record RestoredWithRoot(Restored last) implements ZooKeeperEvent {}
}
