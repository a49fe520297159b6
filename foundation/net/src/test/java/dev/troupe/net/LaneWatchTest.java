package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** On Netty's own clock, which stands still. */
class LaneWatchTest {

  private final EmbeddedChannel channel = new EmbeddedChannel();

  private void watch(Duration limit) {
    channel.freezeTime();
    channel.pipeline().addLast(new LaneWatch(limit));
  }

  private void pass(long millis) {
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void aSilentConnectionIsClosed() {
    watch(Duration.ofSeconds(3));
    pass(2_999);
    assertThat(channel.isOpen()).isTrue();
    pass(1);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void whoBearsLongSilenceIsNotSilentForLong() {
    watch(Duration.ofMinutes(1));
    pass(1_000);
    ByteBuf sign = channel.readOutbound();
    assertThat(sign.readInt()).isZero();
    sign.release();
  }
}
