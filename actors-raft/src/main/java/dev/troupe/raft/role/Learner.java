package dev.troupe.raft.role;

import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Learner (thesis 4.2.1): gets the log like a follower, but has no say: it never stands for
 * election, and nobody counts it. So is every member that is not yet a voter of its group, or knows
 * that it has been removed, or has a storage that the log does not know ({@code StorageIds}).
 */
final class Learner extends Following {

  Learner(Member me, Optional<String> leader) {
    super(me, leader);
    me.announce(name(), leader);
  }

  @Override
  public RoleName name() {
    return RoleName.LEARNER;
  }

  @Override
  protected Behavior<Command> onTimeout(MemberProtocol.Timeout timeout) {
    return this;
  }
}
