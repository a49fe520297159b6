package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.tx.BlockingTransaction.Body;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Yes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bodies of plain code, and the moment at which their transactions complete. */
class BlockingBodyTest extends TxScene {

  @BeforeEach
  void start() {
    begin("");
  }

  private <T> CompletableFuture<TxResult<T>> commit(Body<T> body) {
    return world.client(TxWorld.CLIENT, client -> client.commitBlocking(body));
  }

  private static boolean mark(BlockingTransaction tx, Site site, String key) {
    tx.put(site, key, TxWorld.bytes(TxWorld.text(tx.getForUpdate(site, key)) + "+"));
    return true;
  }

  private CompletableFuture<TxResult<TxId>> enlist() {
    return commit(
        tx -> {
          tx.enlist(world.outside);
          return tx.id();
        });
  }

  @Test
  void bodiesThatCrossEachOtherAllCommitOnce() {
    Body<Boolean> forth = tx -> mark(tx, world.a, "x") && mark(tx, world.b, "y");
    Body<Boolean> back = tx -> mark(tx, world.b, "y") && mark(tx, world.a, "x");
    List.of(commit(forth), commit(back), commit(forth), commit(back)).forEach(world::await);
    assertBoth("++++");
  }

  @Test
  void anExceptionAbortsAndReachesTheCallerAsItIs() {
    IOException own = new IOException("no credit");
    var result =
        commit(
            tx -> {
              mark(tx, world.a, "x");
              throw own;
            });
    assertThatThrownBy(() -> world.await(result)).cause().isSameAs(own);
    assertBoth("");
  }

  @Test
  void aCallFromAnotherThreadAbortsEvenIfItsFailureIsCaught() {
    List<BlockingTransaction> shared = new ArrayList<>();
    lose(to(world.a, TxMessage.Read.class));
    var result = commit(tx -> shared.add(tx) && mark(tx, world.a, "x"));
    runUntil(to(world.a, TxMessage.Read.class));
    world.await(commit(other -> catchThrowable(() -> mark(shared.get(0), world.b, "y"))));
    lose(one -> false);
    assertThatThrownBy(() -> world.await(result)).cause().hasMessageContaining("only the thread");
    assertBoth("");
  }

  @Test
  void itCompletesWhenItsResourceHasCommitted() {
    lose(to(world.outside, Commit.class));
    var result = enlist();
    pass(500);
    assertThat(result).isNotDone();
    lose(one -> false);
    assertThat(world.await(result).pending()).isEmpty();
    assertThat(world.resource.committed).containsExactly(result.join().value());
  }

  @Test
  void aResourceThatIsAwayIsNamedAfterTheLimit() {
    lose(to(world.outside, Commit.class));
    TxResult<TxId> result = world.await(enlist());
    assertThat(result.pending()).containsExactly("outside");
    lose(one -> false);
    world.awaitNothingInDoubt();
    assertThat(world.resource.committed).containsExactly(result.value());
  }

  @Test
  void aHeuristicOutcomeIsNoConfirmation() {
    lose(to(world.outside, Commit.class));
    var result = enlist();
    TxId id = ((Prepare) runUntil(to(world.outside, Prepare.class)).message()).id();
    runUntil(to(world.coordinator, Yes.class));
    world.await(world.client("c1", client -> client.resolve(world.outside, id, Resolution.ABORT)));
    lose(one -> false);
    assertThat(world.await(result).pending()).containsExactly("outside");
  }
}
