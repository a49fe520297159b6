package dev.troupe.raft.member;

import static dev.troupe.raft.log.Entry.NO_GROUP_ID;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.GroupIs;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A member's group id ({@code GroupIdRules}), and the members that have shown another. */
public final class GroupIdentity {

  private final Member me;
  private final RecentMembers foreign;

  GroupIdentity(Member me) {
    this.me = me;
    this.foreign = new RecentMembers(me);
  }

  /** Whether a leader should propose an id. */
  public boolean isLacking() {
    return me.state().groupId() == NO_GROUP_ID && me.setup().network().hasGroupIds();
  }

  /** The id for a leader's next entry. */
  public long propose() {
    boolean founds = me.log().lastIndex() == 0;
    if (founds) {
      adopt(NO_GROUP_ID);
    }
    return isLacking()
        ? (founds ? 1 : -1) * me.setup().random().nextLong(1, Long.MAX_VALUE)
        : NO_GROUP_ID;
  }

  void onCommitted(List<Entry> entries) {
    if (me.state().groupId() == NO_GROUP_ID) {
      entries.stream()
          .mapToLong(Entry::groupId)
          .filter(id -> id != NO_GROUP_ID)
          .limit(1)
          .forEach(this::adopt);
    }
  }

  public void adopt(long id) {
    if (id != me.state().groupId()) {
      me.record(new RaftEvent.GroupIdLearnt(id));
      me.flush();
    }
  }

  RaftMessage signed(RaftMessage message) {
    long id = me.state().groupId();
    return id == NO_GROUP_ID ? message : new RaftMessage.OfGroup(id, message);
  }

  /** Answers a message that is not taken, unless it is such an answer itself. */
  public void tell(RaftMessage refused) {
    if (!(refused instanceof GroupIs told && told.answers())) {
      me.send(refused.from(), new GroupIs(me.self(), true));
    }
  }

  public void onOwn(String member) {
    foreign.remove(member);
  }

  /** Asks all voters at once, so that a wrong folder is out before its node's other systems run. */
  public void onForeign(RaftMessage message) {
    tell(message);
    if (foreign.add(message.from())) {
      me.context().getLog().warn("{}", obstacle().orElseThrow());
      me.sendToVoters(new GroupIs(me.self(), false));
    }
  }

  /** Whether the voters of this member's founding are too few ever to elect a leader. */
  public boolean isOutnumbered() {
    Set<String> others = foreign.names();
    Configuration members = me.configuration();
    return !members.isEmpty() && !members.isQuorum(voter -> !others.contains(voter));
  }

  public Optional<String> obstacle() {
    Set<String> others = foreign.names();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("the folder of %s and those of %s are from different foundings of group %s, and hold"
                    + " different data. Start each node that has the wrong folder with its right"
                    + " one, or with an empty one")
                .formatted(me.self(), others, me.setup().group()));
  }
}
