package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Elects one of the candidates: the first in the line of §2.4's lock leads. A candidate hears the
 * events of {@link Tenure}. It stands again after it has lost or resigned, until it or this actor
 * stops, or until it hears a {@link Failure}.
 */
public final class LeaderElection extends OneAtATime<LeaderElection.GetLeader> {
  /** What the election's actor takes. */
  public sealed interface Command {}

  /** Goes to the end of the line. */
  public record Resign() implements Command {}

  /** Asks who is first in line. */
  public record GetLeader(Duration limit, ActorRef<Reply> replyTo)
      implements Command, OneAtATime.Request {
    public GetLeader {
      checkLimit(limit);
    }
  }

  /** What it answers. */
  public sealed interface Reply permits Leader, Vacant, Failure {}

  /** The leader's name and fencing token. */
  public record Leader(String name, long token) implements Reply {}

  /** Nobody stands. */
  public record Vacant() implements Reply {}

  private Ticket.Request wish;
  private ActorRef<Object> ticket;

  private LeaderElection(Setup setup) {
    super(setup, GetLeader.class);
  }

  /**
   * Lets a candidate stand.
   *
   * @param name what others learn of it while it leads, such as its address
   */
  public static Behavior<Command> create(
      ZooKeeperClient client, String path, String name, ActorRef<Tenure> candidate) {
    Ticket.Request wish =
        new Ticket.Request(Ticket.EXCLUSIVE, bytes(name), Optional.empty(), candidate);
    return behavior(client, path, setup -> new LeaderElection(setup).standing(wish));
  }

  /** Only answers {@link GetLeader}. */
  public static Behavior<Command> observe(ZooKeeperClient client, String path) {
    return behavior(client, path, setup -> new LeaderElection(setup).idle());
  }

  private Behavior<Object> standing(Ticket.Request candidacy) {
    wish = candidacy;
    serve(wish.owner());
    stand();
    return idle();
  }

  private void stand() {
    ticket = context.spawnAnonymous(Ticket.create(client, path, wish, context.getSelf()));
  }

  @Override
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return super.always(state)
        .onMessage(Resign.class, resign -> resign())
        .onMessage(Ticket.Ended.class, this::ended);
  }

  private Behavior<Object> resign() {
    if (ticket != null) {
      ticket.tell(new Ticket.GiveUp());
    }
    return Behaviors.same();
  }

  private Behavior<Object> ended(Ticket.Ended ended) {
    if (!ended.ticket().equals(ticket)) {
      return Behaviors.same(); // from before a restart
    }
    if (ended.last() instanceof Failure) {
      return Behaviors.stopped();
    }
    stand();
    return Behaviors.same();
  }

  @Override
  Behavior<Object> begin(GetLeader request) {
    return reading(this::leader, reply -> answer(request.replyTo(), reply));
  }

  private CompletionStage<Reply> leader(ZooKeeperSession asked) {
    return asked
        .sync()
        .thenCompose(synced -> Znodes.recover(asked.getChildren(path), Code.NONODE, List.of()))
        .thenCompose(names -> first(asked, Sequential.inOrder(names)));
  }

  private CompletionStage<Reply> first(ZooKeeperSession asked, List<Sequential> line) {
    if (line.isEmpty()) {
      return CompletableFuture.completedFuture(new Vacant());
    }
    return Steps.orElse(
        asked
            .getData(Znodes.child(path, line.get(0).name()))
            .thenApply(first -> new Leader(text(first.data()), first.stat().getCzxid())),
        Code.NONODE,
        () -> leader(asked));
  }
}
