package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Idempotency keys, on a table. */
class KeysTest extends TxScene {
  private CompletableFuture<String> append(String node, String key) {
    return world.client(
        node,
        client ->
            client.run(
                key,
                tx -> {
                  attempts++;
                  return mark(tx, world.a, "x")
                      .thenCompose(done -> tx.get(world.a, "x"))
                      .thenApply(TxWorld::text);
                }));
  }

  @Test
  void aRepeatAfterAnUnknownOutcomeAndACrashOfAllNodesGetsTheFirstResult() {
    begin(TxWorld.ON_GROUP);
    lose(one -> one.message() instanceof Reply reply && reply.answer() instanceof Done);
    assertFails(append(TxWorld.CLIENT, "k"), Reason.UNKNOWN_OUTCOME, "has not answered");
    List.of(TxWorld.CLIENT, "n1", "n2", "n3").forEach(this::restart);
    world.awaitNothingInDoubt();

    assertThat(world.await(append("n2", "other"))).isEqualTo("++");
    assertThat(world.await(append("n1", "k"))).isEqualTo("+");
    assertThat(attempts).isEqualTo(2);
  }

  @Test
  void ofCallsAtOnceThatShareNothingButTheKeyOneCommits() {
    begin(TxWorld.ON_GROUP);
    List<CompletableFuture<String>> calls =
        Stream.of("n1", "n2", "n3")
            .map(
                node ->
                    world.client(
                        node,
                        client ->
                            client.run("k", tx -> mark(tx, world.a, node).thenApply(done -> node))))
            .toList();

    String first = world.await(calls.get(0));

    assertThat(calls).allSatisfy(call -> assertThat(world.await(call)).isEqualTo(first));
    assertThat(value(world.a, "n1") + value(world.a, "n2") + value(world.a, "n3")).isEqualTo("+");
  }

  @Test
  void aRepeatThatFailsAtTheFirstCallsChangeGetsItsResult() {
    begin(TxWorld.ON_GROUP);
    Function<Transaction, CompletionStage<String>> spend =
        tx -> world.sharding.on(TxWorld.CLIENT).change(tx, "e", "-3");
    CompletableFuture<String> first =
        world.client(TxWorld.CLIENT, client -> client.run("k", spend));
    CompletableFuture<String> second =
        world.client(TxWorld.CLIENT, client -> client.run("k", spend));

    assertThat(List.of(world.await(first), world.await(second))).containsExactly("0", "0");
  }

  @Test
  void aFailureUsesNoKeyUpAndAKeyExpires() {
    begin(TxWorld.ON_GROUP + "troupe.tx.keep-keys = 8s");
    assertThatThrownBy(
            () ->
                world.await(
                    world.client(
                        "n1",
                        client -> client.run("k", tx -> failedFuture(new ArithmeticException())))))
        .hasCauseInstanceOf(ArithmeticException.class);
    assertThat(world.await(append("n1", "k"))).isEqualTo("+");
    pass(6_000);
    assertThat(world.await(append("n1", "k"))).isEqualTo("+");
    pass(6_000);

    assertThat(world.await(append("n1", "k"))).isEqualTo("++");
  }

  @Test
  void aKeyIsRefusedWhereItCannotBeKept() {
    begin("");
    assertFails(append("n1", "k"), Reason.REFUSED, "needs the replicated journal");
    world.close();
    begin(TxWorld.ON_GROUP + "troupe.hold-cluster-version = on");
    assertFails(append("n1", "k"), Reason.UNAVAILABLE, "needs the cluster version 0.7");
    assertThat(attempts).isZero();
  }
}
