package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackoffTest extends TxScene {
  private static final int TICK_MILLIS = 60;
  private static final int IN_DOUBT = 10;

  @Test
  void sitesBackOffFromEachOtherAndCatchUpWithinTwoTicks() {
    begin("");
    lose(to(world.a, Commit.class).or(from("n2", Inquire.class)));
    for (int i = 0; i < IN_DOUBT; i++) {
      String key = "key" + i;
      world.await(run(tx -> mark(tx, world.a, key).thenCompose(done -> mark(tx, world.b, key))));
    }
    pass(32 * TICK_MILLIS);
    sent.clear();

    pass(16 * TICK_MILLIS);

    assertThat(sent).filteredOn(to(world.a, Commit.class)).hasSize(2 * IN_DOUBT);
    assertThat(sent).filteredOn(from("n2", Inquire.class)).hasSize(16 + 2 * (IN_DOUBT - 1));
    lose(one -> false);
    pass(2 * TICK_MILLIS + 10);
    assertThat(inDoubt(world.a)).isEmpty();
  }
}
