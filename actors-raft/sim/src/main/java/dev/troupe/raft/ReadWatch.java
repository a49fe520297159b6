package dev.troupe.raft;

import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftNetwork;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Follows each query from its arrival at a member to its answer.
 *
 * <p>The answer must come from a state with all that was committed at the arrival (thesis §6.4).
 * Clients notice an older state only if it lacks an acknowledged write of the very key they read.
 *
 * <p>It also counts in which way queries were answered: under a lease no follower is heard between
 * the query and its answer.
 */
final class ReadWatch {

  private record Batch(String node, String client, long incarnation, long number) {}

  /**
   * @param heard how often its member had heard a follower when the batch came
   */
  private record Asked(boolean leading, long heard) {}

  private final Predicate<String> leads;
  private final RaftProperties properties;
  private final Map<Batch, Asked> asked = new HashMap<>();
  private final Map<Batch, Long> committedAtArrival = new HashMap<>();
  private final Map<String, Long> heard = new HashMap<>();
  private long byLease;
  private long confirmed;
  private long byFollowers;
  private Optional<String> violation = Optional.empty();

  /**
   * @param leads whether a node's member leads now
   */
  ReadWatch(Predicate<String> leads, RaftProperties properties) {
    this.leads = leads;
    this.properties = properties;
  }

  /** The first answer from a state that was too old. */
  Optional<String> violation() {
    return violation;
  }

  long byLease() {
    return byLease;
  }

  long confirmed() {
    return confirmed;
  }

  long byFollowers() {
    return byFollowers;
  }

  /** The same member, which is seen to receive. */
  Behavior<MemberProtocol.Command> receiving(String node, Behavior<MemberProtocol.Command> member) {
    return Behaviors.intercept(
        () ->
            new BehaviorInterceptor<MemberProtocol.Command, MemberProtocol.Command>(
                MemberProtocol.Command.class) {
              @Override
              public Behavior<MemberProtocol.Command> aroundReceive(
                  TypedActorContext<MemberProtocol.Command> context,
                  MemberProtocol.Command message,
                  ReceiveTarget<MemberProtocol.Command> target) {
                onReceived(node, message);
                return target.apply(context, message);
              }
            },
        member);
  }

  private void onReceived(String node, MemberProtocol.Command message) {
    if (message instanceof ClientMessage.Read read) {
      Batch batch = new Batch(node, read.client(), read.incarnation(), read.batch());
      asked.put(batch, new Asked(leads.test(node), heard.getOrDefault(node, 0L)));
      // Of a doubled batch, the answer may be to the first copy.
      committedAtArrival.putIfAbsent(batch, properties.committedIndex());
    } else if (message instanceof RaftMessage signed
        && signed.plain().isCounted()
        && !(signed.plain() instanceof RaftMessage.VoteReply)) {
      heard.merge(node, 1L, Long::sum);
    }
  }

  /**
   * The same network, on which a node's member is seen to answer.
   *
   * @param lease whether it uses one where it leads
   * @param votes sees what it sends to other members
   */
  RaftNetwork answering(String node, boolean lease, VoteWatch votes, RaftNetwork network) {
    return new RaftNetwork() {
      @Override
      public void toMember(String to, Object message) {
        votes.onSent(node, to, message);
        network.toMember(to, message);
      }

      @Override
      public boolean hasGroupIds() {
        return network.hasGroupIds();
      }

      @Override
      public boolean isThrifty() {
        return network.isThrifty();
      }

      @Override
      public void toClient(String client, Object message) {
        if (message instanceof ClientMessage.ReadAnswers answers) {
          Batch batch = new Batch(node, client, answers.incarnation(), answers.batch());
          onAnswered(batch, lease, answers.replies().size());
        } else if (message instanceof ClientMessage.ReplyPart part
            && part.query()
            && part.offset() == 0) {
          onAnswered(new Batch(node, client, part.incarnation(), part.number()), lease, 1);
        }
        network.toClient(client, message);
      }
    };
  }

  private void onAnswered(Batch batch, boolean lease, int queries) {
    checkState(batch);
    Asked question = asked.get(batch);
    if (!question.leading()) {
      byFollowers += queries;
    } else if (lease && question.heard() == heard.getOrDefault(batch.node(), 0L)) {
      byLease += queries;
    } else {
      confirmed += queries;
    }
  }

  private void checkState(Batch batch) {
    long needed = committedAtArrival.get(batch);
    long state = properties.appliedAtMost(batch.node());
    if (state < needed && violation.isEmpty()) {
      violation =
          Optional.of(
              (batch.node() + " answers a query with the entries up to " + state)
                  + (", but " + needed + " was committed when it came"));
    }
  }
}
