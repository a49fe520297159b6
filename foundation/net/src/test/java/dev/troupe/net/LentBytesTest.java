package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.ByteBufferInput;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LentBytesTest {
  private final FrameBuffers buffers = new FrameBuffers();

  private LentBytes receive(int content) {
    ByteBuf frame = buffers.kept(FrameBuffers.LARGE).writeByte(-1).writeByte(content);
    ByteBufferInput input = new ByteBufferInput(frame.nioBuffer());
    input.readByte();
    Object bytes = LentBytes.decode(frame, () -> LentBytes.read(input, 1));
    frame.release();
    assertThat(input.position()).isEqualTo(2);
    return (LentBytes) bytes;
  }

  @Test
  void laterFramesLeaveThemAloneAndAreCopiedWhileTooManyAreLent() {
    for (int round = 0; round < 3; round++) {
      List<LentBytes> held = IntStream.range(0, 100).mapToObj(this::receive).toList();
      for (int i = 0; i < held.size(); i++) {
        assertThat(held.get(i).toArray()).containsExactly(i);
        assertThat(held.get(i).buffer().isDirect()).isEqualTo(i < FrameBuffers.MAX_LENT);
        held.get(i).close();
      }
      held.forEach(LentBytes::close); // A second time changes nothing.
    }
  }

  @Test
  @Timeout(60)
  void thoseOfDroppedMessagesComeBack() throws InterruptedException {
    for (int lent = 0; lent < 3 * FrameBuffers.MAX_LENT; ) {
      if (receive(0).buffer().isDirect()) {
        lent++;
      } else {
        System.gc();
        Thread.sleep(10);
      }
    }
  }
}
