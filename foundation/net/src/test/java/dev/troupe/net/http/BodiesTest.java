package dev.troupe.net.http;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BodiesTest {
  private static final int PIECE = 1 << 20;

  @Test
  void aReaderThatStallsInTheLastPieceKeepsItsTransfer() {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "responses");
    try {
      CompletableFuture<Done> released = new CompletableFuture<>();
      Source<ByteString, ?> piece = Source.single(ByteString.fromArrayUnsafe(new byte[PIECE]));
      Runnable release = () -> released.complete(Done.done());
      SinkQueueWithCancel<ByteString> reader =
          await(
                  Bodies.streamed(
                      ContentTypes.APPLICATION_OCTET_STREAM, PIECE, piece, release, system))
              .entity()
              .getDataBytes()
              .runWith(
                  Sink.<ByteString>queue().addAttributes(Attributes.inputBuffer(1, 1)), system);

      for (int left = PIECE; left > 0; ) {
        if (left > PIECE / 2) {
          assertThat(released).isNotDone();
        }
        ByteString slice = await(reader.pull()).orElseThrow();
        assertThat(slice.isCompact()).as("it does not keep its piece").isTrue();
        left -= slice.size();
      }
      await(released);
    } finally {
      system.terminate();
    }
  }
}
