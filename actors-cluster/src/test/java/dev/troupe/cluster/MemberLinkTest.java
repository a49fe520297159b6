package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of a link, with the test in the place of Artery, of the threads and of the clock. */
class MemberLinkTest {
  private static final int ENVELOPE = 16 << 10;
  private static final int WAITING = 4 << 20;
  private static final int PROBES = 8;
  private static final Duration GIVE_UP = MemberLink.PROBE_EVERY.multipliedBy(PROBES);
  private static final RemotingLimits LIMITS =
      new RemotingLimits(2 << 20, WAITING, 2 * WAITING, ENVELOPE, GIVE_UP);

  private final Deque<Runnable> soon = new ArrayDeque<>();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private final Deque<Envelope> underWay = new ArrayDeque<>();
  private final List<byte[]> got = new ArrayList<>();
  private final RemotingMeter meter = new RemotingMeter();
  private final MemberLink.World world =
      new MemberLink.World(LIMITS, meter, null, soon::add, later::add);
  private final MemberLink link = new MemberLink(world, 1, underWay::add);
  private final IncomingLink end = new IncomingLink(LIMITS, meter, (to, bytes) -> got.add(bytes));

  private void flush() {
    while (!soon.isEmpty()) {
      soon.remove().run();
    }
  }

  private void tick() {
    for (int due = later.size(); due > 0; due--) {
      later.remove().run();
    }
    flush();
  }

  private void arrive(Envelope envelope) {
    end.on(envelope);
    if (envelope.ask() != null) {
      link.on(envelope.ask().receipt());
    }
    flush();
  }

  private void deliverAll() {
    flush();
    while (!underWay.isEmpty()) {
      arrive(underWay.remove());
    }
  }

  private void sendOneByOne(int count) {
    for (int i = 0; i < count; i++) {
      link.send("a", new byte[1]);
      flush();
    }
  }

  @Test
  void whatWaitsSharesAnEnvelope() {
    link.send("a", new byte[1]);
    link.send("b", new byte[1]);
    flush();
    assertThat(underWay).singleElement().satisfies(one -> assertThat(one.pieces()).hasSize(2));
  }

  @Test
  void aSilentMemberGetsOneWindowAndThenOnlyProbes() {
    sendOneByOne(10_000);
    assertThat(underWay).hasSize(MemberLink.WINDOW / MemberLink.MIN_WEIGHT + 1);
    underWay.clear();
    tick();
    assertThat(underWay).singleElement().satisfies(probe -> assertThat(probe.pieces()).isEmpty());

    deliverAll();
    assertThat(got).hasSize(10_000 - MemberLink.WINDOW / MemberLink.MIN_WEIGHT);
  }

  @Test
  void whatWaitsForASilentMemberIsBoundedAndGivenUp() {
    for (int i = 0; i < 100; i++) {
      link.send("a", new byte[1 << 20]);
      flush();
    }
    assertThat(meter.counters().waitingBytes()).isBetween((long) WAITING, WAITING + (2L << 20));
    for (int i = 0; i < PROBES; i++) {
      tick();
    }
    assertThat(meter.counters().waitingBytes()).isZero();
    assertThat(meter.counters().dropped() + meter.counters().messagesOut()).isEqualTo(100);
    assertThat(later).isEmpty();

    underWay.clear();
    link.send("a", new byte[] {7});
    deliverAll();
    assertThat(got).containsExactly(new byte[] {7});
  }

  @Test
  void allLinksTogetherAreBounded() {
    for (int id = 2; id < 100; id++) {
      new MemberLink(world, id, underWay::add).send("a", new byte[1 << 20]);
    }
    assertThat(meter.counters().waitingBytes()).isLessThan(2 * WAITING + (2L << 20));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void throughLossesAndDoublesMessagesComeWholeOnceAndInOrder(long seed) {
    Random random = new Random(seed);
    List<byte[]> sent = new ArrayList<>();
    int lost = 0;
    while (sent.size() < 500) {
      byte[] message = new byte[4 + random.nextInt(random.nextBoolean() ? 100 : 4 * ENVELOPE)];
      random.nextBytes(message);
      sent.add(ByteBuffer.wrap(message).putInt(sent.size()).array());
      link.send("a", message);
      while (random.nextInt(8) > 0 && !underWay.isEmpty()) {
        Envelope envelope = underWay.remove();
        assertThat(envelope.pieces().stream().mapToInt(piece -> piece.bytes().length).sum())
            .isLessThan(ENVELOPE);
        int copies = envelope.number() == 1 ? 1 : new int[] {0, 1, 1, 1, 1, 2}[random.nextInt(6)];
        lost += copies == 0 && !envelope.pieces().isEmpty() ? 1 : 0;
        for (int i = 0; i < copies; i++) {
          arrive(envelope);
        }
      }
      tick();
    }
    link.send("a", sent.get(0));
    tick();
    deliverAll();
    got.remove(got.size() - 1);

    List<Integer> numbers = got.stream().map(bytes -> ByteBuffer.wrap(bytes).getInt()).toList();
    assertThat(numbers).isSorted().doesNotHaveDuplicates().hasSizeBetween(200, 499);
    got.forEach(bytes -> assertThat(bytes).isEqualTo(sent.get(ByteBuffer.wrap(bytes).getInt())));
    assertThat(meter.counters().lostEnvelopes()).isEqualTo(lost);
  }
}
