package dev.troupe.replicated;

import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.RaftStatus.RoleName;
import java.util.Optional;

/**
 * What this node's member has said last. It is news and no lock: the member may be deposed already.
 *
 * @param term in which this node leads; 0 if it does not
 * @param leader the member that leads, where known
 */
public record Leadership(long term, Optional<String> leader) implements SingletonHost.Command {
  static final Leadership UNKNOWN = new Leadership(0, Optional.empty());

  Leadership after(RaftNotice notice) {
    if (notice instanceof RaftNotice.RoleTaken taken) {
      return new Leadership(taken.role() == RoleName.LEADER ? taken.term() : 0, taken.leader());
    }
    return notice instanceof RaftNotice.Stopped ? UNKNOWN : this;
  }
}
