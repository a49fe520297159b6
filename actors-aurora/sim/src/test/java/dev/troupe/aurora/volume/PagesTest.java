package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.Advance;
import dev.troupe.aurora.volume.VolumeMessage.ReadPage;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** §3 and §4.2: redo goes out, and pages come back. */
class PagesTest extends Scripted {
  @Test
  void eachGroupGetsOnlyItsRecordsAndTheyHoldOnlyWhatHasChanged() {
    start(3, "");
    List<VolumeWorld.Sent> writes = watch(Write.class);

    write(1, 0, 1, 2, 4);

    writes.removeIf(sent -> records(sent).isEmpty());
    assertThat(writes)
        .map(
            it ->
                ((ToStorage) it.message()).group()
                    + ":"
                    + records(it).stream().map(RedoRecord::page).toList())
        .hasSize(6)
        .containsOnly("0:[0, 1, 4]", "1:[2]");
    assertThat(world.sum(VolumeCounters::redoMessages)).isEqualTo(6);
    assertThat(world.sum(VolumeCounters::redoBytes)).isEqualTo(3 * 4 * (24 + 5));
    assertThat(world.sum(VolumeCounters::pageBytes)).isEqualTo(4 * Volume.PAGE_BYTES);
  }

  @Test
  void theNextTransactionSeesACommitAtOnceAndSharesItsSuccessorsMessage() {
    start(3, "batch-bytes = 64 KiB");
    String writer = world.writer();
    world.waits = sent -> Duration.ofMillis(sent.content() instanceof Ack ? 30 : 0);

    List<Commit> commits =
        IntStream.rangeClosed(1, 20).mapToObj(value -> append(writer, image(value, 1), 0)).toList();

    assertThat(read(writer, await(world.on(writer, Volume::begin)), 0)).isEqualTo(20);
    assertThat(read(writer, 0, 0)).containsExactly(0);
    await(commits.get(19).durable());
    assertThat(world.sum(VolumeCounters::redoMessages)).isEqualTo(2 * 3);
  }

  @Test
  void redoThatIsHeldLeavesInOneMessageAndIsNotDurableBefore() {
    start(3, "batch-bytes = 64 KiB");
    String writer = world.writer();
    CompletableFuture<Void> until = new CompletableFuture<>();
    await(
        world.on(
            writer,
            volume -> {
              volume.holdRedo(until);
              return CompletableFuture.completedFuture(true);
            }));

    Commit first = append(writer, image(1, 1), 0);
    Commit second = append(writer, image(2, 1), 0);
    world.sim.runFor(Duration.ofMillis(300));
    assertThat(first.durable()).isNotDone();

    await(world.on(writer, volume -> CompletableFuture.completedFuture(until.complete(null))));
    await(second.durable());
    assertThat(world.sum(VolumeCounters::redoMessages)).isEqualTo(3);
  }

  @Test
  void aPageIsReadFromOneSegmentThatIsCompleteAndThenFromTheCache() {
    start(3, "");
    String writer = world.writer();
    world.carries = sent -> !(sent.to().equals(writer) && sent.message() instanceof ToStorage);
    write(1, 0);
    List<VolumeWorld.Sent> reads = watch(ReadPage.class);

    assertThat(read(writer, 0, 0, 0)).containsExactly(1, 1);

    assertThat(reads).map(VolumeWorld.Sent::to).hasSize(1).doesNotContain(writer);
  }

  @Test
  void aReplicaAppliesTheStreamToItsCacheAndItsLagIsReported() {
    start(3, "");
    String replica = replicas().get(0);
    long first = write(1, 0, 1);
    read(replica, first, 0);
    long fetched = world.sum(VolumeCounters::pageFetches);

    try (Snapshot snapshot = snapshot(replica, write(2, 0))) {
      assertThat(read(replica, snapshot, 0)).isEqualTo(2);
    }
    assertThat(world.sum(VolumeCounters::pageFetches)).isEqualTo(fetched);

    world.carries = sent -> !(sent.to().equals(replica) && sent.content() instanceof Advance);
    write(3, 0, 1, 2);
    world.awaitStatus(
        "the lag shows",
        status -> status.replicas().stream().anyMatch(it -> it.lag() == 3 && it.lagMillis() > 100));
  }

  @Test
  void segmentsMergeUpToTheOldestReaderOfAnyReplica() {
    start(3, "");
    String replica = replicas().get(0);
    Snapshot old = snapshot(replica, write(1, 0));
    write(2, 0);

    sim.runFor(Duration.ofSeconds(3));

    assertThat(await(world.order(VolumeAdmin::status)).groups().get(0).segments())
        .allMatch(segment -> segment.merged() == old.lsn());
    assertThat(read(replica, old, 0)).isEqualTo(1);
    old.close();
    world.awaitMerged();
  }

  @Test
  void aReaderCannotMakeTheRedoGrowWithoutBound() {
    start(3, "");
    Snapshot old = snapshot(world.writer(), write(1, 0));

    for (int round = 2; round < 50; round++) {
      await(append(world.writer(), image(round, Volume.PAGE_BYTES), 0).durable());
      sim.runFor(Duration.ofMillis(50));
      assertThat(segments(await(world.order(VolumeAdmin::status))))
          .allMatch(segment -> segment.redoBytes() < (24 + 2 * 5) << 10);
    }

    assertThat(failure(world.on(world.writer(), volume -> old.read(0))))
        .isEqualTo(Reason.SNAPSHOT_TOO_OLD);
  }

  @Test
  void aTransactionMayExceedEachWindowButNotItsLimit() {
    start(3, "max-transaction-bytes = 256 KiB");
    byte[] full = image(1, Volume.PAGE_BYTES);
    long[] pages = LongStream.range(0, 60).toArray();

    Commit large = append(world.writer(), full, pages);
    await(large.durable());
    List<Change> more = LongStream.range(0, 70).mapToObj(at -> Change.replace(at, full)).toList();

    assertThat(failure(world.on(world.writer(), it -> it.begin().thenApply(tx -> tx.commit(more)))))
        .isEqualTo(Reason.TOO_LARGE);
    assertThat(read(replicas().get(0), large.lsn(), pages)).containsOnly(1);
    assertThat(read(world.writer(), 0, 69)).containsExactly(0);
  }

  @Test
  void aDamagedPageIsNeverServedAndIsMendedFromAnotherSegment() {
    start(3, "scrub-every = 1h");
    write(1, 0);
    world.awaitMerged();
    String reader = replicas().get(0);
    world.configuration().group(0).members().stream()
        .filter(copy -> copy.node().equals(reader))
        .forEach(copy -> world.store(reader).damage(copy.id(), 0, sim.random()));

    assertThat(read(reader, 0, 0)).containsExactly(1);

    world.awaitMerged();
    assertThat(world.sum(VolumeCounters::damagedPages)).isEqualTo(2);
  }

  @Test
  void aPageThatWasMendedWithANewerImageIsNotServedToAnOlderReader() {
    start(3, "");
    String reader = replicas().get(0);
    Snapshot old = snapshot(reader, write(1, 0));
    world.awaitMerged();
    write(2, 0);
    sim.runFor(Duration.ofMillis(300));
    world.configuration().group(0).members().stream()
        .filter(copy -> copy.node().equals(reader))
        .forEach(copy -> world.store(reader).damage(copy.id(), 0, sim.random()));

    sim.runUntil(
        "both are mended", () -> world.sum(VolumeCounters::repairedPages) == 2, VolumeWorld.LIMIT);

    assertThat(read(reader, old, 0)).isEqualTo(1);
  }

  @Test
  void aDamagedPageThatNobodyReadsIsFoundToo() {
    start(3, "");
    write(1, 0);
    world.awaitMerged();
    Copy copy = world.configuration().group(0).members().get(0);

    assertThat(world.store(copy.node()).damage(copy.id(), 0, sim.random())).isTrue();

    world.awaitMerged();
    assertThat(world.sum(VolumeCounters::damagedPages)).isEqualTo(1);
  }

  @Test
  void segmentsFillTheirHolesFromEachOther() {
    start(3, "merge-every = 1h");
    String writer = world.writer();
    String deaf = replicas().get(0);
    world.carries = sent -> !(sent.to().equals(deaf) && !records(sent).isEmpty());

    long lsn = write(1, 0, 1);

    world.awaitStatus(
        "all six have the records",
        status -> status.groups().get(0).segments().stream().allMatch(it -> it.scl() == lsn));
    assertThat(world.sum(VolumeCounters::gossipedRecords)).isEqualTo(2 * 2);
    assertThat(world.writer()).isEqualTo(writer);
  }
}
