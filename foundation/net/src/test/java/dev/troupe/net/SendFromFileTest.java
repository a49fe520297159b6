package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class SendFromFileTest {

  record Tail(int number, byte[] bytes) implements KryoMessage, Bulk {}

  /** Gives a few bytes at a time, and fails behind the readable ones. */
  private record InMemory(byte[] bytes, int readable, AtomicInteger closed) implements FileBytes {
    @Override
    public int count() {
      return bytes.length;
    }

    @Override
    public long transferTo(int from, WritableByteChannel socket) throws IOException {
      if (from >= readable) {
        throw new IOException("Input/output error");
      }
      return socket.write(ByteBuffer.wrap(bytes, from, Math.min(50_000, readable - from)));
    }

    @Override
    public byte[] read() {
      return bytes;
    }

    @Override
    public void close() {
      closed.incrementAndGet();
    }
  }

  private final Lanes lanes = new Lanes("");
  private final AtomicInteger closed = new AtomicInteger();

  @AfterEach
  void close() {
    lanes.close();
  }

  private byte[] send(DataLane from, Address to, int count, int readable) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    from.sendFromFile(to, tail -> new Tail(count, tail), new InMemory(bytes, readable, closed));
    return Arrays.copyOf(Arrays.copyOf(bytes, readable), count);
  }

  private void assertArrives(DataLane from, DataLane to, int count, int readable) {
    var inbox = lanes.probe(Tail.class);
    int before = closed.get();
    byte[] sent = send(from, to.register("tails", Tail.class, inbox.ref()), count, readable);
    Tail got = inbox.receiveMessage(Lanes.SOON);
    assertThat(got.number()).isEqualTo(count);
    assertThat(got.bytes()).isEqualTo(sent);
    lanes.await(() -> assertThat(closed).hasValue(before + 1));
  }

  @Test
  void bytesOfAnyLengthArriveAsTheLastComponent() {
    DataLane from = lanes.server("a");
    DataLane to = lanes.server("b");
    for (int count : new int[] {0, 1, 126, 127, 16_382, 16_383, 1 << 20}) {
      assertArrives(from, to, count, count);
    }
    assertArrives(from, from, 1_000, 1_000);
  }

  @Test
  void aFileThatFailsGivesZerosAndTheConnectionGoesOn() {
    DataLane from = lanes.server("a");
    DataLane to = lanes.server("b");
    assertArrives(from, to, 1 << 20, 70_001);
    assertArrives(from, to, 1_000, 1_000);
    assertThat(from.counters().dropped()).isZero();
  }

  @Test
  @Tag("slow")
  void theyArriveOverTls(@TempDir Path folder) throws Exception {
    LaneSettings.Tls files = Authority.in(folder, "troupe").own();
    DataLane to = lanes.open(LaneSettings.server("a", "127.0.0.1", 0).withTls(files));
    assertArrives(lanes.open(LaneSettings.client("b").withTls(files)), to, 1 << 20, 1 << 20);
  }

  @Test
  void theFileOfADroppedMessageIsClosed() {
    DataLane from = lanes.server("a");
    send(from, new Address("a client that has left", "", 0, "tails"), 10, 10);
    send(from, lanes.server("b").address("tails"), 3 << 20, 0);
    assertThat(closed).hasValue(2);
    assertThat(from.counters().dropped()).isEqualTo(2);
  }
}
