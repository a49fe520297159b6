package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.Failures;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxWorld.Sent;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.Yes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entities that are passivated, move, and run twice. They begin on n2. */
class EntitiesTest extends TxScene {

  private void beginOnGroup(String settings) {
    begin(TxWorld.ON_GROUP + settings);
    world.sharding.moveAllTo("n2");
  }

  private CompletionStage<String> change(Transaction tx, String entity, String change) {
    return world.sharding.on(TxWorld.CLIENT).change(tx, entity, change);
  }

  private String state(String entity) {
    return world.await(run(tx -> world.sharding.on(TxWorld.CLIENT).read(tx, entity)));
  }

  private static Predicate<Sent> any(Class<?> type) {
    return one -> type.isInstance(one.message());
  }

  @Test
  void theClientRunsAChangeThatTheEntitysVersionCannotRead() {
    beginOnGroup("");
    world.sharding.moveAllTo(SimSharding.OUTDATED);
    var all =
        run(
            tx ->
                change(tx, "e", "b")
                    .thenCompose(b -> change(tx, "e", "c"))
                    .thenCompose(c -> change(tx, "e", "d")));
    assertThat(world.await(all)).isEqualTo("bcd");
    assertThat(sent)
        .filteredOn(one -> one.message() instanceof TxMessage.Change ask && ask.next() != null)
        .isNotEmpty();
    assertThat(state("e")).isEqualTo("bcd");
  }

  @Test
  void aStateThatTheClientHasWorkedOutCountsOnlyUnderTheSameLock() {
    beginOnGroup("");
    world.sharding.moveAllTo(SimSharding.OUTDATED);
    Predicate<Sent> result =
        one -> one.message() instanceof TxMessage.Change ask && ask.next() != null;
    lose(result);
    var slow = run(tx -> change(tx, "e", "b"));
    runUntil(result);
    world.sharding.passivateAllOn(SimSharding.OUTDATED);
    pass(10);
    var quick = run(tx -> change(tx, "e", "a"));
    assertThat(world.await(quick)).isEqualTo("a");
    lose(one -> false);
    assertThat(world.await(slow)).isEqualTo("ab");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1000001", "-1000002"}) // of which the entity reads one
  void theCallerGetsTheExceptionOfTheRule(String debit) {
    beginOnGroup("");
    world.sharding.moveAllTo(SimSharding.OUTDATED);
    var refused =
        run(tx -> change(tx, "e", debit))
            .handle((state, failure) -> (TxException) Failures.cause(failure));
    TxException failure = world.await(refused);
    assertThat(failure.reason()).isEqualTo(TxException.Reason.REFUSED);
    assertThat(failure.refusal(IllegalStateException.class).orElseThrow()).hasMessage("not enough");
    assertThat(failure.refusal(ArithmeticException.class)).isEmpty();
  }

  @Test
  void aPassivatedEntityLearnsOfAnAbortThatACrashOfAllNodesHasCaused() {
    beginOnGroup("");
    lose(to(world.a, Prepare.class));
    var unused = run(tx -> change(tx, "e", "x").thenCompose(done -> mark(tx, world.a, "x")));
    runUntil(any(Yes.class));

    List<String> all = List.of(TxWorld.CLIENT, "n1", "n2", "n3");
    all.forEach(node -> world.sim.node(node).crash());
    lose(any(Abort.class));
    all.forEach(node -> world.sim.node(node).restart());
    runUntil(any(Abort.class));
    assertThat(inDoubt(world.coordinator)).flatMap(Unfinished::waitsFor).containsExactly("cell/e");

    lose(one -> false);
    world.sharding.awaitDecisions();
    world.awaitNothingInDoubt();
    assertThat(state("e")).isEmpty();
  }

  @Test
  void anIncarnationThatHasMissedTheVoteDoesNotAcknowledgeTheCommit() {
    beginOnGroup("troupe.tx.kept-outcomes = 1");
    state("e");
    world.sharding.moveAllTo("n3");
    lose(any(Commit.class));
    world.await(run(tx -> change(tx, "e", "x")));
    world.sharding.passivateAllOn("n3");

    world.sharding.moveAllTo("n2");
    lose(one -> false);
    runUntil(any(Ack.class));
    world.await(markBoth()); // after which the coordinator knows nothing of the first
    assertThat(state("e")).isEqualTo("x");
  }

  @Test
  void anIncarnationThatHasMissedACommitNeitherAnswersNorRefuses() {
    beginOnGroup("");
    state("e");
    for (String node : List.of("n3", "n1")) {
      world.sharding.moveAllTo(node);
      world.await(run(tx -> change(tx, "e", "+5")));
      world.awaitNothingInDoubt();
    }
    world.sharding.moveAllTo("n2");
    assertThat(state("e")).isEqualTo("13");
    world.sharding.moveAllTo("n3");
    String left = world.await(run(tx -> change(tx, "e", "-13")));
    assertThat(left).isEqualTo("0");
  }

  @Test
  void anEntityThatIsPassivatedBetweenTwoChangesLosesNeither() {
    beginOnGroup("");
    lose(one -> one.message() instanceof Change ask && ask.step() == 2);
    var result = run(tx -> change(tx, "e", "a").thenCombine(change(tx, "e", "b"), (a, b) -> b));
    Sent first = runUntil(any(Change.class));
    runUntil(one -> one.message() instanceof Change ask && ask.step() == 2);
    world.sharding.passivateAllOn("n2");
    pass(10);
    world.repeat(first);
    pass(10);
    lose(one -> false);
    assertThat(world.await(result)).isEqualTo("ab");
    assertThat(attempts).isEqualTo(2);
    assertThat(state("e")).isEqualTo("ab");
  }

  @Test
  void aLateChangeAndALatePrepareDoNotRepeatACommit() {
    beginOnGroup("");
    world.await(run(tx -> change(tx, "e", "x")));
    world.awaitNothingInDoubt();
    world.sharding.passivateAllOn("n2");
    pass(10);
    world.repeat(runUntil(any(Change.class)));
    pass(200);
    world.repeat(runUntil(any(Prepare.class)));
    runUntil(any(No.class));
    pass(2_000); // the time limit frees the lock
    assertThat(state("e")).isEqualTo("x");
  }

  /** As when the site's node is down: it misses the Cancel, and then gets a repeated request. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLockThatIsGrantedAfterItsAttemptHasEndedIsFreedAtOnce(boolean atEntity) {
    beginOnGroup("troupe.tx.time-limit = 60s");
    Function<Transaction, CompletionStage<?>> locks =
        tx -> atEntity ? change(tx, "e", "x") : mark(tx, world.a, "x");
    lose(any(Change.class).or(any(Read.class)).or(any(Cancel.class)));
    var givenUp =
        run(
            tx -> {
              var unused = locks.apply(tx);
              throw new IllegalStateException("the body fails");
            });
    runUntil(any(Cancel.class));
    assertThat(givenUp).isCompletedExceptionally();
    lose(one -> false);
    pass(1_000);

    var next = run(tx -> locks.apply(tx).thenRun(() -> {}));
    pass(1_000);
    assertThat(next).isCompleted();
    assertThat(atEntity ? state("e") : value(world.a, "x")).isEqualTo(atEntity ? "x" : "+");
  }

  @Test
  void aRefusalEndsTheTransactionThoughTheBodyIgnoresIt() {
    beginOnGroup("");
    var result =
        run(
            tx -> {
              change(tx, "poor", "-100");
              return change(tx, "rich", "+100");
            });
    assertFails(result, Reason.REFUSED, "cell/poor refuses");
    assertThat(attempts).isEqualTo(1);
    assertThat(state("rich")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wound-wait", "detect"})
  void aDeadlockBetweenAnEntityAndATableEndsBeforeTheTimeLimit(String deadlocks) {
    beginOnGroup("troupe.tx.deadlocks = " + deadlocks);
    CompletableFuture<Void> both = new CompletableFuture<>();
    var one =
        run(
            tx ->
                change(tx, "e", "x")
                    .thenCompose(done -> both)
                    .thenCompose(now -> mark(tx, world.a, "x")));
    var other =
        run(
            tx ->
                mark(tx, world.a, "x")
                    .thenCompose(done -> both)
                    .thenCompose(now -> change(tx, "e", "x")));
    pass(200);
    world.await(
        world.on(TxWorld.CLIENT, () -> CompletableFuture.completedFuture(both.complete(null))));
    pass(1_200);
    assertThat(one).isCompleted();
    assertThat(other).isCompleted();
    assertThat(state("e")).isEqualTo("xx");
  }
}
