package dev.troupe.net;

import static dev.troupe.net.Lanes.NOTHING;
import static dev.troupe.net.Lanes.parcel;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DataLaneTest {

  private final Lanes lanes = new Lanes("");

  @AfterEach
  void close() {
    lanes.close();
  }

  @Test
  void messagesKeepTheirOrder() {
    Address to = lanes.inboxOf(lanes.server("a"));
    DataLane from = lanes.server("b");
    for (int i = 0; i < 1000; i++) {
      from.send(to, parcel(i));
    }
    for (int i = 0; i < 1000; i++) {
      lanes.awaitParcel(i);
    }
  }

  @Test
  void largeMessagesArriveUnchanged() {
    Address to = lanes.inboxOf(lanes.server("a"));
    byte[] content = new byte[1 << 20];
    new Random(7).nextBytes(content);
    DataLane from = lanes.server("b");
    for (int i = 0; i < 10; i++) {
      from.send(to, new Parcel(i, content, to));
    }
    for (int i = 0; i < 10; i++) {
      Parcel parcel = lanes.next();
      assertThat(parcel.number()).isEqualTo(i);
      assertThat(parcel.content()).isEqualTo(content);
    }
  }

  @Test
  void framesOfAllSizesStayApartWhenMoreWaitThanBuffersAreKept() {
    Address to = lanes.inboxOf(lanes.server("a"));
    DataLane from = lanes.server("b");
    Random random = new Random(11);
    int[] sizes = {100, FrameBuffers.SMALL, 100_000, 200_000, 300_000, FrameBuffers.LARGE};
    for (int round = 0; round < 3; round++) {
      List<byte[]> sent = new ArrayList<>();
      for (int i = 0; i < 3 * FrameBuffers.MAX_KEPT; i++) {
        byte[] content = new byte[sizes[random.nextInt(sizes.length)] - random.nextInt(80)];
        random.nextBytes(content);
        sent.add(content);
        from.send(to, new Parcel(i, content, to));
      }
      sent.forEach(content -> assertThat(lanes.next().content()).isEqualTo(content));
    }
  }

  @Test
  void messagesToItselfNeedNoConnection() {
    DataLane lane = lanes.open(LaneSettings.client("alone"));
    Parcel sent = parcel(1);
    lane.send(lanes.inboxOf(lane), sent);
    assertThat(lanes.next()).isSameAs(sent);
  }

  @Test
  void clientIsAnsweredOverItsOwnConnection() {
    DataLane server = lanes.server("a");
    DataLane client = lanes.open(LaneSettings.client("client"));
    Address me = lanes.inboxOf(client);
    client.send(lanes.inboxOf(server), new Parcel(1, NOTHING, me));
    Parcel asked = lanes.next();
    server.send(asked.replyTo(), parcel(2));
    lanes.awaitParcel(2);
    assertThat(client.port()).isZero();
    assertThat(server.counters().connections()).isEqualTo(1);
  }

  @Test
  void whoDoesNotKnowTheNameCallsByHostAndPort() {
    DataLane server = lanes.server("a");
    lanes.inboxOf(server);
    DataLane client = lanes.open(LaneSettings.client("client"));
    client.send(new Address("", "127.0.0.1", server.port(), "inbox"), parcel(1));
    lanes.awaitParcel(1);
  }

  @Test
  void anotherProcessAtTheSamePlaceGetsNothing() {
    DataLane server = lanes.server("a");
    lanes.inboxOf(server);
    DataLane client = lanes.open(LaneSettings.client("client"));
    client.send(new Address("b", "127.0.0.1", server.port(), "inbox"), parcel(1));
    client.send(server.address("inbox"), parcel(2));
    lanes.awaitParcel(2);
    assertThat(server.counters().messagesIn()).isEqualTo(1);
  }

  @Test
  void bothMayCallAtTheSameTime() {
    DataLane a = lanes.server("a");
    DataLane b = lanes.server("b");
    Address toA = lanes.inboxOf(a);
    Address toB = lanes.inboxOf(b);
    for (int i = 1; i <= 500; i++) {
      a.send(toB, parcel(i));
      b.send(toA, parcel(-i));
    }
    int fromA = 0;
    int fromB = 0;
    while (fromA < 500 || fromB < 500) {
      int number = lanes.next().number();
      if (number > 0) {
        assertThat(number).isEqualTo(++fromA);
      } else {
        assertThat(-number).isEqualTo(++fromB);
      }
    }
  }

  @Test
  void successorOfTheSameNameIsAnswered() {
    DataLane server = lanes.server("a");
    Address to = lanes.inboxOf(server);
    lanes.open(LaneSettings.client("client")).send(to, parcel(1));
    lanes.awaitParcel(1);
    DataLane second = lanes.open(LaneSettings.client("client")); // the first has not said goodbye
    Address me = lanes.inboxOf(second);
    second.send(to, parcel(2));
    lanes.awaitParcel(2);
    server.send(me, parcel(3));
    lanes.awaitParcel(3);
  }

  @Test
  void restartedPeerIsFoundAgain() {
    DataLane first = lanes.server("a");
    Address to = lanes.inboxOf(first);
    DataLane from = lanes.server("b");
    from.send(to, parcel(1));
    lanes.awaitParcel(1);
    first.close();
    lanes.await(() -> assertThat(from.counters().connections()).isZero());
    from.send(to, parcel(2)); // waits
    lanes.inboxOf(lanes.open(LaneSettings.server("a", "127.0.0.1", to.port())));
    lanes.awaitParcel(2);
  }

  @Test
  void whatNobodyUnderstandsIsDroppedAndCounted() {
    DataLane server = lanes.server("a");
    Address to = lanes.inboxOf(server);
    DataLane from = lanes.server("b");
    from.send(to.of("nobody"), parcel(1));
    from.send(to, to); // an address is no parcel
    from.send(to, parcel(2));
    lanes.awaitParcel(2);
    assertThat(server.counters().dropped()).isEqualTo(2);
    server.unregister("inbox");
    from.send(to, parcel(3));
    lanes.await(() -> assertThat(server.counters().dropped()).isEqualTo(3));
    assertThat(server.counters().messagesIn()).isEqualTo(4);
    lanes.await(() -> assertThat(from.counters().messagesOut()).isEqualTo(4));
    lanes.await(
        () -> assertThat(from.counters().bytesOut()).isEqualTo(server.counters().bytesIn()));
  }

  @Test
  void takenPortIsSaid() {
    int port = lanes.server("a").port();
    assertThatThrownBy(() -> lanes.open(LaneSettings.server("b", "127.0.0.1", port)))
        .hasMessageContaining("127.0.0.1:" + port);
  }
}
