package dev.troupe.raft.role;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.member.RaftStorage;
import dev.troupe.raft.setup.RaftObserver;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream;

/** Sees what a member does, and publishes the notices of it. */
public final class NoticePublisher implements RaftObserver {

  private final ActorSystem<?> system;
  private final String group;
  private final Runnable onStopped;
  private final Runnable onCommit;
  private final Runnable onSpeculates;
  private Configuration configuration = Configuration.NONE;

  /**
   * @param onStopped to be run when the member has stopped for good
   */
  public NoticePublisher(
      ActorSystem<?> system,
      String group,
      Runnable onStopped,
      Runnable onCommit,
      Runnable onSpeculates) {
    this.onSpeculates = onSpeculates;
    this.onCommit = onCommit;
    this.system = system;
    this.group = group;
    this.onStopped = onStopped;
  }

  @Override
  public void recovered(String member, RaftState state) {
    publishMembers(member, state);
  }

  @Override
  public void became(String member, RoleName role, Optional<String> leader, RaftState state) {
    publish(new RaftNotice.RoleTaken(group, member, role, state.term(), leader));
  }

  @Override
  public void recorded(String member, RaftEvent event, RaftState state) {
    publishMembers(member, state);
    if (RaftStorage.cutsLog(event)) {
      boolean received = event instanceof RaftEvent.SnapshotInstalled;
      SnapshotMeta snapshot = state.snapshot();
      publish(
          new RaftNotice.SnapshotTaken(group, member, snapshot.index(), snapshot.size(), received));
      if (received) {
        onCommit.run();
      }
    }
  }

  @Override
  public void committed(String member, long firstIndex, List<Entry> entries) {
    onCommit.run();
  }

  /** It will be a follower. Until it has recovered, subscribers would take it for the leader. */
  @Override
  public void failedAsLeader(String member, long term) {
    publish(new RaftNotice.RoleTaken(group, member, RoleName.FOLLOWER, term, Optional.empty()));
  }

  @Override
  public void stopped(String member, String why) {
    onStopped.run();
    publish(new RaftNotice.Stopped(group, member, why));
  }

  @Override
  public void speculates(String member) {
    onSpeculates.run();
  }

  @Override
  public void diverged(String member, String why) {
    publish(new RaftNotice.Diverged(group, member, why));
  }

  private void publishMembers(String member, RaftState state) {
    if (state.configuration() != configuration) {
      configuration = state.configuration();
      publish(
          new RaftNotice.MembersChanged(group, member, configuration, state.configurationIndex()));
    }
  }

  private void publish(RaftNotice notice) {
    system.eventStream().tell(new EventStream.Publish<>(notice));
  }
}
