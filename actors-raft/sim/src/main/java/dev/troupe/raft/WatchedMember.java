package dev.troupe.raft;

import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.role.NoticePublisher;
import dev.troupe.raft.setup.RaftObserver;
import java.util.Optional;

/** Publishes a member's notices, which arrive later, and tells a watcher at once. */
final class WatchedMember implements RaftObserver {
  private final NoticePublisher notices;
  private final SimulatedMember.Watcher watcher;
  private long ledTerm;

  WatchedMember(NoticePublisher notices, SimulatedMember.Watcher watcher) {
    this.notices = notices;
    this.watcher = watcher;
  }

  @Override
  public void recovered(String member, RaftState state) {
    notices.recovered(member, state);
  }

  @Override
  public void became(String member, RoleName role, Optional<String> leader, RaftState state) {
    notices.became(member, role, leader, state);
    ledTerm = role == RoleName.LEADER ? state.term() : 0;
    tell(state);
  }

  @Override
  public void recorded(String member, RaftEvent event, RaftState state) {
    notices.recorded(member, event, state);
    tell(state);
  }

  private void tell(RaftState state) {
    if (ledTerm > 0 && ledTerm == state.term()) {
      watcher.leads(ledTerm, state.configuration());
    }
  }

  @Override
  public void erases(String member) {
    watcher.erased();
  }

  @Override
  public void diverged(String member, String why) {
    notices.diverged(member, why);
  }

  @Override
  public void stopped(String member, String why) {
    notices.stopped(member, why);
  }
}
