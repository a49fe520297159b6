package dev.troupe.gfs.transfer;

import static dev.troupe.testing.Await.await;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.transfer.Transfers.Transfer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TransfersTest {

  private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "transfers");

  @AfterEach
  void stop() {
    system.terminate();
  }

  private Transfers withSpaceForOne(String key) {
    var config =
        ConfigFactory.parseString(
            "port { max-connections = 9, transfer-wait = 30s, max-transfers = 1, " + key + " }");
    return new Transfers(
        system,
        TransferSettings.of(config.withFallback(system.settings().config()), "port"),
        IllegalStateException::new);
  }

  @Test
  void aFurtherTransferMovesBlocksUntilThereIsRoom() {
    Transfers transfers = withSpaceForOne("max-connections = 1");
    Transfer first = transfers.begin();
    Transfer second = transfers.begin();
    assertThat(first.pieceBytes()).isEqualTo(GfsLimits.PIECE);
    assertThat(second.pieceBytes()).isEqualTo(GfsLimits.BLOCK);
    assertThatThrownBy(transfers::begin).hasMessageContaining("max-connections");

    first.end();

    assertThat(second.pieceBytes()).isEqualTo(GfsLimits.PIECE);
  }

  @Test
  void copiesWaitOnlyForEachOtherAndNotForEver() {
    Transfers transfers = withSpaceForOne("transfer-wait = 50ms");
    assertThat(transfers.begin().pieceBytes()).isEqualTo(GfsLimits.PIECE);
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletionStage<String> first = transfers.copy(() -> slow);

    assertThatThrownBy(() -> await(transfers.copy(() -> completedFuture("second"))))
        .hasMessageContaining("max-transfers");

    slow.complete("first");
    assertThat(await(first)).isEqualTo("first");
    assertThat(await(transfers.copy(() -> completedFuture("third")))).isEqualTo("third");
    assertThat(transfers.running()).isOne();
  }
}
