package dev.troupe.raft.role;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.rules.MembershipRules;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A node's member of a group that moves among nodes. While the group is elsewhere, the member is
 * empty and waits to be added, and the node's client is told who leads. Its calls keep their order
 * and run once (§8) through all such changes. Call it from one thread at a time.
 */
public final class MovableMember {
  private final ActorRef<Command> member;
  private final ActorRef<ClientCommand> client;
  private final GroupClient calls;
  private final BiConsumer<Map<String, String>, Optional<String>> locate;
  private volatile boolean away;
  private volatile boolean erased;

  public MovableMember(
      ActorRef<Command> member,
      ActorRef<ClientCommand> client,
      GroupClient calls,
      BiConsumer<Map<String, String>, Optional<String>> locate) {
    this.member = member;
    this.client = client;
    this.calls = calls;
    this.locate = locate;
  }

  public GroupClient client() {
    return calls;
  }

  /** A member that recovers its storage answers afterwards. */
  public void status(ActorRef<RaftStatus> replyTo) {
    member.tell(new MemberProtocol.GetStatus(replyTo));
  }

  /** Where nodes run now. The member also answers the clients of these nodes. */
  public void locate(Map<String, String> addresses, Optional<String> leader) {
    locate.accept(addresses, leader);
  }

  /** The client goes by this, not by the member. A wrong leader costs time and nothing else. */
  public void follow(Optional<String> leader, long term) {
    away = true;
    client.tell(new RaftClient.Follow(leader, term));
  }

  /** The client goes by the member again, as it does at first. */
  public void followMember() {
    if (away) {
      away = false;
      client.tell(RaftClient.FollowMember.INSTANCE);
    }
  }

  /** Whether the node has no part in the group, and nothing to tell of it. */
  public boolean isAbsent(RaftStatus status) {
    return away && !status.configuration().isMember(status.member());
  }

  /**
   * As {@code Raft.changeMembers}, but only while this member leads that term. If the group has
   * learners that are not among the voters, it only drops them, which ends an earlier change that
   * waits for them. So see whether {@link GroupAdmin.Done} names the voters.
   */
  public void changeVoters(
      long term, Map<String, String> voters, ActorRef<GroupAdmin.Reply> replyTo) {
    member.tell(new Change(term, Configuration.of(voters), replyTo));
  }

  /** As {@code Raft.transferLeadership}. */
  public void handOver(String target, ActorRef<GroupAdmin.Reply> replyTo) {
    member.tell(new AdminMessage.TransferLeadership(Optional.of(target), replyTo));
  }

  /**
   * Deletes the member's log, snapshots and state, unless the group has taken it in again.
   *
   * @param term of a leader that has committed a configuration without this member
   * @param index an entry that was committed when that configuration was the latest
   */
  public void erase(long term, long index) {
    member.tell(new Erase(term, index, () -> erased = true));
  }

  /** Whether an erasure has begun since the node's start. The member may ignore a request. */
  public boolean hasErased() {
    return erased;
  }

  private record Change(long term, Configuration target, ActorRef<GroupAdmin.Reply> replyTo)
      implements MemberControl.Request {
    @Override
    public Behavior<Command> at(Role role) {
      if (role.name() != RoleName.LEADER || role.me.state().term() != term) {
        replyTo.tell(new GroupAdmin.NotLeader(role.leader()));
        return role;
      }
      Configuration now = role.me.configuration();
      boolean strays = !target.voters().keySet().containsAll(now.learners().keySet());
      Configuration next = strays ? Configuration.of(now.voters()) : target;
      return role.onChangeMembers(new AdminMessage.ChangeMembers(next, replyTo));
    }
  }

  private record Erase(long term, long index, Runnable onBegin) implements MemberControl.Request {
    @Override
    public Behavior<Command> at(Role role) {
      boolean addedAgain = MembershipRules.addedAgain(role.me.state(), role.me.self(), term, index);
      // Leaders speak only to members, and a new one's log may not name it yet.
      if (addedAgain || role.me.hasHeardLeader()) {
        return role;
      }
      role.leave();
      onBegin.run();
      return Erasing.begin(role.me);
    }
  }
}
