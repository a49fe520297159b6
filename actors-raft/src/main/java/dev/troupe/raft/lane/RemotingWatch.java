package dev.troupe.raft.lane;

import dev.troupe.raft.RaftSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Finds dead connections of Pekko's remoting by missing answers, and replaces them. While packets
 * are lost TCP repeats them ever more seldom: after 40 seconds without a network it may take
 * another 25 until it notices that there is one, while a new connection would be up at once. So the
 * nodes of this node's groups are asked whether they are there, by a message that every ActorSystem
 * answers. One that is silent is asked several times within {@code troupe.raft.lane.dead-after}.
 */
public final class RemotingWatch implements Extension {

  /** For {@link ActorSystem#registerExtension}. */
  private static final class Id extends ExtensionId<RemotingWatch> {
    private static final Id INSTANCE = new Id();

    @Override
    public RemotingWatch createExtension(ActorSystem<?> system) {
      return new RemotingWatch(system);
    }
  }

  private static final String NAME = "raft-remoting-watch";
  private static final int QUESTIONS = 8; // within dead-after; a power of two

  /** Ticks between the questions to a node that answers; each costs both sides a wake-up. */
  private static final int WHILE_ANSWERING = 4;

  private final Optional<ActorRef<Object>> watcher;

  private RemotingWatch(ActorSystem<?> system) {
    Duration deadAfter = RaftSettings.of(system.settings().config()).lane().deadAfter();
    watcher =
        ArteryConnections.of(system)
            .map(
                connections ->
                    system.systemActorOf(
                        Watcher.create(connections, deadAfter.dividedBy(QUESTIONS)),
                        NAME,
                        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
  }

  /** The one of this system. Does nothing if that speaks to no others, or not over TCP. */
  public static RemotingWatch of(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /**
   * Watches the connections to the nodes of a group, and no longer to those that it had before.
   *
   * @param addresses of the other nodes' ActorSystems
   */
  public void watch(String group, Collection<String> addresses) {
    Set<Address> peers =
        addresses.stream().map(AddressFromURIString::parse).collect(Collectors.toSet());
    watcher.ifPresent(actor -> actor.tell(new Watch(group, peers)));
  }

  /** The connections that are watched. */
  interface Connections {

    /** This node speaks to that one no more, until it has started anew. */
    boolean isOver(Address peer);

    /** Asks whether it is there; it answers with its address as {@link ActorIdentity}. */
    void ask(Address peer, ActorRef<Object> replyTo);

    /** Ends all connections to a node; the next message opens new ones. */
    void end(Address peer);
  }

  record Watch(String group, Set<Address> peers) {}

  enum Tick {
    INSTANCE
  }

  /** Gets what other ActorSystems answer, as it is. */
  static final class Watcher extends AbstractBehavior<Object> {

    private final Connections connections;
    private final Map<String, Set<Address>> groups = new HashMap<>();
    private Set<Address> peers = Set.of();
    private long ticks;

    /** Questions since the last answer of those that have ever given one. */
    private final Map<Address, Integer> unanswered = new HashMap<>();

    private Watcher(ActorContext<Object> context, Connections connections) {
      super(context);
      context.setLoggerName(RemotingWatch.class);
      this.connections = connections;
    }

    static Behavior<Object> create(Connections connections, Duration interval) {
      return Behaviors.setup(
          context ->
              Behaviors.withTimers(
                  timers -> {
                    timers.startTimerWithFixedDelay(Tick.INSTANCE, interval);
                    return new Watcher(context, connections);
                  }));
    }

    @Override
    public Receive<Object> createReceive() {
      return newReceiveBuilder()
          .onMessage(Watch.class, this::onWatch)
          .onMessage(Tick.class, tick -> onTick())
          .onMessage(ActorIdentity.class, this::onAnswer)
          .build();
    }

    private Behavior<Object> onWatch(Watch message) {
      groups.put(message.group(), message.peers());
      peers = groups.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
      unanswered.keySet().retainAll(peers);
      return this;
    }

    private Behavior<Object> onTick() {
      boolean all = ticks++ % WHILE_ANSWERING == 0;
      for (Address peer : peers) {
        boolean answers = unanswered.getOrDefault(peer, 1) == 0;
        if ((all || !answers) && !connections.isOver(peer)) {
          ask(peer);
        }
      }
      return this;
    }

    private void ask(Address peer) {
      int questions = unanswered.getOrDefault(peer, 0);
      if (questions == QUESTIONS) {
        getContext().getLog().info("{} does not answer: it is connected anew", peer);
      }
      if (isDead(questions)) {
        connections.end(peer);
      }
      unanswered.computeIfPresent(peer, (known, asked) -> asked + 1);
      connections.ask(peer, getContext().getSelf());
    }

    /** Each new connection is given twice as long: on a busy machine it takes its time. */
    private static boolean isDead(int questions) {
      return questions >= QUESTIONS && Integer.bitCount(questions) == 1;
    }

    private Behavior<Object> onAnswer(ActorIdentity answer) {
      Address peer = (Address) answer.correlationId();
      Integer questions = peers.contains(peer) ? unanswered.put(peer, 0) : null;
      if (questions != null && questions > QUESTIONS) {
        getContext().getLog().info("{} answers again", peer);
      }
      return this;
    }
  }
}
