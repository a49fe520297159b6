package dev.troupe.raft.rules;

import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftLog;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.RaftMessage;

/**
 * Tells the members of two foundings apart, as pure functions. Their logs have other entries at the
 * same index and term, which Log Matching (§5.3) cannot see (etcd's cluster id).
 *
 * <p>A leader that knows no id puts a random one into an entry, and the first that is committed is
 * the group's. An id in the log's first entry is positive. A group that is older than ids gets a
 * negative one.
 */
public final class GroupIdRules {

  /** The outcome for a message. */
  public enum Verdict {
    TAKE,
    /** The receiver notes the sender's id, and takes the message. */
    ADOPT,
    /** As {@link #ADOPT}, without its log: that began with an id which was never committed. */
    START_OVER,
    /** The log is older than ids, so only the circumstances tell whether the id is its group's. */
    UNPROVEN,
    /** The sender must learn the id first. */
    TELL,
    FOREIGN
  }

  private GroupIdRules() {}

  /**
   * Judges a message by its sender's group id.
   *
   * @param heard the id that the sender knows
   */
  public static Verdict onMessage(RaftState state, long heard, RaftMessage message) {
    RaftLog log = state.log();
    if (heard == state.groupId()) {
      return Verdict.TAKE;
    } else if (log.lastIndex() == 0) { // nothing binds it, not even an id that it has heard before
      return StorageRules.provesLog(message) ? Verdict.ADOPT : Verdict.TAKE;
    } else if (heard == Entry.NO_GROUP_ID && !(message instanceof RaftMessage.GroupIs)) {
      // Such a reply answers what was sent before the id was committed.
      return message.isCounted() ? Verdict.TAKE : Verdict.TELL;
    } else if (state.groupId() != Entry.NO_GROUP_ID) {
      return Verdict.FOREIGN;
    }
    long first = log.baseIndex() == 0 ? log.entry(1).groupId() : Entry.NO_GROUP_ID;
    if (first != Entry.NO_GROUP_ID) {
      return first == heard ? Verdict.ADOPT : Verdict.START_OVER;
    }
    return heard < 0 ? Verdict.UNPROVEN : Verdict.FOREIGN;
  }
}
