package dev.troupe.gfs.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.PieceSize;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WritePiecesTest {
  private static final int PIECE = GfsLimits.PIECE;

  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private List<byte[]> pieces(List<ByteString> parts) throws Exception {
    return Source.from(parts)
        .via(WritePieces.flow(PieceSize.FULL))
        .runWith(Sink.seq(), kit.system())
        .toCompletableFuture()
        .get(60, SECONDS);
  }

  @Test
  void partsOfAPiecesLengthKeepTheirPlaceAmongOthers() throws Exception {
    int[] lengths = {PIECE, 5, PIECE, PIECE - 5, PIECE, 0, 2 * PIECE, PIECE, 3};
    byte[] all = new byte[7 * PIECE + 3];
    new Random(1).nextBytes(all);
    List<ByteString> parts = new ArrayList<>();
    int at = 0;
    for (int length : lengths) {
      parts.add(ByteString.fromArrayUnsafe(all, at, length));
      at += length;
    }

    List<byte[]> pieces = pieces(parts);

    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    pieces.forEach(joined::writeBytes);
    assertThat(joined.toByteArray()).isEqualTo(all);
    assertThat(pieces.subList(0, 7)).allMatch(piece -> piece.length == PIECE);
  }

  @Test
  void aWholePieceIsNotCopied() throws Exception {
    byte[] whole = new byte[PIECE];

    assertThat(pieces(List.of(ByteString.fromArrayUnsafe(whole))).get(0)).isSameAs(whole);
  }
}
