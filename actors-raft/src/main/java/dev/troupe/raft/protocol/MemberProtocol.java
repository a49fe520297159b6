package dev.troupe.raft.protocol;

import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** What a member accepts from its own node, and what it tells that node. */
public final class MemberProtocol {

  private MemberProtocol() {}

  /** All that a member accepts. */
  public interface Command {}

  /** Timers. */
  public enum Timeout implements Command {
    /** Of a pre-candidate or a candidate. */
    ELECTION,
    /** To look whether a follower has heard of its leader. */
    SILENCE,
    HEARTBEAT,
    DEADLINE,
    /** To look after a round of confirmations that takes long. */
    ROUND,
    /** Ends a period of {@code Pacing}. */
    PACING,
    /** Sent to itself by a leader that has no say in its group any more. */
    REMOVED
  }

  /** Sent to itself behind what is in the mailbox already: that goes out together. */
  public enum Flush implements Command {
    INSTANCE
  }

  /** Asks how this member stands. */
  public record GetStatus(ActorRef<RaftStatus> replyTo) implements Command {}

  /**
   * How a member's place in its group has changed.
   *
   * @param leader the leader of this term, where known
   */
  public record RoleChanged(String member, RoleName role, long term, Optional<String> leader)
      implements ClientCommand {}

  /** The storage could not write or read; the member starts again from what is on disk. */
  public static final class StorageFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StorageFailed(String member) {
      super("the storage of " + member + " has stopped; see the log of the journal for its reason");
    }
  }
}
