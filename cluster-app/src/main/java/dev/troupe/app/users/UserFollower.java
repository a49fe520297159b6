package dev.troupe.app.users;

import dev.troupe.app.users.ClusterUsers.TooFewNodes;
import dev.troupe.app.users.UserMachine.Latest;
import dev.troupe.app.users.UserMachine.Read;
import dev.troupe.app.users.UserMachine.Seed;
import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.Fetch;
import dev.troupe.app.users.UserProtocol.Fetched;
import dev.troupe.app.users.UserProtocol.GroupExists;
import dev.troupe.app.users.UserProtocol.Inquire;
import dev.troupe.app.users.UserProtocol.ListUsers;
import dev.troupe.app.users.UserProtocol.NoGroup;
import dev.troupe.app.users.UserProtocol.Refresh;
import dev.troupe.app.users.UserProtocol.Refreshed;
import dev.troupe.app.users.UserProtocol.Stored;
import dev.troupe.app.users.UserProtocol.Tick;
import dev.troupe.raft.typed.RaftRef;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps a node's copy equal to the group's list, and on a voter reads that list for other nodes.
 *
 * <p>It takes only the result of a read that it asked for after it took the last one. Reads are
 * linearizable, so the copy never goes back. It is told of each change, and also fetches at each
 * tick, because the node that made a change may die before it has told all.
 */
final class UserFollower extends AbstractBehavior<UserProtocol> {
  private static final Duration TICK = Duration.ofSeconds(2);
  private static final Duration TICK_WITHOUT_LIST = Duration.ofMillis(250);
  private static final Duration READ_LIMIT = Duration.ofSeconds(5);
  private static final int MAX_REFRESHES = 64;

  private record Started(RaftRef member) implements UserProtocol {}

  private record Seeded(RaftRef member, boolean done) implements UserProtocol {}

  private final TimerScheduler<UserProtocol> timers;
  private final UserSetup setup;
  private final UserHost host;
  private final ActorRef<UserCopy> journal;

  /** Completes on a voter when its member runs, and the group has been offered its seed. */
  private final CompletableFuture<RaftRef> group = new CompletableFuture<>();

  /** Those to confirm, each with the first request that was sent after it came. */
  private final Map<Refresh, Long> refreshes = new LinkedHashMap<>();

  private UserCopy stored;
  private UserList list;
  private boolean serves;
  private long lastRequest;
  private long answeredRequest;
  private long firstValidRequest;

  /** The voter that has answered since the last tick. */
  private Optional<String> source = Optional.empty();

  UserFollower(
      ActorContext<UserProtocol> context,
      TimerScheduler<UserProtocol> timers,
      UserSetup setup,
      ActorRef<UserCopy> journal,
      UserCopy stored,
      UserList list) {
    super(context);
    this.timers = timers;
    this.setup = setup;
    this.host = setup.host();
    this.journal = journal;
    this.stored = stored;
    this.list = list;
    this.lastRequest = setup.drawId();
    this.firstValidRequest = lastRequest + 1;
  }

  Behavior<UserProtocol> start(boolean servesAtOnce) {
    publish(servesAtOnce);
    journal.tell(copy());
    if (host.votes()) {
      ActorRef<UserProtocol> self = getContext().getSelf();
      var unused =
          host.startMember(UserMachine.BEHAVIOR).thenAccept(it -> self.tell(new Started(it)));
    }
    return onTick();
  }

  @Override
  public Receive<UserProtocol> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .onMessage(Fetched.class, this::onFetched)
        .onMessage(Refresh.class, this::onRefresh)
        .onMessage(Stored.class, this::onStored)
        .onMessage(GroupExists.class, this::onGroupExists)
        .onMessage(Inquire.class, ask -> announceTo(ask.from()))
        .onMessage(Started.class, this::onStarted)
        .onMessage(Seeded.class, this::onSeeded)
        .onMessage(Fetch.class, this::onFetch)
        .onMessage(ListUsers.class, this::onList)
        .onMessage(ChangeUsers.class, this::onChange)
        .onMessage(Refreshed.class, this::onRefreshed)
        .onMessage(NoGroup.class, late -> this)
        .build();
  }

  /** The announcement reaches a node that joined while the first user was added. */
  private Behavior<UserProtocol> onTick() {
    if (host.votes()) {
      host.peers().forEach(this::announceTo);
    }
    fetch(source.map(Set::of).orElseGet(host::voters));
    source = Optional.empty();
    timers.startSingleTimer(Tick.INSTANCE, serves ? TICK : TICK_WITHOUT_LIST);
    return this;
  }

  private Behavior<UserProtocol> announceTo(String node) {
    setup.send(node, new GroupExists(!list.users().isEmpty()));
    return this;
  }

  private Behavior<UserProtocol> onGroupExists(GroupExists news) {
    if (news.demandsLogin() && serves && !list.hasHadUsers()) {
      publish(false);
      fetch(host.voters());
    }
    return this;
  }

  private void fetch(Set<String> voters) {
    Fetch fetch = new Fetch(host.self(), ++lastRequest, new Read(list.id()));
    voters.forEach(voter -> setup.send(voter, fetch));
  }

  private Behavior<UserProtocol> onFetched(Fetched answer) {
    if (answer.request() < firstValidRequest || answer.request() > lastRequest) {
      return this;
    }
    firstValidRequest = lastRequest + 1;
    answeredRequest = answer.request();
    source = Optional.of(answer.from());
    if (answer.latest().ifChanged().isPresent() || !serves) {
      list = answer.latest().ifChanged().orElse(list);
      publish(true);
      journal.tell(copy());
    }
    if (refreshes.values().stream().anyMatch(request -> request > answeredRequest)) {
      fetch(Set.of(answer.from()));
    }
    return confirm();
  }

  private Behavior<UserProtocol> onRefresh(Refresh refresh) {
    refreshes.putIfAbsent(refresh, lastRequest + 1);
    if (refreshes.size() > MAX_REFRESHES) {
      refreshes.remove(refreshes.keySet().iterator().next());
    }
    fetch(Set.of(refresh.from()));
    return this;
  }

  /** Also repeats a write that has failed. */
  private Behavior<UserProtocol> onStored(Stored report) {
    stored = report.copy();
    journal.tell(copy());
    return confirm();
  }

  private Behavior<UserProtocol> confirm() {
    for (Refresh refresh : List.copyOf(refreshes.keySet())) {
      if (refreshes.get(refresh) <= answeredRequest && stored.equals(copy())) {
        refreshes.remove(refresh);
        setup.send(refresh.from(), new Refreshed(refresh));
      }
    }
    return this;
  }

  private void publish(boolean mayServe) {
    serves = mayServe;
    setup.ports().accept(Optional.of(list).filter(it -> mayServe));
  }

  private UserCopy copy() {
    return new UserCopy(true, list);
  }

  private Behavior<UserProtocol> onStarted(Started started) {
    RaftRef member = started.member();
    UserList first = UserRules.seeded(list, setup.seed());
    if (list.hasHadUsers() && first.equals(list)) {
      return onSeeded(new Seeded(member, true));
    }
    getContext()
        .pipeToSelf(
            member.ask(new Seed(first), READ_LIMIT),
            (nothing, failure) -> new Seeded(member, failure == null));
    return this;
  }

  private Behavior<UserProtocol> onSeeded(Seeded seeded) {
    if (seeded.done()) {
      group.complete(seeded.member());
      fetch(Set.of(host.self()));
    } else {
      timers.startSingleTimer(new Started(seeded.member()), TICK_WITHOUT_LIST);
    }
    return this;
  }

  private Behavior<UserProtocol> onFetch(Fetch fetch) {
    if (group.isDone()) {
      var unused =
          read(fetch.read())
              .thenAccept(
                  it -> setup.send(fetch.from(), new Fetched(host.self(), fetch.request(), it)));
    }
    return this;
  }

  private Behavior<UserProtocol> onList(ListUsers request) {
    var unused =
        read(Read.WHOLE)
            .handle(
                (latest, failure) ->
                    failure == null
                        ? request.result().complete(latest.ifChanged().orElseThrow())
                        : request.result().completeExceptionally(TooFewNodes.noMajority("")));
    return this;
  }

  private CompletionStage<Latest> read(Read read) {
    return group.thenCompose(member -> member.ask(read, READ_LIMIT));
  }

  private Behavior<UserProtocol> onChange(ChangeUsers request) {
    getContext().spawnAnonymous(UserChanger.create(setup, group, request, list.users().isEmpty()));
    return this;
  }

  private Behavior<UserProtocol> onRefreshed(Refreshed confirmation) {
    getContext().getChildren().stream()
        .filter(child -> !child.path().equals(journal.path()))
        .forEach(changer -> changer.<UserProtocol>unsafeUpcast().tell(confirmation));
    return this;
  }
}
