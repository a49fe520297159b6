package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** What the failure detector's word brings forward, and what it must not change. */
class HintsTest extends TxScene {
  private static final String PATIENT = "troupe.tx { time-limit = 60s, vote-timeout = 60s }";
  private static final List<String> NODES = List.of("n1", "n2", "n3", TxWorld.CLIENT);

  private void allSuspect(String... nodes) {
    NODES.forEach(observer -> world.suspected.put(observer, Set.of(nodes)));
  }

  @Test
  void theCoordinatorDoesNotWaitForTheVoteOfAnUnreachableNode() {
    begin(PATIENT);
    lose(to(world.b, Prepare.class));
    var unused = markBoth();
    pass(2_000);
    assertThat(inDoubt(world.a)).hasSize(1);
    assertThat(sent).noneMatch(to(world.a, Abort.class));
    allSuspect("n3");
    pass(200);
    assertThat(sent).anyMatch(to(world.a, Abort.class));
  }

  @Test
  void aTableAnEntityAndAResourceFreeWhatALostClientHolds() {
    begin(TxWorld.ON_GROUP + PATIENT);
    var unused =
        world.client(
            "n1",
            client ->
                client.run(
                    tx -> useAll("n1", tx).thenCompose(done -> new CompletableFuture<Void>())));
    pass(11_000); // more than the clocks differ, so the next is the younger
    var next = run(tx -> useAll(TxWorld.CLIENT, tx));
    pass(1_000);
    assertThat(next).isNotDone();
    assertThat(world.resource.working).isNotEmpty();

    allSuspect("n1");
    pass(1_000);
    assertThat(next).isCompleted();
    assertThat(world.resource.working).isEmpty();
  }

  private CompletionStage<Void> useAll(String node, Transaction tx) {
    return mark(tx, world.a, "x")
        .thenCompose(done -> world.sharding.on(node).change(tx, "e", "x"))
        .thenCompose(done -> tx.enlist(world.outside));
  }

  @Test
  void falseHintsStopNoQuickTransactionAndEndNoneThatHasVoted() {
    begin(PATIENT);
    allSuspect(NODES.toArray(String[]::new));
    lose(to(world.b, Commit.class));
    world.await(markBoth());
    pass(2_000);
    assertThat(inDoubt(world.b)).hasSize(1);
    lose(one -> false);
    assertBoth("+");
    assertThat(attempts).isEqualTo(1);
  }
}
