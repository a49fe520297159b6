package dev.troupe.app.users;

import dev.troupe.app.users.ClusterUsers.TooFewNodes;
import dev.troupe.app.users.UserMachine.Change;
import dev.troupe.app.users.UserMachine.Outcome;
import dev.troupe.app.users.UserMachine.Read;
import dev.troupe.app.users.UserProtocol.ChangeUsers;
import dev.troupe.app.users.UserProtocol.Refresh;
import dev.troupe.app.users.UserProtocol.Refreshed;
import dev.troupe.app.users.UserProtocol.Tick;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Commits one change, and then waits until it holds on the nodes. */
final class UserChanger {
  private static final Duration RESEND = Duration.ofMillis(250);
  private static final Duration STEP_LIMIT = Duration.ofSeconds(5);

  /** Includes the start of the group's members, and their first election. */
  private static final Duration FOUNDING_LIMIT = Duration.ofSeconds(20);

  static final String UNCHANGED = "; nothing was changed";
  static final String IN_DOUBT = "; the change may still take effect";

  private enum Timeout implements UserProtocol {
    INSTANCE
  }

  private record Replied(Supplier<Behavior<UserProtocol>> next) implements UserProtocol {}

  private final ActorContext<UserProtocol> context;
  private final TimerScheduler<UserProtocol> timers;
  private final UserSetup setup;
  private final CompletionStage<RaftRef> group;
  private final ChangeUsers request;

  static Behavior<UserProtocol> create(
      UserSetup setup, CompletionStage<RaftRef> group, ChangeUsers request, boolean mayBeFirst) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  UserChanger changer = new UserChanger(context, timers, setup, group, request);
                  return mayBeFirst ? changer.preparing() : changer.committing();
                }));
  }

  private UserChanger(
      ActorContext<UserProtocol> context,
      TimerScheduler<UserProtocol> timers,
      UserSetup setup,
      CompletionStage<RaftRef> group,
      ChangeUsers request) {
    this.context = context;
    this.timers = timers;
    this.setup = setup;
    this.group = group;
    this.request = request;
  }

  /** A node that missed the first user could not tell its cluster from one without users. */
  private Behavior<UserProtocol> preparing() {
    return refreshing(
        FOUNDING_LIMIT,
        missing -> {
          if (missing.isEmpty()) {
            return committing();
          }
          refuseFirst(request, missing);
          return Behaviors.stopped();
        });
  }

  /** Reads first, since a leader without a majority would leave the change in doubt. */
  private Behavior<UserProtocol> committing() {
    Change change = new Change(setup.drawId(), request.change());
    return asking(Read.WHOLE, UNCHANGED, latest -> asking(change, IN_DOUBT, this::spreading));
  }

  private Behavior<UserProtocol> spreading(Outcome outcome) {
    return refreshing(
        STEP_LIMIT,
        missing -> {
          answer(request, outcome, missing);
          return Behaviors.stopped();
        });
  }

  private <R> Behavior<UserProtocol> asking(
      RaftRequest<R> question, String effect, Function<R, Behavior<UserProtocol>> next) {
    timers.startSingleTimer(Timeout.INSTANCE, STEP_LIMIT);
    context.pipeToSelf(
        group.thenCompose(member -> member.ask(question, STEP_LIMIT)),
        (reply, failure) ->
            failure == null ? new Replied(() -> next.apply(reply)) : Timeout.INSTANCE);
    return Behaviors.receive(UserProtocol.class)
        .onMessage(Replied.class, replied -> replied.next().get())
        .onMessageEquals(
            Timeout.INSTANCE,
            () -> {
              request.result().completeExceptionally(TooFewNodes.noMajority(effect));
              return Behaviors.stopped();
            })
        .onAnyMessage(late -> Behaviors.same())
        .build();
  }

  /** Has all nodes fetch the list, and goes on with those that have not confirmed it. */
  private Behavior<UserProtocol> refreshing(
      Duration limit, Function<List<String>, Behavior<UserProtocol>> next) {
    long round = setup.drawId();
    SortedMap<String, String> awaited = new TreeMap<>(request.nodes().present());
    timers.startSingleTimer(Timeout.INSTANCE, limit);
    timers.startTimerWithFixedDelay(Tick.INSTANCE, Duration.ZERO, RESEND);
    return Behaviors.receive(UserProtocol.class)
        .onMessageEquals(
            Tick.INSTANCE,
            () -> {
              awaited.forEach(
                  (node, at) -> setup.send(at, new Refresh(setup.host().self(), round, node)));
              return Behaviors.same();
            })
        .onMessage(
            Refreshed.class,
            confirmed -> confirmed.refresh().round() == round,
            confirmed -> {
              awaited.remove(confirmed.refresh().node());
              return awaited.isEmpty() ? next.apply(missing(Set.of())) : Behaviors.same();
            })
        .onMessageEquals(Timeout.INSTANCE, () -> next.apply(missing(awaited.keySet())))
        .onAnyMessage(ofAnotherRound -> Behaviors.same())
        .build();
  }

  private List<String> missing(Set<String> silent) {
    List<String> missing = new ArrayList<>(request.nodes().missing());
    silent.forEach(node -> missing.add(node + " has not stored the list in time"));
    return missing;
  }

  static void refuseFirst(ChangeUsers request, List<String> missing) {
    String why = "the first user needs every node, but " + String.join(", ", missing) + UNCHANGED;
    request.result().completeExceptionally(new TooFewNodes(why));
  }

  static void answer(ChangeUsers request, Outcome outcome, List<String> missing) {
    if (outcome.refusal().isPresent()) {
      request.result().completeExceptionally(new IllegalStateException(outcome.refusal().get()));
    } else {
      request
          .result()
          .complete(new ClusterUsers.Changed(outcome.users(), outcome.first(), missing));
    }
  }
}
