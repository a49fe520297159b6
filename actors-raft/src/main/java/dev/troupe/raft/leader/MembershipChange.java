package dev.troupe.raft.leader;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.rules.MembershipRules;
import dev.troupe.raft.rules.StorageRules;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A leader's way from one configuration to another (§6, thesis 4), one appended configuration after
 * the other, each only once the one before it is committed. A joint configuration that an earlier
 * leader left behind is brought to its end in the same way.
 */
public final class MembershipChange {

  private final Member me;
  private final long firstIndex;
  private final Replicator replicator;
  private final Consumer<Configuration> append;
  private Configuration target;
  private ActorRef<GroupAdmin.Reply> replyTo;
  private long deadline;

  /**
   * @param firstIndex of the leader's term
   */
  public MembershipChange(
      Member me, long firstIndex, Replicator replicator, Consumer<Configuration> append) {
    this.me = me;
    this.firstIndex = firstIndex;
    this.replicator = replicator;
    this.append = append;
  }

  public void begin(AdminMessage.ChangeMembers ask) {
    if (target != null && isCommitted()) {
      MembershipRules.withdrawn(me.configuration(), target, ask.target())
          .map(
              voter -> voter + " was removed before it had caught up: does it run at that address?")
          .ifPresent(why -> end(new GroupAdmin.Refused(why)));
    }
    Optional<GroupAdmin.Reply> hindrance =
        target != null
            ? Optional.of(new GroupAdmin.Refused("another change is under way"))
            : MembershipRules.hindrance(me.state(), me.commitIndex(), firstIndex, ask.target());
    if (hindrance.isPresent()) {
      ask.replyTo().tell(hindrance.get());
      return;
    }
    if (!ask.target().isQuorum(replicator::counts)) { // nobody could ever take them in
      ask.replyTo()
          .tell(new GroupAdmin.NotYet("too many voters have a storage that is not taken in yet"));
      return;
    }
    target = StorageIds.without(ask.target());
    replyTo = ask.replyTo();
    deadline = me.now() + me.settings().membership().catchUpTimeout().toNanos();
    step();
  }

  /** Goes on as far as it may; to be called whenever more is committed or has been replicated. */
  public void step() {
    if (target == null && !me.configuration().isJoint()) {
      return;
    }
    if (!isCommitted()) {
      return;
    }
    Configuration current = me.configuration();
    if (current.equals(target)) {
      end(new GroupAdmin.Done(current));
      return;
    }
    Optional<Configuration> next =
        MembershipRules.next(current, target == null ? current : target, replicator::mayVote);
    if (next.isPresent()) {
      append.accept(StorageRules.change(me.state(), next.get(), replicator::storage));
    } else if (me.now() - deadline > 0) {
      end(new GroupAdmin.Refused("new voters did not catch up in time; they stay learners"));
    }
  }

  /**
   * One step towards taking in the storages that have caught up; to be called now and then. Its
   * entry also brings an id to a group that lacks one.
   */
  public void admitStorages() {
    Map<String, Long> waiting = replicator.waitingStorages();
    if ((!waiting.isEmpty() || me.groupId().isLacking()) && isCommitted()) {
      append.accept(StorageRules.admit(me.state(), waiting));
    }
  }

  private boolean isCommitted() {
    return me.commitIndex() >= firstIndex && me.commitIndex() >= me.state().configurationIndex();
  }

  /** The leader steps down: whether the change will be completed is the next one's affair. */
  public void abandon() {
    if (target != null) {
      end(
          new GroupAdmin.Unknown(
              "the leader stepped down; the group's status says which configuration it has"));
    }
  }

  private void end(GroupAdmin.Reply reply) {
    target = null;
    replyTo.tell(reply);
  }
}
