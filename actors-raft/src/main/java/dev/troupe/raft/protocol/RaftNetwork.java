package dev.troupe.raft.protocol;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How messages reach the other nodes of a group, by their names. Nothing is promised: a message may
 * be lost, late, doubled or out of order.
 */
public interface RaftNetwork {

  /** Sends to a node's member of the group; a node may send to its own. */
  void toMember(String node, Object message);

  /**
   * The same for what is in no hurry, and may travel with the like of other groups: heartbeats, and
   * the answers to those that came so.
   */
  default void toMemberSoon(String node, Object message) {
    toMember(node, message);
  }

  /**
   * The same for the heartbeat to a follower that lacks nothing, and for its answer. The answer may
   * wait for its node's next beat.
   */
  default void toMemberWithBeat(String node, Object message) {
    toMemberSoon(node, message);
  }

  /**
   * Rings this member's heartbeat timer once, together with those of the node's other leaders.
   *
   * @return false if the member needs a timer of its own
   */
  default boolean remindAtBeat() {
    return false;
  }

  /**
   * The node has so many groups that what they send to {@link #toMemberSoon} does travel together.
   */
  default boolean gathers() {
    return false;
  }

  /**
   * The group shares its nodes with other busy groups. So its leader gathers commands until its
   * last entries are committed, and sends no message only to tell of a commit.
   */
  default boolean savesRounds() {
    return gathers();
  }

  /**
   * Whether a busy leader sends each entry only to a majority at once, and lets the other followers
   * lag by a few milliseconds.
   */
  default boolean isThrifty() {
    return false;
  }

  /**
   * Tells this node's member of the group something after a while, by a timer that all members of
   * the node share; up to a tenth of a heartbeat interval early.
   *
   * @return what takes that back; empty if the member has to see to it itself
   */
  default Optional<Runnable> remind(Object message, Duration after) {
    return Optional.empty();
  }

  /**
   * This node's member of the group has recovered.
   *
   * @return how many members of other groups the node has started that have not recovered yet
   */
  default int memberRecovered() {
    return 0;
  }

  /** Whether a node may run a member of the group, by the last look. Each call looks again. */
  default boolean mayRunMember(String node) {
    return false;
  }

  /** Whether all nodes understand a group's id, so that a leader may propose one. */
  default boolean hasGroupIds() {
    return false;
  }

  /** The member stops, since its folder is from another founding than those of the others. */
  default void onForeignFolder(String why) {}

  /** Sends to a node's client of the group. */
  void toClient(String node, Object message);

  /**
   * These nodes are in the group now, or may be.
   *
   * @param addresses of the ActorSystems that host them, by the nodes' names
   */
  default void know(SortedMap<String, String> addresses) {}
}
