package dev.troupe.raft.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** What an operator asked at a member that does not lead, on its way to the leader and back. */
public sealed interface AdminMessage extends MemberProtocol.Command, KryoMessage {

  /**
   * Sent to whom the asked member believes to lead, which passes it on to nobody.
   *
   * @param from the member that was asked
   * @param number counts its questions
   * @param term in which the receiver is believed to lead; {@link #ANY_TERM} from nodes that do not
   *     say
   */
  @Growing
  record Ask(String from, long number, Wish wish, long term) implements AdminMessage {

    public static final long ANY_TERM = 0;

    public boolean isFor(long leaderTerm) {
      return term == ANY_TERM || term == leaderTerm;
    }
  }

  /** How it went, or that the receiver did not lead. */
  record Answer(long number, GroupAdmin.Reply reply) implements AdminMessage {}

  /** What is to be done. */
  sealed interface Wish extends KryoMessage {

    /** The same as a command of the leader. */
    MemberProtocol.Command with(ActorRef<GroupAdmin.Reply> replyTo);
  }

  /** {@link ChangeMembers}. */
  record SetMembers(Configuration target) implements Wish {
    @Override
    public MemberProtocol.Command with(ActorRef<GroupAdmin.Reply> replyTo) {
      return new ChangeMembers(target, replyTo);
    }
  }

  /**
   * Adds or removes some, whoever else is in the group when the leader comes to it.
   *
   * @param added voters with their addresses; one that is in the group already gets this address
   * @param removed voters and learners
   */
  record EditMembers(SortedMap<String, String> added, List<String> removed) implements Wish {
    @Override
    public MemberProtocol.Command with(ActorRef<GroupAdmin.Reply> replyTo) {
      return new AlterMembers(this, replyTo);
    }

    public Configuration of(Configuration current) {
      SortedMap<String, String> voters = new TreeMap<>(current.voters());
      SortedMap<String, String> learners = new TreeMap<>(current.learners());
      removed.forEach(voters::remove);
      removed.forEach(learners::remove);
      added.keySet().forEach(learners::remove);
      voters.putAll(added);
      return Configuration.of(voters, learners);
    }
  }

  /** {@link TransferLeadership}. */
  record Transfer(Optional<String> target) implements Wish {
    @Override
    public MemberProtocol.Command with(ActorRef<GroupAdmin.Reply> replyTo) {
      return new TransferLeadership(target, replyTo);
    }
  }

  /** Brings the group from its configuration to another one (§6). */
  record ChangeMembers(Configuration target, ActorRef<GroupAdmin.Reply> replyTo)
      implements MemberProtocol.Command {}

  /** Brings the group from whatever configuration it has to one with some more, or some less. */
  record AlterMembers(AdminMessage.EditMembers edit, ActorRef<GroupAdmin.Reply> replyTo)
      implements MemberProtocol.Command {}

  /**
   * Makes another member lead (thesis 3.10).
   *
   * @param target empty for the one that has most of the log
   */
  record TransferLeadership(Optional<String> target, ActorRef<GroupAdmin.Reply> replyTo)
      implements MemberProtocol.Command {}
}
