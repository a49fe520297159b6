package dev.troupe.app.users;

import dev.troupe.app.users.ClusterUsers.TooFewNodes;
import dev.troupe.app.users.UserMachine.Change;
import dev.troupe.app.users.UserMachine.Outcome;
import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.GroupExists;
import dev.troupe.app.users.UserProtocol.Inquire;
import dev.troupe.app.users.UserProtocol.ListUsers;
import dev.troupe.app.users.UserProtocol.NoGroup;
import dev.troupe.app.users.UserProtocol.Refresh;
import dev.troupe.app.users.UserProtocol.Request;
import dev.troupe.app.users.UserProtocol.Stored;
import dev.troupe.app.users.UserProtocol.Tick;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Finds out whether the cluster has the users' group, and then becomes a {@link UserFollower}. */
final class UserDiscovery {
  private static final Duration INQUIRE_AGAIN = Duration.ofMillis(250);

  private final ActorContext<UserProtocol> context;
  private final TimerScheduler<UserProtocol> timers;
  private final UserSetup setup;
  private final UserHost host;
  private final ActorRef<UserCopy> journal;
  private final long inquiry;

  /** The nodes that know as little as this one. */
  private final Set<String> uninformed = new HashSet<>();

  static Behavior<UserProtocol> create(UserSetup setup) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new UserDiscovery(context, timers, setup).recovering()));
  }

  private UserDiscovery(
      ActorContext<UserProtocol> context, TimerScheduler<UserProtocol> timers, UserSetup setup) {
    this.context = context;
    this.timers = timers;
    this.setup = setup;
    this.host = setup.host();
    this.journal = context.spawn(UserJournal.create(setup, context.getSelf()), "journal");
    this.inquiry = setup.drawId();
    uninformed.add(host.self());
  }

  /** Other nodes repeat what it drops. */
  private Behavior<UserProtocol> recovering() {
    return orRefuse(
        Behaviors.receive(UserProtocol.class)
            .onMessage(Stored.class, it -> onRecovered(it.copy())));
  }

  private Behavior<UserProtocol> onRecovered(UserCopy stored) {
    if (stored.follows() || setup.expectsGroup()) {
      // The first user may have come while the node was down.
      boolean serves = !stored.list().isBlank() && !stored.list().open();
      return new UserFollower(context, timers, setup, journal, stored, stored.list()).start(serves);
    }
    boolean hadNoUsers = stored.equals(UserCopy.NO_USERS) || host.predatesUsers();
    if (hadNoUsers && !host.mayHaveBeenLeftOut()) {
      return withoutUsers();
    }
    timers.startTimerWithFixedDelay(Tick.INSTANCE, INQUIRE_AGAIN);
    return inquire(host.mayBeRunning());
  }

  private Behavior<UserProtocol> inquire(Set<String> running) {
    host.voters().stream()
        .filter(voter -> !voter.equals(host.self()))
        .forEach(voter -> setup.send(voter, new Inquire(host.self(), inquiry)));
    return unknown(running);
  }

  private Behavior<UserProtocol> unknown(Set<String> running) {
    if (host.areAllFounders(uninformed)) {
      return withoutUsers();
    } else if (host.votes() && uninformed.containsAll(running)) {
      // No running node has protected data, so clients may hear that a majority is missing.
      setup.ports().accept(Optional.of(UserList.NONE));
    }
    return orRefuse(
        untilGroupExists(UserList.BLANK)
            .onMessageEquals(Tick.INSTANCE, () -> inquire(running))
            .onMessage(
                NoGroup.class,
                answer -> answer.inquiry() == inquiry,
                answer -> {
                  uninformed.add(answer.from());
                  return answer.certain() ? withoutUsers() : unknown(running);
                }));
  }

  private Behavior<UserProtocol> withoutUsers() {
    timers.cancelAll();
    setup.ports().accept(Optional.of(UserList.NONE));
    journal.tell(UserCopy.NO_USERS);
    return orRefuse(
        untilGroupExists(UserList.NONE)
            .onMessage(ListUsers.class, it -> same(() -> it.result().complete(UserList.NONE)))
            .onMessage(ChangeUsers.class, this::onFirstChange));
  }

  /** A change that is refused or adds nobody founds no group. */
  private Behavior<UserProtocol> onFirstChange(ChangeUsers request) {
    Outcome trial =
        UserMachine.onChange(UserList.NONE, new Change(setup.drawId(), request.change())).reply();
    if (!trial.first()) {
      return same(() -> UserChanger.answer(request, trial, List.of()));
    } else if (!request.nodes().missing().isEmpty()) {
      return same(() -> UserChanger.refuseFirst(request, request.nodes().missing()));
    }
    return follow(UserList.NONE, request);
  }

  private BehaviorBuilder<UserProtocol> untilGroupExists(UserList list) {
    return Behaviors.receive(UserProtocol.class)
        .onMessage(GroupExists.class, message -> follow(list, message))
        .onMessage(Refresh.class, message -> follow(list, message))
        .onMessage(
            Inquire.class,
            ask -> {
              setup.send(ask.from(), new NoGroup(host.self(), ask.inquiry(), list.open()));
              return Behaviors.same();
            });
  }

  private Behavior<UserProtocol> follow(UserList list, UserProtocol cause) {
    context.getSelf().tell(cause);
    return new UserFollower(context, timers, setup, journal, UserCopy.UNKNOWN, list)
        .start(list.open());
  }

  private static Behavior<UserProtocol> orRefuse(BehaviorBuilder<UserProtocol> state) {
    return state
        .onMessage(
            Request.class,
            it ->
                same(
                    () -> it.result().completeExceptionally(new TooFewNodes(ClusterUsers.UNKNOWN))))
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private static Behavior<UserProtocol> same(Runnable effect) {
    effect.run();
    return Behaviors.same();
  }
}
