package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Copied;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.aurora.volume.VolumeStatus.WriterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** §2: what the six segments bear, and how they are repaired. */
class QuorumTest extends Scripted {
  private static final long[] PAGES = LongStream.range(0, 12).toArray();

  @ParameterizedTest
  @ValueSource(ints = {3, 6})
  void eachZoneHasTwoSegmentsOfEachGroupAndWritesGoOnWithoutTheWritersZone(int nodes) {
    start(nodes, "replace-after = 60s");
    assertThat(world.awaitSettled().groups())
        .allSatisfy(
            group ->
                assertThat(group.segments())
                    .map(SegmentStatus::zone)
                    .containsExactlyInAnyOrder("z0", "z0", "z1", "z1", "z2", "z2"));
    write(1, PAGES);

    List<String> zone = world.zoneWith(world.writer());
    crash(zone);
    long lsn = write(2, 0, 2);

    assertThat(world.nodes)
        .filteredOn(node -> !zone.contains(node))
        .allSatisfy(node -> assertThat(read(node, lsn, 0, 1, 2, 3)).containsExactly(2, 1, 2, 1));
  }

  @Test
  void readsGoOnWithAZoneAndOneMoreSegmentDownEvenWithoutManagerAndWriter() {
    start(6, "");
    write(1, PAGES);
    sim.runFor(Duration.ofMillis(300));
    List<String> down = zoneAndOneMore(world.writer());

    sim.node(VolumeWorld.MANAGER).crash();
    crash(down);
    List<String> up = world.nodes.stream().filter(node -> !down.contains(node)).toList();
    up.forEach(node -> assertThat(read(node, 0, PAGES)).containsOnly(1));
    crash(up);
    up.forEach(node -> sim.node(node).restart());

    up.forEach(node -> assertThat(read(node, 0, PAGES)).containsOnly(1));
  }

  @Test
  void withAZoneAndOneMoreSegmentLostForGoodTheRepairBringsTheWritesBack() {
    start(6, "replace-after = 3s");
    write(1, PAGES);
    world.awaitMerged();

    crash(zoneAndOneMore(world.writer()));
    world.awaitStatus("read only", status -> status.writerState() == WriterState.READ_ONLY);
    assertThat(failure(world.on(world.writer(), Volume::begin))).isEqualTo(Reason.NO_QUORUM);
    assertThat(read(world.writer(), 0, PAGES)).containsOnly(1);

    assertThat(segments(world.awaitSettled()))
        .hasSize(12)
        .allMatch(it -> sim.node(it.node()).isUp());
    assertThat(read(world.writer(), write(2, 0), 0, 1)).containsExactly(2, 1);
    world.awaitMerged();
  }

  private List<String> zoneAndOneMore(String node) {
    List<String> down = new ArrayList<>(world.zoneWith(node));
    down.add(world.nodes.stream().filter(other -> !down.contains(other)).findFirst().orElseThrow());
    return down;
  }

  @Test
  void threeSegmentsMakeNoWriteAndClientsAreToldInTime() {
    start(6, "replace-after = 60s");
    String writer = world.writer();
    crash(replicas().subList(0, 3));
    Duration before = sim.now();

    Commit commit = append(writer, image(1, 1), 0);

    assertThat(failure(commit.durable())).isEqualTo(Reason.UNKNOWN_OUTCOME);
    assertThat(failure(world.on(writer, Volume::begin))).isEqualTo(Reason.NO_QUORUM);
    assertThat(sim.now().minus(before)).isLessThan(Duration.ofMillis(2_200));
    assertThat(read(writer, 0, 0)).containsExactly(0);
    sim.node(replicas().get(0)).restart();
    assertThat(read(writer, write(2, 1), 0, 1)).containsExactly(1, 2);
  }

  @Test
  void aSlowSegmentDelaysNoCommit() {
    start(6, "");
    Duration usual = timeOfWrites();

    sim.node(replicas().get(0)).disk().slow(Duration.ofMillis(200), Duration.ofMillis(200));

    assertThat(timeOfWrites()).isLessThan(usual.plus(usual.dividedBy(10)));
    world.awaitMerged();
  }

  @Test
  void aFrozenNodeIsSentNoMoreRecordsAndCatchesUpAfterwards() {
    start(3, "replace-after = 60s");
    String frozen = replicas().get(0);
    sim.node(frozen).pause();
    sim.runFor(Duration.ofSeconds(1));
    List<VolumeWorld.Sent> writes = watch(Write.class);

    write(1, PAGES);

    assertThat(writes).noneMatch(sent -> sent.to().equals(frozen) && !records(sent).isEmpty());
    sim.node(frozen).resume();
    world.awaitMerged();
  }

  private Duration timeOfWrites() {
    Duration before = sim.now();
    IntStream.range(0, 100).forEach(round -> write(1 + round, 0, 2));
    return sim.now().minus(before);
  }

  @Test
  void aLostNodeIsRebuiltFromManyNodesAtOnceWhileWritesGoOn() {
    start(9, "groups = 6");
    write(1, LongStream.range(0, 60).toArray());
    world.awaitMerged();
    List<VolumeWorld.Sent> copies = watch(Copied.class);
    world.waits = sent -> Duration.ofMillis(sent.content() instanceof Copied ? 60 : 0);

    sim.node(replicas().get(0)).crash();
    VolumeStatus repairing = world.awaitStatus("a repair", status -> inRepair(status) > 0);
    write(2, PAGES);

    assertThat(inRepair(await(world.order(VolumeAdmin::status)))).isPositive();
    assertThat(segments(repairing)).hasSizeGreaterThan(6 * 6 + 2);
    world.awaitMerged();
    assertThat(copies.stream().map(VolumeWorld.Sent::from).distinct()).hasSizeGreaterThan(2);
  }

  private static long inRepair(VolumeStatus status) {
    return segments(status).stream().filter(it -> it.state() == SegmentState.REPAIRING).count();
  }

  @Test
  void aNodeThatWasAwayCopiesOnlyThePagesThatHaveChanged() {
    start(3, "replace-after = 60s");
    write(1, PAGES);
    world.awaitMerged();
    String away = replicas().get(0);
    sim.node(away).crash();
    await(append(world.writer(), image(0, 0), 5).durable());
    world.awaitStatus(
        "merged", status -> segments(status).stream().allMatch(it -> it.redoBytes() == 0));
    sim.runFor(Duration.ofSeconds(3));

    sim.node(away).restart();
    world.awaitMerged();

    assertThat(world.sum(VolumeCounters::repairedPages)).isEqualTo(2);
  }

  @Test
  void oneNodeGrowsToThreeAndRetires() {
    start(1, "");
    write(1, PAGES);

    world.addNode();
    world.addNode();
    VolumeStatus spread = world.awaitSettled();
    assertThat(world.nodes).map(spread::segmentsOn).containsExactly(4, 4, 4);
    await(world.order(admin -> admin.drain("n1")));
    world.awaitStatus("n1 is empty", status -> status.segmentsOn("n1") == 0 && status.settled());

    assertThat(world.writer()).isNotEqualTo("n1");
    world.awaitMerged();
    sim.node("n1").crash();
    assertThat(read(world.writer(), write(2, 0), 0, 1)).containsExactly(2, 1);
    sim.node("n1").restart();
    assertThat(world.awaitSettled().segmentsOn("n1")).isZero();
    world.loseStore("n1", true);
    world.awaitStatus("a new node of that name takes its share", it -> it.segmentsOn("n1") == 4);
  }

  @Test
  void twoFullDisksRefuseWritesAndServeReadsUntilOneHasRoom() {
    start(3, "");
    write(1, PAGES);
    String writer = world.writer();

    world.store(writer).hasSpace = false;
    sim.runFor(Duration.ofMillis(200));
    write(2, 0);
    world.store(replicas().get(0)).hasSpace = false;
    world.awaitStatus("read only", status -> status.writerState() == WriterState.READ_ONLY);

    assertThat(failure(world.on(writer, Volume::begin))).isEqualTo(Reason.NO_QUORUM);
    world.nodes.forEach(node -> assertThat(read(node, 0, 0, 1)).containsExactly(2, 1));
    world.store(writer).hasSpace = true;
    assertThat(read(writer, write(3, 0), 0)).containsExactly(3);
  }
}
