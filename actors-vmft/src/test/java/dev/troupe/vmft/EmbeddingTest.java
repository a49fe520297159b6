package dev.troupe.vmft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.vmft.wasm.WasmLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The README's example. */
@Tag("slow")
@Tag("cluster")
class EmbeddingTest {
  @RegisterExtension TroupeCluster cluster = TroupeCluster.ofVoters(1).workers(1).with(VmNode::get);

  @Test
  void aGuestGetsABackupOnANodeWithoutAVote() {
    GuestStatus lobby =
        runLobby(cluster.system("n1"), WasmLoader.counter(), 0).toCompletableFuture().join();

    assertThat(List.of(lobby.primary().orElseThrow(), lobby.backup().orElseThrow()))
        .containsExactlyInAnyOrderElementsOf(cluster.names());
  }

  CompletionStage<GuestStatus> runLobby(ActorSystem<?> system, byte[] wasm, int port) {
    Guests guests = VmNode.get(system).guests();
    return guests
        .run(GuestSpec.of("lobby", port), wasm)
        .thenCompose(begun -> guests.await("lobby", GuestStatus::isReady, Duration.ofMinutes(2)));
  }
}
