package dev.troupe.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RelayTest {

  private record Cable(BlockingQueue<byte[]> out, BlockingQueue<Integer> lengthsIn)
      implements Relay.Port {
    Cable() {
      this(new LinkedBlockingQueue<>(), new LinkedBlockingQueue<>());
    }

    void send(int version, int to, int length) {
      byte[] packet = new byte[length];
      packet[Relay.VERSION] = (byte) (version << 4);
      packet[Relay.DESTINATION] = (byte) to;
      out.add(packet);
    }

    @Override
    public void read(ByteBuffer packet) throws InterruptedException {
      packet.clear().put(out.take()).flip();
    }

    @Override
    public void write(ByteBuffer packet) {
      lengthsIn.add(packet.remaining());
    }
  }

  @Test
  void packetsReachTheirMachineInOrderAfterHalfARoundTrip() throws InterruptedException {
    Cable first = new Cable();
    Cable second = new Cable();
    ExecutorService thread = Executors.newSingleThreadExecutor();
    try {
      var unused =
          thread.submit(
              () -> {
                new Relay(List.of(first, second), Duration.ofMillis(200)).run();
                return null;
              });
      long begin = System.nanoTime();
      first.send(6, 2, 50);
      first.send(4, 3, 51);
      first.send(4, 2, 65_000);
      first.send(4, 2, 52);

      assertThat(second.lengthsIn().take()).isEqualTo(65_000);
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(100));
      assertThat(second.lengthsIn().take()).isEqualTo(52);
      assertThat(first.lengthsIn()).isEmpty();
    } finally {
      thread.shutdownNow();
    }
  }
}
