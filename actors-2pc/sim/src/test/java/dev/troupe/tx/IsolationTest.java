package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.TxException.Reason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IsolationTest extends TxScene {
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  private void open(List<? extends CompletableFuture<?>> all) {
    pass(100);
    world.sim.node("c1").tell((Runnable) () -> gate.complete(null));
    all.forEach(world::await);
  }

  private Site site(int key) {
    return key % 2 == 0 ? world.a : world.b;
  }

  @ParameterizedTest
  @CsvSource({"wound-wait, 2", "wound-wait, 20", "detect, 2", "detect, 20"})
  void aDeadlockOverTwoNodesEnds(String deadlocks, int size) {
    begin("troupe.tx.deadlocks = " + deadlocks);
    open(
        IntStream.range(0, size)
            .mapToObj(
                i ->
                    run(
                        tx ->
                            mark(tx, site(i), "k" + i)
                                .thenCompose(own -> gate)
                                .thenCompose(go -> mark(tx, site(i + 1), "k" + (i + 1) % size))))
            .toList());
    assertThat(attempts).isBetween(size + 1, deadlocks.equals("detect") ? size + 1 : 5 * size);
    assertThat(IntStream.range(0, size).mapToObj(i -> value(site(i), "k" + i))).containsOnly("++");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"concurrency = locking", "deadlocks = detect", "concurrency = optimistic"})
  void ofTwoThatFindARangeEmptyOneInserts(String setting) {
    begin("troupe.tx." + setting);
    open(
        Stream.of("k1", "k2")
            .map(
                key ->
                    run(
                        tx ->
                            tx.scan(world.a, "k", "l")
                                .thenCompose(
                                    rows ->
                                        gate.thenCompose(
                                            go ->
                                                mark(tx, world.a, rows.isEmpty() ? key : "late")))))
            .toList());
    assertThat(value(world.a, "k1") + value(world.a, "k2")).isEqualTo("+");
  }

  @Test
  void aReaderWaitsBehindAWriterAndAnUpgradeGoesFirst() {
    begin("troupe.tx.deadlocks = detect");
    var upgrader =
        run(
            tx ->
                tx.get(world.a, "x")
                    .thenCompose(any -> gate)
                    .thenCompose(go -> mark(tx, world.a, "x")));
    pass(50);
    var writer = run(tx -> mark(tx, world.a, "x"));
    pass(50);
    var reader = run(tx -> tx.get(world.a, "x"));
    open(List.of(upgrader, writer, reader));
    assertThat(TxWorld.text(reader.join())).isEqualTo("++");
    assertThat(attempts).isEqualTo(3);
  }

  @Test
  void aSnapshotHoldsNoWriterUpAndSeesNothingOfIt() {
    begin("");
    world.await(markBoth());
    var old =
        world.client(
            "c1",
            client ->
                client.read(
                    reads ->
                        reads
                            .get(world.a, "x")
                            .thenCompose(x -> gate)
                            .thenCompose(go -> reads.get(world.b, "y"))));
    pass(100);
    world.await(markBoth());
    open(List.of(old));
    assertThat(TxWorld.text(old.join())).isEqualTo("+");
  }

  @Test
  void aBodyThatThrowsOverInconsistentReadsRunsAgain() {
    begin("troupe.tx.concurrency = optimistic");
    var equal =
        run(
            tx ->
                tx.get(world.a, "x")
                    .thenAcceptBoth(
                        gate.thenCompose(go -> tx.get(world.b, "y")),
                        (x, y) -> assertThat(TxWorld.text(x)).isEqualTo(TxWorld.text(y))));
    pass(50);
    world.await(markBoth());
    open(List.of(equal));
    assertThat(attempts).isEqualTo(3);
  }

  @Test
  void aBodysOwnExceptionReachesTheCallerAndCommitsNothing() {
    begin("");
    var own = new IllegalStateException("no funds");
    assertThatThrownBy(
            () ->
                world.await(
                    run(
                        tx ->
                            mark(tx, world.a, "x")
                                .thenCompose(done -> CompletableFuture.failedFuture(own)))))
        .hasCause(own);
    assertThat(attempts).isOne();
    assertBoth("");
  }

  @Test
  void aTransactionThatIsLeftOpenEndsAndItsLocksAreFreed() {
    begin("");
    assertFails(
        run(tx -> mark(tx, world.a, "x").thenCompose(done -> gate)),
        Reason.TIMED_OUT,
        "time-limit");
    world.await(markBoth());
    assertBoth("+");
  }

  @Test
  @Tag("slow")
  void tenThousandKeysCommitTogether() {
    begin("");
    world.await(
        run(
            tx ->
                mark(tx, world.a, "x")
                    .thenRun(
                        () ->
                            IntStream.range(0, 10_000)
                                .forEach(i -> tx.put(site(i), "k" + i, new byte[8])))));
    restart("n2");
    int found =
        world.await(
            run(
                tx ->
                    tx.scan(world.a, "k", "l")
                        .thenCombine(tx.scan(world.b, "k", "l"), (a, b) -> a.size() + b.size())));
    assertThat(found).isEqualTo(10_000);
  }

  @Test
  void aValueOverTheLimitFailsAllThoughTheBodyGoesOn() {
    begin("");
    assertFails(
        run(
            tx ->
                mark(tx, world.a, "x")
                    .thenRun(() -> tx.put(world.b, "y", new byte[2 << 20]))
                    .exceptionally(ignored -> null)),
        Reason.TOO_LARGE,
        "max-bytes");
    assertBoth("");
  }
}
