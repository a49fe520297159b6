package dev.troupe.cluster;

import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** The {@link Directory} by the events of Pekko's cluster, and the members' announcements. */
final class MemberDirectory implements Directory {
  /** A member that announces no system for so long is taken to run none. */
  private static final Duration ANNOUNCING = Duration.ofSeconds(20);

  private final NodeClock clock = NodeClock.system();
  private final ActorSystem<?> system;
  private final Address self;
  private final boolean byReceptionist;
  private final Set<String> announced = ConcurrentHashMap.newKeySet();
  private final ActorRef<Command> actor;
  private volatile SortedMap<String, Node> nodes = Collections.emptySortedMap();

  /** By member, since when it is known without a system. */
  private volatile Map<UniqueAddress, Long> unannounced = Map.of();

  /** Starts the one of an ActorSystem, whose data lane has this address. */
  MemberDirectory(ActorSystem<?> system, Address self) {
    this.system = system;
    this.self = self;
    this.byReceptionist = Announcement.inRolesOf(Cluster.get(system).selfMember()).isEmpty();
    Behavior<Command> watcher = Behaviors.setup(Watcher::new);
    this.actor =
        system.systemActorOf(
            Behaviors.supervise(watcher).onFailure(SupervisorStrategy.resume()),
            "cluster-directory",
            Props.empty());
    announce(CLUSTER_NODE);
  }

  /** A node that tells its lane in its cluster roles has told all its roles there. */
  void announce(String role) {
    if (byReceptionist && announced.add(role)) {
      String name = new Announcement(self.node(), self.host(), self.port(), role).asActorName();
      ActorRef<Object> named = system.systemActorOf(Behaviors.ignore(), name, Props.empty());
      system.receptionist().tell(Receptionist.register(Announcement.KEY, named));
    }
  }

  @Override
  public SortedMap<String, Node> nodes() {
    return nodes;
  }

  @Override
  public boolean awaitsAnnouncements() {
    long now = clock.monotonicNanos();
    return unannounced.values().stream().anyMatch(since -> now - since < ANNOUNCING.toNanos());
  }

  @Override
  public void subscribe(Consumer<SortedMap<String, Node>> listener) {
    actor.tell(new Listen(listener));
  }

  private sealed interface Command {}

  private record Listen(Consumer<SortedMap<String, Node>> listener) implements Command {}

  private record MemberChanged(MemberEvent event) implements Command {}

  private record ReachabilityChanged(ReachabilityEvent event) implements Command {}

  private record Listed(Receptionist.Listing listing) implements Command {}

  /** Hears how the cluster changes, and tells the listeners, all on its own thread. */
  private final class Watcher extends AbstractBehavior<Command> {
    private final List<Consumer<SortedMap<String, Node>>> listeners = new ArrayList<>();
    private final KnownMembers members = new KnownMembers();

    Watcher(ActorContext<Command> context) {
      super(context);
      var system = context.getSystem();
      var cluster = Cluster.get(system).subscriptions();
      cluster.tell(
          Subscribe.create(
              context.messageAdapter(MemberEvent.class, MemberChanged::new), MemberEvent.class));
      cluster.tell(
          Subscribe.create(
              context.messageAdapter(ReachabilityEvent.class, ReachabilityChanged::new),
              ReachabilityEvent.class));
      if (byReceptionist) {
        var listings = context.messageAdapter(Receptionist.Listing.class, Listed::new);
        system.receptionist().tell(Receptionist.subscribe(Announcement.KEY, listings));
      }
    }

    @Override
    public Receive<Command> createReceive() {
      return newReceiveBuilder()
          .onMessage(Listen.class, this::onListen)
          .onMessage(MemberChanged.class, message -> changed(() -> members.on(message.event())))
          .onMessage(
              ReachabilityChanged.class, message -> changed(() -> members.on(message.event())))
          .onMessage(Listed.class, message -> changed(() -> onListing(message.listing())))
          .build();
    }

    private Behavior<Command> onListen(Listen message) {
      listeners.add(message.listener());
      message.listener().accept(nodes);
      return this;
    }

    private void onListing(Receptionist.Listing listing) {
      Map<org.apache.pekko.actor.Address, List<Announcement>> bySystem = new HashMap<>();
      for (ActorRef<Object> named : listing.getAllServiceInstances(Announcement.KEY)) {
        var address = named.path().address();
        var home = address.hasLocalScope() ? getContext().getSystem().address() : address;
        Announcement.inNameOf(named)
            .ifPresent(bySystem.computeIfAbsent(home, none -> new ArrayList<>())::add);
      }
      members.onListing(bySystem);
    }

    private Behavior<Command> changed(Runnable change) {
      change.run();
      SortedMap<String, Node> now = members.nodes();
      if (!now.equals(nodes)) {
        nodes = now;
        listeners.forEach(listener -> listener.accept(now));
      }
      if (byReceptionist) {
        noteUnannounced();
      }
      return this;
    }

    private void noteUnannounced() {
      Map<UniqueAddress, Long> since = new HashMap<>();
      for (UniqueAddress member : members.unannounced()) {
        since.put(member, unannounced.getOrDefault(member, clock.monotonicNanos()));
      }
      unannounced = since;
    }
  }
}
