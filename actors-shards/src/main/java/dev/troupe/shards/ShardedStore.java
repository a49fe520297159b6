package dev.troupe.shards;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.CallOutcomes;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.raft.kv.events.SubscriberCounts;
import dev.troupe.shards.group.ShardMachine;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.router.Groups;
import dev.troupe.shards.router.GrowthRules;
import dev.troupe.shards.router.Mover;
import dev.troupe.shards.router.Resolver;
import dev.troupe.shards.router.Router;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * A node's part of the store, and the way into it: it takes the calls that a group with a {@code
 * KvStateMachine} takes. Until a second group joins, they go straight to the first. Any thread may
 * call.
 */
public final class ShardedStore implements GroupClient {
  /** The actor below {@code /system} without which a sharded store serves nobody on this node. */
  public static final String ROUTER = "shards-router";

  private final Groups groups;
  private final ShardAdmin admin;
  private final Executor clientsThread;
  private final ActorRef<Router.Command> router;
  private final AtomicInteger routed = new AtomicInteger();

  /** Calls that the first group has directly, and one more while the store is plain. */
  private final AtomicInteger plain = new AtomicInteger(1);

  private ShardedStore(ActorSystem<?> system, ShardSetup setup) {
    groups = new Groups(setup, system.dispatchers().lookup(DispatcherSelector.blocking()));
    clientsThread =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.raft.dispatcher"));
    admin = new ShardAdmin(system, groups);
    router =
        system.systemActorOf(
            Router.create(groups, routed),
            ROUTER,
            DispatcherSelector.fromConfig("troupe.raft.dispatcher"));
  }

  /** Starts this node's members and actors; once in an ActorSystem. */
  public static ShardedStore start(ActorSystem<?> system, ShardSetup setup) {
    ShardedStore store = new ShardedStore(system, setup);
    store.watchRoles(system);
    new TreeMap<>(setup.founders()).forEach(store.groups::start);
    store
        .groups
        .whenSharded()
        .thenRunAsync(() -> store.becomeSharded(system), system.executionContext());
    return store;
  }

  private void watchRoles(ActorSystem<?> system) {
    Behavior<RaftNotice.RoleTaken> watch =
        Behaviors.receiveMessage(
            role -> {
              groups.on(role);
              return Behaviors.same();
            });
    ActorRef<RaftNotice.RoleTaken> watcher =
        system.systemActorOf(watch, "shards-roles", Props.empty());
    system
        .classicSystem()
        .eventStream()
        .subscribe(Adapter.toClassic(watcher), RaftNotice.RoleTaken.class);
  }

  private void becomeSharded(ActorSystem<?> system) {
    system.systemActorOf(Mover.create(groups), "shards-mover", Props.empty());
    system.systemActorOf(Resolver.create(groups), "shards-resolver", Props.empty());
    plainEnded();
  }

  private void plainEnded() {
    if (plain.decrementAndGet() == 0) {
      router.tell(new Router.Drained());
    }
  }

  @Override
  public String group() {
    return Shards.FIRST_GROUP;
  }

  @Override
  public void submit(List<? extends Call> calls) {
    if (calls.size() == 1
        && calls.get(0).kind() == Call.Kind.READ
        && FeedPage.isQuery(calls.get(0).payload())) {
      askFeed(calls.get(0));
      return;
    }
    if (calls.size() == 1
        && isSharded()
        && calls.get(0).kind() == Call.Kind.WRITE
        && SubscriberCounts.isReport(calls.get(0).payload())) {
      // With several groups PUBLISH counts its own node's subscribers, as in Redis Cluster.
      clientsThread.execute(() -> answer(calls.get(0), Resp.OK));
      return;
    }
    Optional<String> noSpace = groups.setup.usage().lackOfRoom();
    if (noSpace.isEmpty()) {
      route(calls);
      return;
    }
    List<Call> taken = new ArrayList<>();
    for (Call call : calls) {
      if (GrowthRules.isRefused(call)) {
        clientsThread.execute(() -> answer(call, GrowthRules.reply(noSpace.get())));
      } else {
        taken.add(call);
      }
    }
    if (!taken.isEmpty()) {
      route(taken);
    }
  }

  /** Such a query waits for events, so it goes past the router, straight to its group. */
  private void askFeed(Call call) {
    FeedPage.groupOf(call.payload())
        .map(groups::client)
        .ifPresentOrElse(
            group -> group.submit(call),
            () -> {
              byte[] names =
                  Resp.array(
                      groups().stream()
                          .filter(name -> !name.equals(Shards.CONTROLLER))
                          .map(Resp::bulk)
                          .toList());
              clientsThread.execute(() -> answer(call, names));
            });
  }

  private static void answer(Call call, byte[] reply) {
    CallOutcomes.reply(call, reply);
    Optional.ofNullable(CallOutcomes.afterwards(call)).ifPresent(Runnable::run);
  }

  private void route(List<? extends Call> calls) {
    if (!isSharded() && plain.updateAndGet(count -> count == 0 ? 0 : count + calls.size()) > 0) {
      List<Call> watched = new ArrayList<>(calls.size());
      calls.forEach(call -> watched.add(new Plain(call)));
      groups.client(Shards.FIRST_GROUP).submit(watched);
    } else if (routed.get() < groups.setup.settings().maxWaitingCalls()) {
      routed.addAndGet(calls.size());
      router.tell(new Router.Submit(List.copyOf(calls)));
    } else {
      calls.forEach(call -> CallOutcomes.fail(call, CallFailure.BUSY));
      calls.stream()
          .map(CallOutcomes::afterwards)
          .filter(Objects::nonNull)
          .distinct()
          .forEach(Runnable::run);
    }
  }

  /** True once this node knows that the store has a controller; for good. */
  public boolean isSharded() {
    return groups.isSharded();
  }

  @InternalApi
  public Groups known() {
    return groups;
  }

  public ShardAdmin admin() {
    return admin;
  }

  /** The groups that this node knows, the controller's too. */
  public List<String> groups() {
    return groups.started();
  }

  /** As far as this node has heard. */
  public Placement placement() {
    return groups.placement();
  }

  /** As far as this node has heard. */
  @InternalApi
  public Hosting hosting() {
    return groups.hosting();
  }

  /** Where this node sends a shard's calls; during a transfer that is ahead of the placement. */
  public String owner(int shard) {
    return groups.owner(shard);
  }

  /** The member that leads a group, if this node knows it. */
  public Optional<String> leader(String group) {
    return groups.leader(group);
  }

  /** A call for the first group, which may find that the store has become sharded. */
  private final class Plain extends Call {
    private final Call call;

    Plain(Call call) {
      super(call.kind(), call.payload(), call.session(), call.sequence(), call.acknowledged());
      this.call = call;
    }

    @Override
    public boolean mayBeLarge() {
      return call.mayBeLarge();
    }

    @Override
    public Object source() {
      return call.source();
    }

    @Override
    public long timeLeft(long usual) {
      return call.timeLeft(usual);
    }

    @Override
    protected Runnable afterwards() {
      return CallOutcomes.afterwards(call);
    }

    @Override
    protected void onReply(byte[] reply) {
      if (Arrays.equals(reply, ShardMachine.NOW_SHARDED)) {
        groups.noteSharded();
        routed.incrementAndGet();
        CallOutcomes.setReadIndex(call, CallOutcomes.DIVERTED);
        router.tell(new Router.Returned(call));
      } else {
        CallOutcomes.setReadIndex(call, CallOutcomes.readIndex(this));
        CallOutcomes.reply(call, reply);
      }
      plainEnded();
    }

    @Override
    protected void onFailure(CallFailure failure) {
      if (isSharded()) {
        router.tell(new Router.Failed(call.source()));
      }
      CallOutcomes.fail(call, failure);
      plainEnded();
    }
  }
}
