package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.craq.chain.Host;
import dev.troupe.craq.protocol.CraqMessage.AskHead;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.router.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A read passes the chain, its answer is lost, and the item changes before the repeat. */
class LostAnswersTest extends OneChain {
  @Test
  void aGetAndTouchHasAnUnknownOutcome() {
    start("");
    CompletableFuture<Optional<Item>> call =
        world.on(CLIENT, craq -> craq.getAndTouch(KEY, Expiry.NEVER));
    loseAnswerAndOverwrite(call);

    assertThatThrownBy(call::join).hasMessageContaining(Route.ANSWER_LOST);
  }

  @Test
  void aGetThatWasSentToTheHeadReadsAgain() {
    start("");
    List<Read> reads = new ArrayList<>();
    world.carries = sent -> !(sent.message() instanceof Read read && reads.add(read));
    CompletableFuture<Optional<Item>> call = world.on(CLIENT, craq -> craq.get(KEY));
    sim.runUntil(() -> !reads.isEmpty(), CraqWorld.LIMIT);
    Host withFastClock = world.replica(member(2), 0).host;
    sim.node(member(2))
        .tell((Runnable) () -> withFastClock.reply(reads.get(0).caller(), 0, new AskHead()));
    loseAnswerAndOverwrite(call);

    assertThat(text(call.join())).isEqualTo("1");
  }

  private void loseAnswerAndOverwrite(CompletableFuture<?> call) {
    world.carries =
        sent ->
            !(sent.to().equals(CLIENT)
                && sent.message() instanceof Reply reply
                && reply.answer() instanceof Done);
    sim.runFor(Duration.ofMillis(20));
    set(member(0), KEY, "1");
    sim.runFor(Duration.ofMillis(20));
    world.carries = sent -> true;
    sim.runUntil(call::isDone, CraqWorld.LIMIT);
  }
}
