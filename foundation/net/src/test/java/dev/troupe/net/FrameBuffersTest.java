package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrameBuffersTest {

  private final FrameBuffers buffers = new FrameBuffers();

  private List<ByteBuf> takeAll() {
    return Stream.generate(() -> buffers.kept(FrameBuffers.LARGE))
        .limit(2 * FrameBuffers.MAX_KEPT)
        .takeWhile(buffer -> buffer != null)
        .toList();
  }

  @Test
  void keepsABoundedNumberAndLendsEachAgainOnceItIsReleased() {
    List<ByteBuf> all = takeAll();
    assertThat(all).hasSize(FrameBuffers.MAX_KEPT);
    ByteBuf other = buffers.take(FrameBuffers.LARGE);
    assertThat(other.writableBytes()).isEqualTo(FrameBuffers.LARGE);
    other.release();
    ByteBuf part = all.get(3).setInt(0, 42).retainedSlice(0, 4);
    all.get(3).release();
    assertThat(takeAll()).isEmpty();
    part.release();
    assertThat(takeAll()).singleElement().matches(again -> again.getInt(0) == 42);
  }

  @Test
  void smallAndOversizedBulkHoldsNoKeptBuffer() {
    KryoCodec codec = KryoCodec.of(new NetKryo(), new Parcel.Kryo());
    LaneMessages messages = new LaneMessages(codec, buffers, 2 << 20);
    ByteBuf small = messages.encode("a", new Parcel(0, new byte[100], null));
    ByteBuf oversized = messages.encode("a", new Parcel(0, new byte[FrameBuffers.LARGE], null));
    assertThat(takeAll()).hasSize(FrameBuffers.MAX_KEPT);
    small.release();
    oversized.release();
  }
}
