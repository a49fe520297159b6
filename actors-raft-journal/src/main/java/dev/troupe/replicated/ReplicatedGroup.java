package dev.troupe.replicated;

import com.typesafe.config.ConfigException;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftNotice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * A node's part in the group behind journal, singletons and leases: a member, or a client alone.
 */
public final class ReplicatedGroup {
  final ActorSystem<?> system;
  final GroupSetup setup;
  final GroupCalls calls;
  final Incarnations incarnations = new Incarnations();

  final Map<String, ActorRef<ProxyActor.Command>> proxies = new ConcurrentHashMap<>();

  /** By name, the lease that this node was granted last. */
  final Map<String, RaftLease> leases = new ConcurrentHashMap<>();

  private final List<Consumer<Leadership>> listeners = new ArrayList<>();
  private Leadership leadership = Leadership.UNKNOWN;
  private Set<String> members = Set.of();
  private volatile SortedMap<String, String> voters;

  /** Null on a node without a member. */
  private GroupClient client;

  private ReplicatedGroup(ActorSystem<?> system, GroupSetup setup) {
    if (setup.settings().members().isEmpty()) {
      throw new ConfigException.BadValue(
          "troupe.replicated.members",
          "must name the group's nodes, such as { n1 = \"10.0.0.1:7355\" }");
    }
    this.system = system;
    this.setup = setup;
    this.voters = setup.settings().members();
    this.calls =
        new GroupCalls(system, setup, setup.member().map(this::asMember).orElseGet(this::asClient));
  }

  /**
   * The one of this system; the first call starts it by the settings of {@code troupe.replicated}.
   *
   * @throws ConfigException if a setting is wrong; names its key
   */
  public static ReplicatedGroup get(ClassicActorSystemProvider provider) {
    ActorSystem<?> system = Adapter.toTyped(provider.classicSystem());
    AutoStart.requireListed(system.settings().config());
    return Slot.ID
        .get(system)
        .start(system, () -> GroupSetup.of(system, ReplicatedSettings.of(system)));
  }

  /** Starts it with other parts, before anything calls {@link #get}. */
  @InternalApi
  public static ReplicatedGroup start(ActorSystem<?> system, GroupSetup setup) {
    ReplicatedGroup group = Slot.ID.get(system).start(system, () -> setup);
    if (!group.setup.equals(setup)) {
      throw new IllegalStateException("the group was started on this node before");
    }
    return group;
  }

  /** As {@link #get}, but a first call starts it with these parts. */
  @InternalApi
  public static ReplicatedGroup getOrStart(ActorSystem<?> system, Supplier<GroupSetup> setup) {
    return Slot.ID.get(system).start(system, setup);
  }

  /** Calls back once anything has started it on this system. */
  @InternalApi
  public static void whenStarted(ActorSystem<?> system, Consumer<ReplicatedGroup> then) {
    var unused = Slot.ID.get(system).started.thenAccept(then);
  }

  /** Replaces the settings' members as the nodes that this one asks. */
  @InternalApi
  public void follow(SortedMap<String, String> now) {
    voters = now;
  }

  SortedMap<String, String> voters() {
    return voters;
  }

  /** Completes at the group's next commit, or at once if this node would not hear of it. */
  CompletableFuture<Void> nextCommit() {
    return client instanceof RealMember member
        ? member.nextCommit().toCompletableFuture()
        : CompletableFuture.completedFuture(null);
  }

  /** The settings in force. */
  public ReplicatedSettings settings() {
    return setup.settings();
  }

  /** Which member leads, as far as this node's member knows. */
  public synchronized Leadership leadership() {
    return leadership;
  }

  /** Tells {@link #leadership} now and at each change. The listener must not block. */
  public synchronized void subscribe(Consumer<Leadership> listener) {
    listeners.add(listener);
    listener.accept(leadership);
  }

  /** All members, those without a vote too; none unless this node's member leads. */
  @InternalApi
  public synchronized Set<String> membersIfLeader() {
    return leadership.term() > 0 ? members : Set.of();
  }

  private synchronized Behavior<RaftNotice> onNotice(RaftNotice notice) {
    if (notice instanceof RaftNotice.MembersChanged changed
        && notice.group().equals(settings().group())) {
      members = changed.configuration().members().keySet();
    }
    Leadership next = leadership.after(notice);
    if (notice.group().equals(settings().group()) && !next.equals(leadership)) {
      leadership = next;
      listeners.forEach(listener -> listener.accept(next));
    }
    return Behaviors.same();
  }

  private GroupAccess asMember(Supplier<GroupClient> member) {
    ActorRef<RaftNotice> notices =
        spawn(Behaviors.receiveMessage(this::onNotice), "replicated-notices");
    // The classic stream subscribes at once, so the member's first notice is not missed.
    system.classicSystem().eventStream().subscribe(Adapter.toClassic(notices), RaftNotice.class);
    client = member.get();
    GroupAccess access = GroupAccess.of(client);
    spawn(Gateway.create(access, setup.transport(), settings()), Gateway.NAME);
    return access;
  }

  private GroupAccess asClient() {
    Path state =
        Path.of(
            system.settings().config().getString("troupe.raft.snapshot-dir"), settings().group());
    if (Files.isDirectory(state)
        && !system.settings().config().getString("troupe.journal.dir").isBlank()) {
      system
          .log()
          .warn(
              "{} holds a member's data, but troupe.replicated.members lacks {}: if the member has moved, name its new address there, and call Raft.addMember at another member",
              state,
              setup.transport().address());
    }
    system
        .log()
        .info(
            "{} is none of the members {}, and asks them as a client",
            setup.transport().address(),
            settings().members());
    ActorRef<ForwardingClient.Command> forwarder =
        spawn(ForwardingClient.create(setup, this::voters), ForwardingClient.NAME);
    return (query, request, nanos, then) ->
        forwarder.tell(new ForwardingClient.Ask(query, request, nanos, then));
  }

  <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    ActorRef<T> actor = system.systemActorOf(behavior, name, Props.empty());
    setup.transport().register(name, actor);
    return actor;
  }

  private static final class Slot implements org.apache.pekko.actor.Extension {
    private static final AbstractExtensionId<Slot> ID =
        new AbstractExtensionId<>() {
          @Override
          public Slot createExtension(ExtendedActorSystem system) {
            return new Slot();
          }
        };

    private final CompletableFuture<ReplicatedGroup> started = new CompletableFuture<>();
    private ReplicatedGroup group;
    private RuntimeException failure;

    /** A start that has failed fails again with the same reason. */
    synchronized ReplicatedGroup start(ActorSystem<?> system, Supplier<GroupSetup> setup) {
      if (group == null && failure == null) {
        try {
          group = new ReplicatedGroup(system, setup.get());
          if (group.setup.member().isPresent()) {
            group.spawn(LeaseExpirer.create(group), "replicated-lease-expirer");
          }
          started.complete(group);
        } catch (RuntimeException e) {
          failure = e;
        }
      }
      if (failure != null) {
        throw failure;
      }
      return group;
    }
  }
}
