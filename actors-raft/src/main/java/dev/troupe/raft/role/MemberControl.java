package dev.troupe.raft.role;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.transport.PekkoNetwork;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Controls a node's member for a host that learns the voters only after the member's start. */
public final class MemberControl {

  /** Runs on the member's thread, in whichever role it has. */
  public interface Request extends Command {
    Behavior<Command> at(Role role);
  }

  private final ActorRef<Command> member;
  private final PekkoNetwork network;

  public MemberControl(ActorRef<Command> member, PekkoNetwork network) {
    this.member = member;
    this.network = network;
  }

  /** Lets the member's status say why the host does not {@link #found} the group yet. */
  public void explain(String obstacle) {
    Request request =
        role -> {
          role.me.founding().explain(obstacle);
          return role;
        };
    member.tell(request);
  }

  /**
   * Gives a joining member the group's first voters, of which the caller knows that none has a log.
   * A member that knows any voters ignores it.
   */
  public void found(Map<String, String> voters) {
    member.tell(new Found(Configuration.of(voters)));
  }

  /** Lets the member answer a node that neither its settings nor its log name. */
  public void introduce(String name, String address) {
    network.introduce(name, address);
  }

  /** These addresses count in place of the log's, until the next call. */
  public void route(Map<String, String> addresses) {
    network.route(addresses);
  }

  /**
   * Changes the members if this one leads. The edit sees the latest configuration, so it undoes no
   * other change.
   */
  public void edit(UnaryOperator<Configuration> edit, ActorRef<GroupAdmin.Reply> replyTo) {
    member.tell(new Edit(edit, replyTo));
  }

  private record Found(Configuration first) implements Request {
    @Override
    public Behavior<Command> at(Role role) {
      role.me.found(first);
      return role.settle();
    }
  }

  private record Edit(UnaryOperator<Configuration> edit, ActorRef<GroupAdmin.Reply> replyTo)
      implements Request {
    @Override
    public Behavior<Command> at(Role role) {
      if (role.name() != RaftStatus.RoleName.LEADER) {
        replyTo.tell(new GroupAdmin.NotLeader(role.leader()));
        return role;
      }
      return role.onChangeMembers(
          new AdminMessage.ChangeMembers(edit.apply(role.me.configuration()), replyTo));
    }
  }
}
