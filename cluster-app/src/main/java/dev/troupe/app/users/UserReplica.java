package dev.troupe.app.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps this node's list equal to the other nodes'. It writes files, so it runs on the blocking
 * dispatcher. In a cluster without users it has no timer, once it knows that.
 */
final class UserReplica extends AbstractBehavior<UserReplica.Command> {
  static final String NAME = "users";

  private static final Duration WHILE_UNKNOWN = Duration.ofMillis(250);
  private static final Duration ANTI_ENTROPY = Duration.ofSeconds(2);

  sealed interface Command {}

  /**
   * A copy of the list, to be merged.
   *
   * @param known false if the sender may have missed the first user
   * @param problem why the sender cannot keep a list; empty if it can
   */
  @Growing
  record Copy(String list, boolean known, String problem) implements Command, KryoMessage {
    static final Copy NOTHING = new Copy("", false, "");

    /** A log of dead letters must not show the hashes. */
    @Override
    public String toString() {
      return "Copy";
    }
  }

  /** Merges a copy. Once that is on disk, answers with the former list, which shows a race. */
  @Growing
  record Exchange(Copy copy, boolean beforeFirstUser, ActorRef<Copy> replyTo)
      implements Command, KryoMessage {}

  /** A receiver whose list has another hash begins an exchange. */
  @Growing
  record Digest(String hash, ActorRef<Exchange> from) implements Command, KryoMessage {}

  private record Answered(String address, Optional<Copy> copy) implements Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  private final TimerScheduler<Command> timers;
  private final LocalUsers local;
  private final ClusterUsers.Node node;
  private final Replicas others;
  private final Set<String> newVoters = new HashSet<>();
  private String hash;

  static Behavior<Command> create(LocalUsers local, ClusterUsers.Node node, Replicas others) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new UserReplica(context, timers, local, node, others).onTick()));
  }

  private UserReplica(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      LocalUsers local,
      ClusterUsers.Node node,
      Replicas others) {
    super(context);
    this.timers = timers;
    this.local = local;
    this.node = node;
    this.others = others;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Copy.class, this::onCopy)
        .onMessage(Exchange.class, this::onExchange)
        .onMessage(Digest.class, this::onDigest)
        .onMessage(Answered.class, this::onAnswered)
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .build();
  }

  private Behavior<Command> onCopy(Copy copy) {
    try {
      local.merge(UserList.parse(copy.list()), copy.known());
    } catch (IllegalArgumentException e) {
      getContext().getLog().warn("another node's users are ignored: {}", e.getMessage());
    }
    hash = null;
    return schedule();
  }

  private Behavior<Command> onExchange(Exchange exchange) {
    UserList former = local.list();
    onCopy(exchange.copy());
    if (exchange.beforeFirstUser() && !local.list().demandsLogin()) {
      local.expectFirstUser();
    }
    exchange.replyTo().tell(copy(former));
    return this;
  }

  private Behavior<Command> onDigest(Digest digest) {
    if (!digest.hash().equals(hash())) {
      digest.from().tell(new Exchange(copy(local.list()), false, getContext().getSelf().narrow()));
    }
    return this;
  }

  /** If a majority of the founders is new, so is the cluster. */
  private Behavior<Command> onAnswered(Answered answer) {
    if (answer.copy().isEmpty()) {
      return this;
    }
    if (node.founders().contains(answer.address())) {
      newVoters.add(answer.address());
    }
    boolean founded = !newVoters.isEmpty() && 2 * (newVoters.size() + 1) > node.founders().size();
    Copy copy = answer.copy().get();
    return onCopy(new Copy(copy.list(), copy.known() || founded, ""));
  }

  private Behavior<Command> onTick() {
    if (local.unsaved().isPresent()) {
      local.merge(UserList.EMPTY, false);
    }
    if (!local.isKnown()) {
      for (String address : node.informants()) {
        getContext()
            .pipeToSelf(
                others.read(address),
                (copy, silent) -> new Answered(address, Optional.ofNullable(copy)));
      }
    } else if (!local.list().entries().isEmpty()) {
      Digest digest = new Digest(hash(), getContext().getSelf().narrow());
      node.peers().forEach(address -> others.at(address).tell(digest));
    }
    return schedule();
  }

  private Behavior<Command> schedule() {
    boolean idle = local.isKnown() && local.list().entries().isEmpty();
    if (!idle && !timers.isTimerActive(Tick.INSTANCE)) {
      timers.startSingleTimer(Tick.INSTANCE, local.isKnown() ? ANTI_ENTROPY : WHILE_UNKNOWN);
    }
    return this;
  }

  private Copy copy(UserList list) {
    String problem = local.unsaved().map(why -> "cannot store the users: " + why).orElse("");
    return new Copy(list.text(), local.isKnown(), problem);
  }

  private String hash() {
    if (hash == null) {
      hash = UUID.nameUUIDFromBytes(local.list().text().getBytes(UTF_8)).toString();
    }
    return hash;
  }
}
