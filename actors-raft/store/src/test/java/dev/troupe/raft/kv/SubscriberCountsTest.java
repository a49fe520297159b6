package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.events.SubscriberCounts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriberCountsTest {
  private KvStateMachine machine = new KvStateMachine();
  private long index;
  private long time = 1;

  private byte[] report(long node, long sequence, byte[]... counts) {
    return machine.apply(++index, time, SubscriberCounts.report(node, sequence, List.of(counts)));
  }

  private static byte[] news(int subscribers) {
    return SubscriberCounts.count("news", false, subscribers);
  }

  private long receivers() {
    return machine.store().feed().subscribers().receivers("news".getBytes(ISO_8859_1), time);
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }

  @Test
  void aSilentNodeStopsCountingAndIsLaterForgotten() {
    assertThat(report(1, 1, news(2))).isEqualTo(Resp.integer(0));
    time += SubscriberCounts.LEASE_MILLIS;
    report(2, 1, news(3));
    assertThat(receivers()).isEqualTo(5);
    time++;
    assertThat(receivers()).isEqualTo(3);
    assertThat(report(1, 0)).isEqualTo(Resp.integer(1));
    assertThat(receivers()).isEqualTo(5);
    time += 120_001;
    assertThat(report(1, 0)).isEqualTo(Resp.integer(0));
    assertThat(receivers()).isZero();
  }

  @Test
  void aSnapshotKeepsTheCountsAndStillIgnoresALateReport() throws IOException {
    report(1, 2, news(2), SubscriberCounts.count("n*", true, 4));
    report(-7, 0);
    byte[] before = snapshot();
    machine = new KvStateMachine();
    machine.restore(new ByteArrayInputStream(before));
    assertThat(snapshot()).isEqualTo(before);
    report(1, 1, news(9));
    assertThat(receivers()).isEqualTo(6);
    report(1, 3, news(0));
    assertThat(receivers()).isEqualTo(4);
  }

  @Test
  void aMalformedReportChangesNothing() {
    assertThat(report(1, 1, news(1), new byte[4])).isEqualTo(KvErrors.MALFORMED);
    assertThat(receivers()).isZero();
  }
}
