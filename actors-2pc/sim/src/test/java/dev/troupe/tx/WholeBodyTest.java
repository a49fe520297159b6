package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.protocol.TxMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.FutureConverters;

/** Bodies that mark x, and leave y to a stage that they do not return. */
@SuppressWarnings("FutureReturnValueIgnored") // the slip under test
class WholeBodyTest extends TxScene {
  private static final byte[] MARK = TxWorld.bytes("+");

  @BeforeEach
  void start() {
    begin("");
  }

  private CompletableFuture<Void> markXAnd(Consumer<Transaction> rest) {
    return run(tx -> mark(tx, world.a, "x").thenRun(() -> rest.accept(tx)));
  }

  private CompletionStage<?> readY(Transaction tx) {
    return tx.getForUpdate(world.b, "y");
  }

  @Test
  void theCommitWaitsForACallAndWhatFollowsIt() {
    world.await(markXAnd(tx -> readY(tx).thenRun(() -> mark(tx, world.b, "y"))));
    assertBoth("+");
  }

  @Test
  void aCallThatIsLeftToAnotherFutureAbortsItWheneverItsAnswerComes() {
    List<Consumer<CompletionStage<?>>> slips =
        List.of(
            y -> CompletableFuture.allOf(y.toCompletableFuture()).thenRun(() -> {}),
            y -> CompletableFuture.completedFuture(0).thenCompose(none -> y),
            y -> FutureConverters.asScala(y.thenRun(() -> {})));
    for (var slip : slips) {
      assertAlwaysAborts(tx -> slip.accept(readY(tx)), "another future");
      assertAborts(
          markXAnd(tx -> readY(tx).thenRun(() -> slip.accept(readY(tx)))), "another future");
    }
  }

  /** Makes the slip at the body's end, and three calls before it. */
  private void assertAlwaysAborts(Consumer<Transaction> slip, String why) {
    assertAborts(markXAnd(slip), why);
    assertAborts(
        run(
            tx -> {
              slip.accept(tx);
              return tx.get(world.a, "u")
                  .runAfterBoth(
                      mark(tx, world.a, "x").thenCompose(done -> tx.get(world.a, "v")), () -> {})
                  .thenCompose(done -> tx.get(world.a, "w"));
            }),
        why);
  }

  private void assertAborts(CompletableFuture<?> result, String why) {
    assertThatThrownBy(() -> world.await(result)).cause().hasMessageContaining(why);
    assertBoth("");
  }

  @Test
  void aBodyMayReadAheadAndNotNeedTheAnswers() {
    world.await(
        markXAnd(
            tx -> {
              tx.put(world.b, "y", MARK);
              readY(tx).toCompletableFuture().whenComplete((y, failure) -> {});
              readY(tx).thenCombine(readY(tx), List::of).thenCompose(both -> readY(tx));
              readY(tx)
                  .thenAcceptBoth(readY(tx), (y, same) -> {})
                  .runAfterBoth(readY(tx), () -> {});
            }));
    assertBoth("+");
  }

  @Test
  void aBodyMayWaitForAnAllOfLateOrForTheFirstOfTwo() {
    world.await(
        run(
            tx -> {
              var x = mark(tx, world.a, "x").toCompletableFuture();
              var both = CompletableFuture.allOf(x, mark(tx, world.b, "y").toCompletableFuture());
              return x.thenCompose(done -> readY(tx))
                  .thenCompose(y -> both)
                  .thenCompose(
                      done ->
                          CompletableFuture.anyOf(
                              readY(tx).toCompletableFuture(), readY(tx).toCompletableFuture()));
            }));
    assertBoth("+");
  }

  @Test
  void itWaitsForAnotherExecutor() {
    List<Runnable> tasks = new ArrayList<>();
    var result =
        markXAnd(tx -> readY(tx).thenRunAsync(() -> tx.put(world.b, "y", MARK), tasks::add));
    pass(200);
    assertThat(result).isNotDone();
    world.await(
        world.on(TxWorld.CLIENT, () -> CompletableFuture.runAsync(tasks.get(0), Runnable::run)));
    world.await(result);
    assertBoth("+");
  }

  @Test
  void aStageThatNeverCompletesEndsItAtTheTimeLimit() {
    var result = markXAnd(tx -> readY(tx).thenCompose(y -> new CompletableFuture<>()));
    assertFails(result, Reason.TIMED_OUT, "a stage that its body did not return");
    assertBoth("");
  }

  @Test
  void aFailureThatNobodyLooksAtAbortsIt() {
    var result = markXAnd(tx -> readY(tx).thenCompose(y -> failing(tx)));
    assertThatThrownBy(() -> world.await(result)).cause().hasMessage("no credit");
    assertBoth("");
  }

  @Test
  void aFailureThatIsHandledDoesNot() {
    world.await(
        markXAnd(
            tx -> {
              CompletionStage<Void> failed = readY(tx).thenCompose(y -> failing(tx));
              failed.whenComplete((none, failure) -> {});
              failed.exceptionallyCompose(failure -> mark(tx, world.b, "y"));
            }));
    assertBoth("+");
  }

  @Test
  void aFailureOfADroppedFutureAbortsIt() {
    assertAlwaysAborts(tx -> failing(tx).toCompletableFuture(), "no credit");
  }

  @Test
  void aCancelledStageAbortsIt() {
    var result =
        markXAnd(
            tx ->
                readY(tx)
                    .thenRun(() -> tx.put(world.b, "y", MARK))
                    .toCompletableFuture()
                    .cancel(false));
    assertThatThrownBy(() -> world.await(result)).cause().hasMessageContaining("was cancelled");
    assertBoth("");
  }

  @Test
  void aFailureThatIsHandledBehindAnAllOfMayHaveASideBranch() {
    world.await(
        run(
            tx -> {
              CompletableFuture<Void> failed = failing(tx).toCompletableFuture();
              failed.whenComplete((none, failure) -> {});
              return CompletableFuture.allOf(failed)
                  .exceptionallyCompose(failure -> mark(tx, world.b, "y"))
                  .thenCompose(done -> mark(tx, world.a, "x"));
            }));
    assertBoth("+");
  }

  @Test
  void aBodyMayEndInsideAFunctionOnACompleteStage() {
    List<CompletionStage<?>> reads = new ArrayList<>();
    CompletableFuture<Void> bridge = new CompletableFuture<>();
    var result =
        run(
            tx -> {
              reads.add(mark(tx, world.b, "y"));
              reads.add(mark(tx, world.a, "x"));
              return bridge;
            });
    pass(200);
    assertThat(reads).allMatch(read -> read.toCompletableFuture().isDone());
    world.on(
        TxWorld.CLIENT,
        () -> {
          reads.get(0).thenRun(() -> bridge.complete(null));
          return CompletableFuture.completedFuture(true);
        });
    world.await(result);
    assertBoth("+");
  }

  private CompletionStage<Void> failing(Transaction tx) {
    return readY(tx)
        .thenRun(
            () -> {
              throw new IllegalStateException("no credit");
            });
  }

  @Test
  void aCallAfterTheCommitThrowsAndIsAHeuristicOutcome() {
    List<Transaction> kept = new ArrayList<>();
    world.await(markXAnd(kept::add));
    lose(to(world.coordinator, TxMessage.Report.class));
    assertTooLate(kept.get(0));
    restart("n1");
    pass(1_000);
    assertThat(heuristics())
        .singleElement()
        .asString()
        .contains(kept.get(0).id() + " was to commit at b", "too late");
    world.await(world.client("c1", client -> client.dismiss(world.coordinator, kept.get(0).id())));
    pass(1_000);
    assertThat(heuristics()).isEmpty();
  }

  @Test
  void aCallDuringTheVoteIsAHeuristicOutcomeOnlyIfThatCommits() {
    List<Transaction> kept = new ArrayList<>();
    lose(to(world.coordinator, TxMessage.Yes.class));
    var result = run(tx -> markXAndEnlist(tx, kept));
    runUntil(to(world.coordinator, TxMessage.Yes.class));
    assertTooLate(kept.get(0));
    restart("n1");
    lose(to(world.coordinator, TxMessage.Yes.class));
    sent.clear();
    runUntil(one -> one.message() instanceof TxMessage.Yes yes && yes.id().attempt() > 1);
    Transaction last = kept.get(kept.size() - 1);
    assertTooLate(last);
    lose(one -> false);
    world.await(result);
    pass(500);
    assertThat(heuristics()).extracting(HeuristicOutcome::id).containsExactly(last.id());
  }

  private CompletionStage<Void> markXAndEnlist(Transaction tx, List<Transaction> kept) {
    kept.add(tx);
    return mark(tx, world.a, "x").thenCompose(done -> tx.enlist(world.outside));
  }

  private void assertTooLate(Transaction tx) {
    var late =
        world.on(
            TxWorld.CLIENT,
            () -> CompletableFuture.runAsync(() -> tx.put(world.b, "y", MARK), Runnable::run));
    assertThatThrownBy(() -> world.await(late))
        .hasMessageContaining("has ended before this call to b");
  }

  private List<HeuristicOutcome> heuristics() {
    return world.await(world.client("c1", client -> client.heuristicOutcomes(world.coordinator)));
  }

  @Test
  void aLateCallAbortsATransactionThatStillTakesItsLocks() {
    List<Transaction> kept = new ArrayList<>();
    lose(to(world.a, TxMessage.Lock.class));
    var result =
        run(
            tx -> {
              kept.add(tx);
              tx.put(world.a, "x", MARK);
              return CompletableFuture.completedFuture(true);
            });
    runUntil(to(world.a, TxMessage.Lock.class));
    var late =
        world.on(
            TxWorld.CLIENT,
            () ->
                CompletableFuture.runAsync(
                    () -> kept.get(0).put(world.b, "y", MARK), Runnable::run));
    lose(one -> false);
    assertThatThrownBy(() -> world.await(result)).cause().hasMessageContaining("has ended");
    assertThat(late).isCompletedExceptionally();
    assertBoth("");
  }
}
