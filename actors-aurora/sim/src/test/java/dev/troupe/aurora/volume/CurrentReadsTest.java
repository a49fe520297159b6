package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An ordinary read is current or refused. */
class CurrentReadsTest extends Scripted {
  @Test
  void aWriterWithItsLeaseReadsWithoutAMessage() {
    start(3, "");
    long lsn = write(1, 0);
    sim.runFor(Duration.ofSeconds(1));

    world.carries = sent -> false;

    assertThat(await(world.on(world.writer(), Volume::current)).lsn()).isEqualTo(lsn);
    assertThat(refusal(replicas().get(0))).isEqualTo(Reason.NOT_WRITER);
  }

  /** It reaches the segments until they learn of its successor. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriterThatWasReplacedUnawaresHasNoLeaseWhenTheNextOneCommits(boolean segmentsRestart) {
    start(3, "writer-timeout = 2s, replace-after = 60s");
    String old = world.writer();
    List<String> others = replicas();
    world.carries =
        sent ->
            !(sent.from().equals(old) && sent.content() instanceof Heartbeat)
                && !(sent.to().equals(old) && sent.content() instanceof Configured);
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    if (segmentsRestart) {
      crash(others);
      others.forEach(node -> sim.node(node).restart());
    }

    write(1, 0);

    var transaction = world.on(old, Volume::begin);
    assertThat(refusal(old)).isIn(Reason.NO_QUORUM, Reason.UNAVAILABLE);
    assertThat(failure(transaction)).isIn(Reason.NO_QUORUM, Reason.UNAVAILABLE);
  }

  /** The other three recover, and take writes once the missing ones are replaced. */
  @Test
  void threeSegmentsThatAreCutOffWithTheWriterGiveItNoLease() {
    start(6, "");
    String old = world.writer();
    List<String> with = List.of(old, replicas().get(0), replicas().get(1));
    write(1, 0, 2);

    world.carries = sent -> with.contains(sent.from()) == with.contains(sent.to());
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    write(2, 0);

    assertThat(refusal(old)).isEqualTo(Reason.NO_QUORUM);
  }

  @Test
  void aNewWriterWithThreeSegmentsServesOnlyAsAReplica() {
    start(6, "replace-after = 60s");
    List<String> down = List.of(world.writer(), replicas().get(0), replicas().get(1));
    write(1, 0);
    sim.runFor(Duration.ofMillis(300));
    write(2, 0);

    crash(down);
    sim.runUntil(
        "read only", () -> world.stateOf(world.writer()) == State.READ_ONLY, VolumeWorld.LIMIT);

    assertThat(refusal(world.writer())).isEqualTo(Reason.NO_QUORUM);
    assertThat(read(world.writer(), 0, 0).get(0)).isIn(1, 2);
  }

  @Test
  void aWriterThatHasNotLearntOfAnAcceptedLossReadsNothing() {
    start(3, "replace-after = 60s");
    String old = world.writer();
    List<String> lost = List.of(old, replicas().get(0));
    write(1, 0);
    world.awaitMerged();
    sim.node(old).pause();
    crash(lost.subList(1, 2));
    sim.runFor(Duration.ofSeconds(1));
    await(world.order(admin -> admin.acceptLoss(lost, false)));
    sim.runUntil("a writer", () -> !world.writer().isEmpty(), VolumeWorld.LIMIT);
    write(2, 0);

    sim.network().isolate(old);
    var read = world.on(old, Volume::current);
    sim.node(old).resume();

    assertThat(failure(read)).isIn(Reason.NO_QUORUM, Reason.NOT_WRITER);
  }

  @Test
  void aDrainedWriterGivesItsLeaseBack() {
    start(3, "writer-timeout = 10s");
    String old = world.writer();
    Duration before = sim.now();

    await(world.order(admin -> admin.drain(old)));
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    write(1, 0);

    assertThat(sim.now().minus(before)).isLessThan(Duration.ofSeconds(1));
  }

  private Reason refusal(String node) {
    return failure(world.on(node, Volume::current));
  }
}
