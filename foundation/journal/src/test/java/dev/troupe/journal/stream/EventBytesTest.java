package dev.troupe.journal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An event in two parts is the same as one in one piece. */
class EventBytesTest {

  private static final byte[] WHOLE = {1, 2, 3, 4, 5};

  private final EventBytes parts = new EventBytes(new byte[] {1, 2}, new byte[] {3, 4, 5});

  @Test
  void itsPartsAreJoined() {
    assertThat(parts.length()).isEqualTo(WHOLE.length);
    assertThat(parts.whole()).isEqualTo(WHOLE);
  }

  @Test
  void itIsReadInOnePiece() {
    Operation.Write write = Operation.Write.of("a", 7, List.of(parts, EventBytes.of(WHOLE)));
    ByteBuffer body = ByteBuffer.allocate((int) write.encodedBytes());
    write.encode(body);
    assertThat(body.hasRemaining()).isFalse();
    Operation.Write read = (Operation.Write) Operation.decodeAll(body.flip()).get(0);
    assertThat(read.first()).isEqualTo(7);
    assertThat(read.events()).extracting(EventBytes::whole).containsExactly(WHOLE, WHOLE);
  }
}
