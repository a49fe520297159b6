package dev.troupe.raft.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On Netty's own clock, which stands still. */
class LaneSignsTest {

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final LaneSigns signs = new LaneSigns(Duration.ofSeconds(2));

  @BeforeEach
  void stopClock() {
    channel.freezeTime();
    channel.pipeline().addLast(signs, new ChannelInboundHandlerAdapter());
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private void hear() {
    signs.heard(channel.pipeline().lastContext());
    pass(0);
  }

  private void pass(long millis) {
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();
  }

  private int given() {
    int given = 0;
    for (ByteBuf sign = channel.readOutbound(); sign != null; sign = channel.readOutbound()) {
      sign.release();
      given++;
    }
    return given;
  }

  @Test
  void whoHearsSignsGivesThemToo() {
    hear();
    assertThat(given()).as("at once").isEqualTo(1);
    pass(250);
    assertThat(given()).isEqualTo(1);
  }

  @Test
  void aLaneOnWhichNothingComesAnyMoreIsClosed() {
    hear();
    pass(1_000);
    channel.writeInbound(Unpooled.copyInt(7)); // a part of something
    channel.releaseInbound();
    pass(1_999);
    assertThat(channel.isOpen()).isTrue();
    pass(1);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void whoGivesNoSignsGetsNoneAndIsClosed() {
    pass(60_000);
    assertThat(given()).isZero();
    assertThat(channel.isOpen()).isFalse();
  }
}
