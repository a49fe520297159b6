package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.OrderlyStops;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Other;
import dev.troupe.raft.typed.Counter.Times;
import dev.troupe.raft.typed.RaftRequestException.Outcome;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftRefTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private record Unreadable() implements Serializable {
    private Object readResolve() throws InvalidObjectException {
      throw new InvalidObjectException("unreadable");
    }
  }

  private record Outdated() implements Serializable {
    private static volatile boolean edited;

    private Object readResolve() throws InvalidObjectException {
      if (edited) {
        throw new InvalidObjectException("outdated");
      }
      return this;
    }
  }

  private final Sim sim =
      Sim.seeded(
          1, SimSettings.defaults().withNodeConfig(SimulatedMember.SETTINGS + Counter.CONFIG));
  private final Map<String, RaftBehavior<?>> versions = new TreeMap<>();
  private final Map<String, String> members = new TreeMap<>();
  private final Map<String, RaftRef> refs = new TreeMap<>();
  private final List<RaftNotice.Stopped> stopped = new ArrayList<>();
  private final List<RaftNotice.Diverged> diverged = new ArrayList<>();
  private final List<RaftNotice.SnapshotTaken> snapshots = new ArrayList<>();

  @AfterEach
  void close() {
    sim.close();
  }

  @Test
  void aThrowingHandlerRejectsOnlyItsCommand() {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    assertThat(ask("n1", new Add(2))).isEqualTo(2);
    fails(new Add(-3), Outcome.REJECTED, "below zero");
    assertThat(ask("n2", new Add(1))).isEqualTo(3);
    assertThat(stopped).isEmpty();

    sim.node("n2").crash();
    sim.node("n3").crash();
    fails(new Add(1), Outcome.UNKNOWN, "majority");
    fails(new Add(1), Outcome.UNAVAILABLE, "majority");
    fails(Get.INSTANCE, Outcome.UNAVAILABLE, "majority");
  }

  @Test
  void badRequestsAndRepliesHaveNoEffect() {
    start(
        Counter.OLD.onCommand(
            Other.class,
            (count, other) ->
                RaftEffect.of(count + 1, other.value() == null ? null : new Object())));
    fails(new Times(2), Outcome.REJECTED, "no handler");
    fails(new Other(new Object()), Outcome.REJECTED, "cannot serialize");
    fails(new Other(new Unreadable()), Outcome.REJECTED, "unreadable");
    fails(new Other(new byte[2 << 20]), Outcome.REJECTED, "max-command-bytes");
    fails(new Other("x"), Outcome.REJECTED, "the reply to Other cannot be sent");
    assertThat(ask("n1", new Other(null))).isNull();
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(1);
  }

  @Test
  void theActorsQueriesSeeItsEarlierCommands() {
    start(Counter.NEW, Counter.NEW, Counter.NEW);
    List<StatusReply<Long>> replies = new ArrayList<>();
    ActorRef<StatusReply<Long>> replyTo =
        sim.node("n1").system().systemActorOf(collector(replies), "replies", Props.empty());
    for (var request :
        List.<RaftRequest<Long>>of(new Add(2), new Times(5), Get.INSTANCE, new Add(-11))) {
      refs.get("n1").actor().tell(new RaftRef.Ask<>(request, replyTo));
    }
    sim.runUntil(() -> replies.size() == 4, LIMIT);
    assertThat(replies.subList(0, 3)).map(StatusReply::getValue).containsExactly(2L, 10L, 10L);
    assertThat(replies.get(3).getError()).hasMessageContaining("below zero");
  }

  @Test
  void aStateThatItsSerializerAltersIsRefusedAmongOtherCommands() {
    var odd =
        RaftBehavior.of("odd", new Even(0))
            .onCommand(Add.class, (it, add) -> RaftEffect.of(new Even(it.sum() + add.amount()), 0L))
            .onQuery(Get.class, (it, get) -> it.sum());
    start(odd, odd, odd);
    assertThat(ask("n1", new Add(2))).isZero();
    var replies =
        List.of(4L, 1L, 8L).stream()
            .map(amount -> refs.get("n1").ask(new Add(amount), LIMIT).toCompletableFuture())
            .toList();
    sim.runUntil(() -> replies.stream().allMatch(CompletableFuture::isDone), LIMIT);
    assertThat(replies)
        .map(CompletableFuture::isCompletedExceptionally)
        .containsExactly(false, true, false);
    fails(new Add(1), Outcome.REJECTED, "Even.sum is 15");
    restartAll(odd);
    assertThat(ask("n2", Get.INSTANCE)).isEqualTo(14);
    assertThat(diverged).isEmpty();
  }

  record Even(long sum) implements Serializable {
    @SuppressWarnings("UnusedMethod") // the serializer calls it
    private Object readResolve() {
      return new Even(sum / 2 * 2);
    }
  }

  @Test
  void thousandsOfTimersFireOnceThoughEveryLeaderCrashes() {
    var timed =
        Counter.OLD.onCommand(
            Times.class,
            (count, it) -> {
              RaftEffect<Long, Long> effect = RaftEffect.of(count, count);
              for (int i = 0; i < it.factor(); i++) {
                effect =
                    effect.startSingleTimer(
                        "t" + i, new Add(1), Duration.ofMillis(1_000 + i * 3L / 2));
              }
              return effect;
            });
    start(timed, timed, timed);
    assertThat(ask("n1", new Times(2_000))).isZero();
    for (String node : List.of("n1", "n2", "n3")) {
      sim.runFor(Duration.ofMillis(1_100));
      restart(node, timed);
    }
    sim.runFor(Duration.ofSeconds(4));
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(2_000);
    assertThat(diverged).isEmpty();
  }

  @Test
  void anOldMemberTakesASnapshotInPlaceOfANewCommand() {
    start(Counter.NEW, Counter.NEW, Counter.NEW);
    assertThat(ask("n1", new Add(2))).isEqualTo(2);
    restart("n3", Counter.OLD);
    assertThat(ask("n1", new Times(5))).isEqualTo(10);
    sim.runFor(Duration.ofSeconds(3));
    assertThat(diverged).map(RaftNotice.Diverged::member).containsExactly("n3");
    assertThat(diverged.get(0).why()).contains("unknown command", "Times");

    sim.node("n1").crash();
    restart("n2", Counter.OLD);
    assertThat(ask("n3", new Add(1))).isEqualTo(11);
    assertThat(stopped).isEmpty();
  }

  @Test
  void aNewCommandAndANewQueryWaitForALeaderThatKnowsThem() {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    assertThat(ask("n1", new Add(2))).isEqualTo(2);
    restart("n1", Counter.NEW.onQuery(Other.class, (count, other) -> count));
    for (var request : List.<RaftRequest<?>>of(new Times(5), new Other(""))) {
      assertThatThrownBy(() -> sim.await(refs.get("n1").ask(request, Duration.ofSeconds(2)), LIMIT))
          .hasStackTraceContaining("UNAVAILABLE")
          .hasStackTraceContaining("no handler");
    }
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(2);
    assertThat(diverged).isEmpty();

    var waiting = refs.get("n1").ask(new Times(5), Duration.ofMinutes(5));
    restart("n2", Counter.NEW);
    restart("n3", Counter.NEW);
    assertThat(sim.await(waiting, LIMIT)).isEqualTo(10);
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(10);
  }

  @Test
  void anEditedRuleRefusesAfterACrashAndFollowsItsOwnAdvice() {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    assertThat(ask("n1", new Add(7))).isEqualTo(7);
    restartAll(Counter.WITH_FEE);
    fails(Get.INSTANCE, Outcome.UNAVAILABLE, "the command Add at entry");
    fails(new Add(1), Outcome.UNAVAILABLE, "start one voter with the last version");

    restart("n2", Counter.OLD);
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(7);
    sim.await(refs.get("n1").snapshot(LIMIT), LIMIT);
    restartAll(Counter.WITH_FEE);
    assertThat(ask("n3", new Add(10))).isEqualTo(16);
  }

  @Test
  void aSnapshotOnRequestLetsAnEditedRuleStart() {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    assertThat(ask("n1", new Add(7))).isEqualTo(7);
    sim.await(refs.get("n2").snapshot(LIMIT), LIMIT);
    restartAll(Counter.WITH_FEE);
    assertThat(ask("n3", new Add(10))).isEqualTo(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void aStopOfAllUnderLoadLeavesNothingForAnEditedRuleToRun(String last) {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    List<CompletableFuture<Long>> replies = new ArrayList<>();
    var load =
        sim.every(
            Duration.ofMillis(5),
            () -> replies.add(refs.get(last).ask(new Add(2), LIMIT).toCompletableFuture()));
    sim.runUntil(() -> replies.size() > 9 && replies.get(9).isDone(), LIMIT);
    members.keySet().stream().filter(node -> !node.equals(last)).forEach(this::stop);
    sim.runFor(Duration.ofMillis(500));
    load.cancel();
    stop(last);
    long acknowledged =
        replies.stream().filter(it -> it.isDone() && !it.isCompletedExceptionally()).count();

    restart(last, Counter.WITH_FEE);
    members.keySet().stream()
        .filter(node -> !node.equals(last))
        .forEach(node -> restart(node, Counter.WITH_FEE));
    assertThat(ask(last, Get.INSTANCE)).isEqualTo(2 * acknowledged);
  }

  @Test
  void anEditedMemberTakesNoSnapshotBeforeItHasRunTheOldTerms() {
    var old = Counter.OLD.onCommand(Other.class, (count, other) -> RaftEffect.of(count, null));
    start(old, old, old);
    assertThat(ask("n1", new Other(null))).isNull();
    sim.node("n3").crash();
    sim.await(refs.get("n1").snapshot(LIMIT), LIMIT);
    for (int i = 0; i < 8; i++) { // so that n3 gets the log in several parts
      ask("n1", new Other(new byte[100_000]));
    }
    assertThat(ask("n1", new Add(7))).isEqualTo(7);
    restart("n1", old);
    restart("n2", old);
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(7);
    restart(
        "n3", Counter.WITH_FEE.onCommand(Other.class, (count, it) -> RaftEffect.of(count, null)));
    sim.runFor(Duration.ofSeconds(3));
    assertThat(snapshots)
        .filteredOn(taken -> taken.member().equals("n3"))
        .isNotEmpty()
        .allMatch(RaftNotice.SnapshotTaken::received);
  }

  @Test
  void aSlowReplayIsCutShortByASnapshot() {
    start(
        Counter.OLD.onCommand(
            Times.class,
            (count, times) -> {
              sim.node("n1").pauseMidway(0, Duration.ofMillis(300));
              sim.node("n1").pausePoint("a slow handler");
              return RaftEffect.of(count + 1, count);
            }));
    for (int i = 0; i < 8; i++) {
      ask("n1", new Times(1));
    }
    sim.runFor(Duration.ofSeconds(1));
    restart(
        "n1",
        Counter.OLD.onCommand(Times.class, (count, times) -> RaftEffect.of(count + 1, count)));
    assertThat(snapshots).as("far below the log's limit").isNotEmpty();
    assertThat(ask("n1", Get.INSTANCE)).isEqualTo(8);
  }

  @Test
  void theMajoritysVersionTakesTheLeadSoThatTheLastOldMemberMayCrash() {
    start(Counter.OLD, Counter.OLD, Counter.OLD);
    long count = ask("n1", new Add(7));
    for (String node : List.of("n1", "n2")) {
      restart(node, Counter.WITH_FEE);
      for (int i = 0; i < 20; i++) {
        long next = ask("n3", new Add(10));
        assertThat(next - count).isBetween(9L, 10L);
        count = next;
        sim.runFor(Duration.ofMillis(200));
      }
    }
    sim.node("n3").crash();
    assertThat(ask("n1", new Add(10))).isEqualTo(count + 9);
  }

  @Test
  void anInputThatOverflowsTheStackIsRejectedAlone() {
    var behavior =
        Counter.OLD.onCommand(
            Other.class,
            (count, text) ->
                RaftEffect.of(count + 1, text.value().toString().matches("(\\w|\\s)*")));
    start(behavior, behavior, behavior);
    fails(new Other("word ".repeat(20_000)), Outcome.REJECTED, "StackOverflowError");
    assertThat(ask("n2", new Other("a word"))).isEqualTo(true);
    restartAll(behavior);
    assertThat(ask("n3", Get.INSTANCE)).isEqualTo(1);
    assertThat(diverged).isEmpty();
  }

  @Test
  void anUnreadableSnapshotNamesOnlyRemediesThatHelp() {
    var behavior =
        RaftBehavior.<Object>of("any", "")
            .onCommand(Add.class, (state, add) -> RaftEffect.of(new Outdated(), 0L));
    Outdated.edited = false;
    start(behavior);
    assertThat(ask("n1", new Add(1))).isZero();
    sim.await(refs.get("n1").snapshot(LIMIT), LIMIT);
    Outdated.edited = true;
    restartAll(behavior);
    fails(new Add(1), Outcome.UNAVAILABLE, "give its serializer a migration");
    assertThatThrownBy(() -> ask("n1", new Add(1))).hasMessageNotContaining("accept-changes");
  }

  @Test
  void anUnreadableStateNeverBecomesASnapshot() {
    var behavior =
        RaftBehavior.<Object>of("any", "")
            .onCommand(Add.class, (state, add) -> RaftEffect.of(new Unreadable(), 0L));
    start(behavior);
    StateMachine machine = machine(behavior);
    machine.apply(
        1, 0, new Requests(behavior, new PekkoCodec(sim.node("n1").system())).encode(new Add(1)));
    assertThatThrownBy(() -> snapshot(machine))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("unreadable");
    assertThatThrownBy(() -> machine(RaftBehavior.of("any", new Object())))
        .hasMessageContaining("serialization-bindings");
  }

  private StateMachine machine(RaftBehavior<?> behavior) {
    return behavior.stateMachine(sim.node("n1").system()).get();
  }

  private static byte[] snapshot(StateMachine machine) throws IOException {
    var out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }

  private void start(RaftBehavior<?>... behaviors) {
    for (RaftBehavior<?> behavior : behaviors) {
      String name = "n" + (members.size() + 1);
      members.put(name, name);
      versions.put(name, behavior);
    }
    members.keySet().forEach(name -> sim.node(name, this::root));
    sim.runUntil(() -> refs.size() == behaviors.length, LIMIT);
  }

  private void stop(String node) {
    sim.await(OrderlyStops.begin(sim.node(node)), LIMIT);
    sim.node(node).crash();
  }

  private void restart(String node, RaftBehavior<?> version) {
    versions.put(node, version);
    refs.remove(node);
    sim.node(node).crash();
    sim.runFor(Duration.ofSeconds(2));
    sim.node(node).restart();
    sim.runUntil(() -> refs.containsKey(node), LIMIT);
  }

  private void restartAll(RaftBehavior<?> version) {
    sim.nodes().forEach(SimNode::crash);
    members.keySet().forEach(node -> restart(node, version));
  }

  private static <T> void subscribe(ActorContext<?> context, Class<T> type, List<T> notices) {
    context
        .getSystem()
        .eventStream()
        .tell(new EventStream.Subscribe<>(type, context.spawnAnonymous(collector(notices))));
  }

  private Behavior<?> root(SimNodeContext node) {
    return Behaviors.setup(
        context -> {
          ActorSystem<?> system = context.getSystem();
          RaftBehavior<?> behavior = versions.get(node.nodeName());
          subscribe(context, RaftNotice.Stopped.class, stopped);
          subscribe(context, RaftNotice.Diverged.class, diverged);
          subscribe(context, RaftNotice.SnapshotTaken.class, snapshots);
          var spec =
              new GroupSpec(
                  behavior.group(), node.nodeName(), members, behavior.stateMachine(system));
          refs.put(
              node.nodeName(),
              behavior.connect(system, SimulatedMember.start(context, node, spec)));
          return Behaviors.empty();
        });
  }

  private static <T> Behavior<T> collector(List<T> messages) {
    return Behaviors.receiveMessage(
        message -> {
          messages.add(message);
          return Behaviors.same();
        });
  }

  private <R> R ask(String node, RaftRequest<R> request) {
    CompletableFuture<R> reply = refs.get(node).ask(request, LIMIT).toCompletableFuture();
    sim.runUntil(reply::isDone, LIMIT.plusSeconds(1));
    return reply.join();
  }

  private void fails(RaftRequest<?> request, Outcome outcome, String message) {
    assertThatThrownBy(() -> ask("n1", request))
        .cause()
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            RaftRequestException.class, e -> assertThat(e.outcome()).isEqualTo(outcome));
  }
}
