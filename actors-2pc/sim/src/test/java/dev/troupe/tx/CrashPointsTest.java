package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxWorld.Sent;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Begin;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Identity;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.ReadAt;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Yes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;

/** Each crash and each lost message of §12.4. The coordinator is on n1, a on n2, b on n3. */
class CrashPointsTest extends TxScene {

  @Test
  void participantCrashesBeforeYes_itVotesNoAndTheBodyRunsAgain() {
    begin("");
    lose(to(world.b, Prepare.class));
    var result = markBoth();
    runUntil(from("n2", Yes.class));
    restart("n3");
    runUntil(from("n3", No.class));
    world.await(result);
    assertThat(attempts).isEqualTo(2);
    assertBoth("+");
  }

  @Test
  void participantCrashesAsItsYesLeaves_itHasJournaledTheVote() {
    begin("");
    lose(to(world.b, Commit.class));
    var result = markBoth();
    runUntil(from("n3", Yes.class));
    restart("n3");
    world.await(result);
    assertBoth("+");
  }

  @Test
  void participantCrashesAfterYes_itKeepsItsWritesAndLocks() {
    begin("");
    lose(to(world.b, Commit.class));
    world.await(
        run(
            tx ->
                tx.get(world.b, "read")
                    .thenCompose(any -> mark(tx, world.a, "x"))
                    .thenCompose(done -> mark(tx, world.b, "y"))));
    restart("n3");
    lose(to(world.b, Commit.class));
    var reader = run(tx -> tx.get(world.b, "y"));
    var writer = run(tx -> mark(tx, world.b, "read"));
    pass(1_000);
    assertThat(reader).isNotDone();
    assertThat(writer).isNotDone();
    lose(one -> false);
    assertThat(TxWorld.text(world.await(reader))).isEqualTo("+");
    assertBoth("+");
  }

  @Test
  void participantCrashesAfterCommit_itAcknowledgesASecondCommitThatItDoesNotKnow() {
    begin("");
    lose(from("n3", Ack.class));
    world.await(markBoth());
    pass(300);
    assertThat(inDoubt(world.coordinator)).flatMap(Unfinished::waitsFor).containsExactly("b");
    restart("n3");
    assertBoth("+");
  }

  @Test
  void anIdleSiteWritesTheEndsAtOnce_soARestartRepeatsNothing() {
    begin("troupe.tx.resend-interval = 400ms");
    world.await(markBoth());
    pass(100);
    sent.clear();
    List.of("n1", "n2", "n3").forEach(this::restart);
    pass(1_000);
    assertThat(sent).noneMatch(to(world.a, Commit.class).or(to(world.coordinator, Inquire.class)));
    assertBoth("+");
  }

  @Test
  void coordinatorCrashesBeforeTheDecision_itPresumesAbort() {
    begin("");
    lose(to(world.coordinator, Yes.class));
    var result = markBoth();
    pass(300);
    restart("n1");
    runUntil(to(world.b, Abort.class));
    world.await(result);
    assertThat(attempts).isEqualTo(2);
    assertBoth("+");
  }

  @Test
  void coordinatorCrashesBetweenTwoCommits_itGoesOnFromItsLog() {
    begin("");
    lose(to(world.b, Commit.class).or(CrashPointsTest::isOutcome));
    var result = markBoth();
    runUntil(from("n2", Ack.class));
    restart("n1");
    world.await(result);
    assertThat(attempts).isOne();
    assertBoth("+");
  }

  @Test
  void onAGroupNobodyWaitsLongerThanTheFailover() {
    begin(TxWorld.ON_GROUP);
    lose(to(world.b, Commit.class));
    world.await(markBoth());
    world.sim.node(runUntil(to(world.coordinator, Ack.class)).from()).crash();
    lose(one -> false);
    Duration crashed = world.sim.now();
    world.await(markBoth());
    assertThat(world.sim.now().minus(crashed)).isLessThan(Duration.ofSeconds(1));
    assertBoth("++");
  }

  /** It cannot know whether a successor has committed meanwhile. */
  @Test
  void aLeaderThatIsCutOffGivesLocksButPresumesNoAbortAndAnswersNoSnapshot() {
    begin(TxWorld.ON_GROUP);
    world.await(markBoth());
    value(world.a, "x");
    String leader = runUntil(to(world.coordinator, Ack.class)).from();
    Sent snapshot = runUntil(to(world.a, ReadAt.class).and(one -> one.to().node().equals(leader)));
    pass(300); // with something left to write, the journal would hold its answers back

    List.of("n1", "n2", "n3").stream()
        .filter(other -> !other.equals(leader))
        .forEach(other -> world.sim.network().cut(leader, other));
    sent.clear();
    world.repeat(snapshot);
    world.repeat(
        new Sent(
            TxWorld.CLIENT,
            snapshot.to().of(Site.actor(world.coordinator.name())),
            new Inquire(new TxId(1, 1, 1), world.outside)));
    var unused = run(tx -> tx.get(world.b, "y").thenCompose(any -> new CompletableFuture<>()));
    pass(1_000);
    assertThat(sent)
        .filteredOn(one -> one.from().equals(leader) && one.to().node().equals(TxWorld.CLIENT))
        .singleElement()
        .extracting(one -> ((Reply) one.message()).answer())
        .isInstanceOfSatisfying(Granted.class, lock -> assertThat(lock.rows()).containsKey("y"));
  }

  @Test
  void aReplicatedSiteRefusesAPlainJournal() {
    begin("");
    ActorSystem<?> system = world.sim.node("n1").system();
    assertThatThrownBy(
            () ->
                ReplicatedSite.start(
                    system,
                    TxSetup.of(system, null, world.coordinator),
                    world.coordinator,
                    Coordinator::create))
        .hasMessageContaining("another state on each node");
  }

  @Test
  void afterYesAParticipantBlocks_untilAnOperatorResolves() {
    begin("");
    lose(to(world.b, Commit.class));
    world.await(markBoth());
    world.sim.node("n1").crash();
    pass(20_000);
    assertFails(run(tx -> tx.get(world.b, "y")), Reason.TIMED_OUT, "lock");
    Unfinished blocked = inDoubt(world.b).get(0);
    assertThat(blocked.waitsFor()).containsExactly("coordinator");
    world.await(
        world.client("c1", client -> client.resolve(world.b, blocked.id(), Resolution.COMMIT)));
    assertThat(inDoubt(world.b)).isEmpty();
    restart("n1");
    assertBoth("+");
  }

  @Test
  void anOperatorAbortsAtAResourceWhatWasCommitted_theCoordinatorKeepsThatUntilItIsDismissed() {
    begin("");
    lose(to(world.outside, Commit.class));
    TxId id = world.await(run(tx -> tx.enlist(world.outside).thenApply(done -> tx.id())));
    world.await(world.client("c1", client -> client.resolve(world.outside, id, Resolution.ABORT)));
    restart("n1");
    world.awaitNothingInDoubt();
    restart("n1");
    assertThat(heuristics(world.coordinator))
        .singleElement()
        .hasToString(id + " was to commit at outside, but an operator has aborted it there");

    world.await(world.client("c1", client -> client.dismiss(world.coordinator, id)));
    restart("n1");
    assertThat(heuristics(world.coordinator)).isEmpty();
  }

  @Test
  void anOperatorCommitsAtAResourceWhatWasNeverDecided_thatIsAHeuristicOutcome() {
    begin("");
    lose(to(world.coordinator, Yes.class));
    var result = run(tx -> tx.enlist(world.outside));
    TxId id = ((Yes) runUntil(to(world.coordinator, Yes.class)).message()).id();
    world.sim.node("n1").crash();
    world.await(world.client("c1", client -> client.resolve(world.outside, id, Resolution.COMMIT)));
    restart("n1");
    world.await(result);
    pass(1_000);
    assertThat(heuristics(world.coordinator))
        .singleElement()
        .hasToString(id + " was to abort at outside, but an operator has committed it there");
  }

  @Test
  void onAGroupTheIdentityOutlivesAFailover() {
    begin(TxWorld.ON_GROUP);
    Predicate<Sent> identity =
        one ->
            one.message() instanceof Reply reply
                && reply.answer() instanceof Identity
                && one.to().node().equals(TxWorld.CLIENT);
    Sent first = runUntil(identity);
    world.sim.node(first.from()).crash();
    Sent second = runUntil(identity.and(one -> !one.from().equals(first.from())));
    assertThat(second.message()).isEqualTo(first.message());
  }

  private List<HeuristicOutcome> heuristics(Site site) {
    return world.await(world.client("c1", client -> client.heuristicOutcomes(site)));
  }

  @Test
  void aParticipantNeverVotes_theCoordinatorAbortsAndNamesIt() {
    begin("");
    lose(to(world.b, Prepare.class));
    assertFails(markBoth(), Reason.UNAVAILABLE, "no vote of [b]");
    assertBoth("");
  }

  @Test
  void noPrepareComes_theParticipantAbortsAlone() {
    begin("");
    lose(to(world.coordinator, Begin.class));
    var lost = markBoth();
    runUntil(to(world.coordinator, Begin.class));
    restart("c1");
    pass(2_200);
    world.await(markBoth());
    assertThat(lost).isNotDone();
    assertBoth("+");
  }

  @Test
  void aParticipantIsGoneForGood_theCoordinatorRemembersUntilItIsToldToForget() {
    begin("");
    lose(to(world.b, Commit.class));
    world.await(markBoth());
    world.sim.node("n3").crash();
    restart("n1");
    pass(5_000);
    world.await(run(tx -> mark(tx, world.a, "x")));
    Unfinished waiting = inDoubt(world.coordinator).get(0);
    assertThat(waiting.waitsFor()).containsExactly("b");
    world.await(
        world.client(
            "c1", client -> client.resolve(world.coordinator, waiting.id(), Resolution.FORGET)));
    assertThat(inDoubt(world.coordinator)).isEmpty();
  }

  @Test
  void eachMessageIsLostOnce() {
    begin("");
    Set<List<Object>> seen = new HashSet<>();
    lose(one -> seen.add(List.of(one.from(), one.to(), one.message().getClass())));
    world.await(markBoth());
    assertBoth("+");
  }

  @Test
  void aParticipantAnswersTwice_itsVoteCountsOnce() {
    begin("");
    lose(to(world.b, Prepare.class));
    var result = markBoth();
    world.repeat(runUntil(from("n2", Yes.class)));
    pass(300);
    assertThat(result).isNotDone();
    lose(one -> false);
    world.await(result);
    assertBoth("+");
  }

  @Test
  void allMessagesComeAgainAfterRestarts_nothingIsDoneTwice() {
    begin("");
    world.await(markBoth());
    world.await(run(tx -> mark(tx, world.a, "x")));
    List<Sent> old = List.copyOf(sent);
    world.await(run(tx -> mark(tx, world.b, "y")));
    world.await(markBoth());
    List.of("n1", "n2", "n3").forEach(this::restart);
    world.awaitNothingInDoubt();
    for (Sent again : old) {
      world.repeat(again);
      pass(20);
    }
    pass(2_200);
    assertBoth("+++");
  }

  @Test
  void anOutcomeThatIsNoLongerKeptIsUnknownAndNotRunAgain() {
    begin("troupe.tx.kept-outcomes = 1");
    lose(CrashPointsTest::isOutcome);
    var first = markBoth();
    pass(200);
    var second = markBoth();
    pass(500);
    lose(one -> false);
    assertFails(first, Reason.UNKNOWN_OUTCOME, "kept-outcomes");
    world.await(second);
    assertBoth("++");
  }

  @Test
  void aParticipantThatOnlyReadsHasNoSecondPhase() {
    begin("");
    world.await(run(tx -> tx.get(world.b, "y").thenCompose(any -> mark(tx, world.a, "x"))));
    world.awaitNothingInDoubt();
    assertThat(sent)
        .anyMatch(to(world.a, Commit.class))
        .noneMatch(to(world.b, Commit.class).or(to(world.b, Abort.class)));
  }

  @Test
  void aSingleParticipantCommitsInOnePhaseAndOnce() {
    begin("");
    lose(CrashPointsTest::isOutcome);
    var result = run(tx -> mark(tx, world.a, "x"));
    runUntil(CrashPointsTest::isOutcome);
    restart("n2");
    world.await(result);
    assertThat(sent).noneMatch(to(world.a, Prepare.class));
    assertThat(value(world.a, "x")).isEqualTo("+");
  }

  private static boolean isOutcome(Sent one) {
    return one.message() instanceof Reply reply && reply.answer() instanceof Done;
  }
}
