package dev.troupe.raft.lane;

import dev.troupe.raft.RaftSettings;
import java.lang.reflect.InaccessibleObjectException;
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
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * Replaces dead connections of Pekko's remoting to the nodes of this node's groups. While packets
 * are lost TCP repeats them ever more seldom: after 40 seconds without a network it may take
 * another 25 until it notices that there is one, while a new connection would be up at once.
 *
 * <p>The connections are the application's too. So they end only if Pekko Cluster finds the peer
 * unreachable, and it answers no probe either. A peer that the cluster does not monitor gets the
 * pause that Pekko's remote death watch accepts, and so does one that was unreachable just now.
 */
@InternalApi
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
  private static final String PAUSE =
      "pekko.remote.watch-failure-detector.acceptable-heartbeat-pause";

  /** The longest that TCP waits before it repeats a packet: Linux's {@code TCP_RTO_MAX}. */
  private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(2);

  private final Address self;
  private final Optional<ActorRef<Object>> watcher;

  private RemotingWatch(ActorSystem<?> system) {
    self = system.address();
    Duration deadAfter = RaftSettings.of(system.settings().config()).lane().deadAfter();
    Duration tick = deadAfter.dividedBy(Silence.DEAD_AFTER);
    Duration pause = system.settings().config().getDuration(PAUSE);
    watcher =
        connectionsOf(system)
            .map(
                connections ->
                    system.systemActorOf(
                        Watcher.create(connections, tick, pause),
                        NAME,
                        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
  }

  private static Optional<ArteryConnections> connectionsOf(ActorSystem<?> system) {
    try {
      return ArteryConnections.of(system);
    } catch (ReflectiveOperationException | LinkageError | InaccessibleObjectException e) {
      LoggerFactory.getLogger(RemotingWatch.class)
          .warn("Dead connections are left to TCP, as this Pekko has other internals", e);
      return Optional.empty();
    }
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
        addresses.stream()
            .map(AddressFromURIString::parse)
            .filter(
                peer -> !peer.equals(self)) // this node may have moved to a peer's former address
            .collect(Collectors.toSet());
    watcher.ifPresent(actor -> actor.tell(new Watch(group, peers)));
  }

  /** The connections that are watched. */
  interface Connections {

    /** This node speaks to that one no more, until it has started anew. */
    boolean isOver(Address peer);

    Reachability reachability(Address peer);

    /** Asks whether it is there; it answers with its address as {@link ActorIdentity}. */
    void ask(Address peer, ActorRef<Object> replyTo);

    /** Asks on the connection of ordinary messages, and so behind those that wait there. */
    void askBehindMessages(Address peer, ActorRef<Object> replyTo);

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
    private final Map<Address, Silence> peers = new HashMap<>();
    private final long pauseTicks;
    private final long backoffTicks;

    private Watcher(
        ActorContext<Object> context, Connections connections, Duration interval, Duration pause) {
      super(context);
      context.setLoggerName(RemotingWatch.class);
      this.connections = connections;
      this.pauseTicks = pause.dividedBy(interval);
      this.backoffTicks = LONGEST_BACKOFF.dividedBy(interval);
    }

    static Behavior<Object> create(Connections connections, Duration interval, Duration pause) {
      return Behaviors.setup(
          context ->
              Behaviors.withTimers(
                  timers -> {
                    timers.startTimerWithFixedDelay(Tick.INSTANCE, interval);
                    return new Watcher(context, connections, interval, pause);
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
      Set<Address> all = groups.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
      peers.keySet().retainAll(all);
      all.forEach(peer -> peers.putIfAbsent(peer, new Silence(pauseTicks, backoffTicks)));
      return this;
    }

    private Behavior<Object> onTick() {
      peers.forEach(this::check);
      return this;
    }

    private void check(Address peer, Silence silence) {
      if (connections.isOver(peer)) {
        return;
      }
      Reachability verdict = connections.reachability(peer);
      silence.tick(verdict);
      if (silence.shouldReconnect()) {
        String why =
            verdict == Reachability.UNREACHABLE
                ? "Pekko Cluster finds it unreachable"
                : "it is silent for longer than " + PAUSE;
        getContext().getLog().warn("Replacing Artery's connections to {}: {}", peer, why);
        connections.end(peer);
        silence.reconnected();
      }
      if (silence.shouldProbe() && silence.probesMessages()) {
        connections.askBehindMessages(peer, getContext().getSelf());
      } else if (silence.shouldProbe()) {
        connections.ask(peer, getContext().getSelf());
      }
    }

    private Behavior<Object> onAnswer(ActorIdentity answer) {
      Address peer = (Address) answer.correlationId();
      Silence silence = peers.get(peer);
      if (silence != null) {
        if (silence.wasReconnected()) {
          getContext().getLog().info("{} answers again", peer);
        }
        silence.answered();
      }
      return this;
    }
  }
}
