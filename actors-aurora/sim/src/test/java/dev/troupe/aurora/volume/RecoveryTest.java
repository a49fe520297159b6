package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.Volume.Commit;
import dev.troupe.aurora.volume.Volume.Snapshot;
import dev.troupe.aurora.volume.Volume.State;
import dev.troupe.aurora.volume.Volume.Transaction;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Copied;
import dev.troupe.aurora.volume.VolumeMessage.Cut;
import dev.troupe.aurora.volume.VolumeMessage.Gossip;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.Pull;
import dev.troupe.aurora.volume.VolumeMessage.Surveyed;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** §4.3: what a new writer keeps, and what becomes of the old one. */
class RecoveryTest extends Scripted {
  /** A record of this page fills a message, so each leaves by itself. */
  private static final byte[] LONG = image(7, 600);

  @Test
  void theHoleAt103Keeps101And102AndAnnuls104() {
    List<Long> lsns = loseRecord103(List.of(new long[] {1}, new long[] {2}, new long[] {3}));

    assertThat(lsns).containsExactly(101L, 102L, 103L, 104L);
    assertThat(world.configuration().epoch().cut().lsn()).isEqualTo(102);
    assertThat(read(awaitWriter(), 0, 1, 2, 3, 4)).containsExactly(7, 7, 0, 0);
    assertThat(write(9, 3)).isGreaterThan(104);
    world.awaitMerged();
    assertThat(read(awaitWriter(), 0, 1, 2, 3, 4)).containsExactly(7, 7, 9, 0);
  }

  @Test
  void aTransactionThatEndsInTheHoleIsAbsentAsAWhole() {
    List<Long> lsns = loseRecord103(List.of(new long[] {1}, new long[] {2, 3}));

    assertThat(lsns).containsExactly(101L, 103L, 104L);
    assertThat(world.configuration().epoch().cut().lsn()).isEqualTo(101);
    assertThat(read(awaitWriter(), 0, 1, 2, 3, 4)).containsExactly(7, 0, 0, 0);
  }

  /** One segment each gets 101, 102 and 104, and those three are the new writer's read quorum. */
  private List<Long> loseRecord103(List<long[]> transactions) {
    start(6, "groups = 1");
    IntStream.rangeClosed(1, 100).forEach(value -> write(value, 0));
    String old = world.writer();
    List<String> quorum = replicas().subList(0, 3);
    Map<Long, String> reached =
        Map.of(101L, quorum.get(0), 102L, quorum.get(1), 104L, quorum.get(2));
    world.carries =
        sent -> {
          if (sent.from().equals(old) && !records(sent).isEmpty()) {
            return sent.to().equals(reached.get(records(sent).get(0).lsn()));
          }
          return !(sent.content() instanceof Pull)
              && (!(sent.content() instanceof Surveyed) || quorum.contains(sent.from()));
        };
    List<Long> lsns = new ArrayList<>();
    transactions.forEach(pages -> lsns.add(append(old, LONG, pages).lsn()));
    lsns.add(append(old, LONG, 4).lsn());
    sim.runFor(Duration.ofMillis(20));
    sim.node(old).crash();
    awaitWriter();
    world.carries = sent -> true;
    sim.node(old).restart();
    return lsns;
  }

  @Test
  void aCommitThatReachedOnlyOneOfItsGroupsIsAbsentInBoth() {
    start(3, "");
    write(1, 0, 2);
    String old = world.writer();
    world.carries = sent -> records(sent).stream().noneMatch(record -> record.page() == 2);

    Commit commit = append(old, image(2, 1), 0, 2);
    sim.runFor(Duration.ofMillis(300));
    assertThat(commit.durable().toCompletableFuture()).isNotDone();
    assertThat(read(old, 0, 0, 2)).containsExactly(1, 1);
    sim.node(old).crash();
    world.carries = sent -> true;

    assertThat(read(awaitWriter(), 0, 0, 2)).containsExactly(1, 1);
  }

  @Test
  void truncationRangesDoNotPileUp() {
    start(3, "");
    for (int round = 1; round <= 5; round++) {
      write(round, 0);
      replaceWriter();
      assertThat(world.configuration().epoch().annulled()).hasSize(1);
    }
  }

  @Test
  void aTruncationRangeStaysUntilTheSegmentThatHasItsRecordHasSeenIt() {
    String away = leaveARecordOnTheWriterAlone();
    long cut = world.configuration().epoch().cut().lsn();
    write(3, 0);
    replaceWriter();
    assertThat(world.configuration().epoch().annulled())
        .hasSize(2)
        .first()
        .matches(range -> range.after() == cut);

    sim.node(away).restart();
    write(4, 2);
    world.awaitMerged();
  }

  /** Returns that node, which is down, once another writer has annulled the record. */
  private String leaveARecordOnTheWriterAlone() {
    start(6, "replace-after = 60s");
    write(1, 0, 2);
    String old = world.writer();
    world.carries =
        sent ->
            !(sent.content() instanceof Pull) && (records(sent).isEmpty() || sent.to().equals(old));
    append(old, image(2, 1), 3);
    sim.runFor(Duration.ofMillis(20));
    sim.node(old).crash();
    world.carries = sent -> true;
    awaitWriter();
    return old;
  }

  private void replaceWriter() {
    sim.runFor(Duration.ofMillis(300)); // the manager hears of the segments' epochs
    String old = world.writer();
    sim.node(old).crash();
    awaitWriter();
    sim.node(old).restart();
  }

  @Test
  void aRecoveryWaitsForAReadQuorumOfEachGroup() {
    start(3, "");
    List<Long> late = world.configuration().group(1).members().stream().map(Copy::id).toList();
    world.carries = sent -> !(sent.content() instanceof Surveyed it && late.contains(it.segment()));
    write(1, 2);

    sim.node(world.writer()).crash();
    sim.runFor(Duration.ofSeconds(1));
    assertThat(world.stateOf(world.writer())).isEqualTo(State.RECOVERING);
    world.carries = sent -> true;

    assertThat(read(awaitWriter(), 0, 2)).containsExactly(1);
  }

  @Test
  void whatARecoveryKeepsOutlivesThatWriterAndTheOnlyDiskThatHadIt() {
    start(3, "");
    String old = world.writer();
    String only = replicas().get(0);
    world.carries =
        sent ->
            !(sent.content() instanceof Pull)
                && (!sent.from().equals(old) || records(sent).isEmpty() || sent.to().equals(only));
    append(old, image(5, 1), 0, 2);
    sim.runFor(Duration.ofMillis(20));
    sim.node(old).crash();
    List<VolumeWorld.Sent> cuts = watch(Cut.class);

    sim.runUntil("a cut is proposed", () -> !cuts.isEmpty(), VolumeWorld.LIMIT);
    sim.node(cuts.get(0).from()).crash();
    world.loseStore(only, true);
    world.carries = sent -> true;
    sim.heal();
    sim.runFor(Duration.ofSeconds(1));
    world.awaitSettled();

    assertThat(read(awaitWriter(), 0, 0, 2)).containsExactly(5, 5);
  }

  @Test
  void anOldWriterThatWakesCommitsNothingAndFollowsTheNewOne() {
    start(3, "");
    write(1, 0);
    String old = world.writer();
    Transaction late = await(world.on(old, Volume::begin));
    sim.node(old).pause();
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    long lsn = write(2, 0);
    world.carries = sent -> !(sent.to().equals(old) && sent.content() instanceof Configured);

    CompletableFuture<Snapshot> stale = world.on(old, Volume::current);
    CompletableFuture<Void> commit =
        world.on(old, volume -> late.commit(List.of(Change.replace(0, image(3, 1)))).durable());
    sim.node(old).resume();
    sim.runFor(Duration.ofMillis(200));
    world.carries = sent -> true;

    assertThat(failure(commit)).isIn(Reason.UNKNOWN_OUTCOME, Reason.NOT_WRITER);
    assertThat(failure(stale)).isEqualTo(Reason.NOT_WRITER);
    assertThat(read(old, lsn, 0)).containsExactly(2);
    assertThat(world.stateOf(old)).isEqualTo(State.FOLLOWING);
  }

  @Test
  void aFencedSegmentTakesNoRecordOfTheOldWriter() {
    start(3, "");
    String old = world.writer();
    long before = write(1, 0);
    world.carries =
        sent ->
            !(sent.content() instanceof Cut)
                && !(sent.from().equals(old) && sent.content() instanceof Heartbeat)
                && !(sent.to().equals(old) && sent.content() instanceof Configured);
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    sim.runFor(Duration.ofMillis(100));
    List<VolumeWorld.Sent> acks = watch(Ack.class);

    Commit late = append(old, image(2, 1), 0);

    assertThat(failure(late.durable())).isEqualTo(Reason.UNKNOWN_OUTCOME);
    assertThat(acks)
        .filteredOn(sent -> !sent.from().equals(old))
        .isNotEmpty()
        .allMatch(sent -> ((Ack) sent.content()).scl() <= before);
  }

  @Test
  void aCallThatWaitsForTheRecoveryFindsTheSameWriterAfterIt() {
    start(3, "");
    String old = world.writer();
    world.carries = sent -> !(sent.content() instanceof Cut);
    sim.node(old).crash();
    sim.runUntil(
        "a recovery", () -> world.stateOf(world.writer()) == State.RECOVERING, VolumeWorld.LIMIT);

    CompletableFuture<List<Volume.Role>> roles =
        world.on(
            world.writer(),
            volume -> {
              Volume.Role before = volume.role();
              return volume.begin().thenApply(begun -> List.of(before, volume.role()));
            });
    world.carries = sent -> true;

    assertThat(await(roles)).map(Volume.Role::state).containsExactly(State.RECOVERING, State.OPEN);
    assertThat(await(roles).get(1).epoch()).isEqualTo(await(roles).get(0).epoch());
  }

  @Test
  void aManagerThatHeardNobodyForAWhileKeepsTheWriter() {
    start(3, "");
    String writer = world.writer();
    world.carries = sent -> !(sent.content() instanceof Heartbeat);
    sim.runFor(Duration.ofSeconds(1));
    List<VolumeWorld.Sent> heard = new ArrayList<>();

    world.carries =
        sent ->
            !(sent.content() instanceof Heartbeat)
                || (!sent.from().equals(writer) && heard.add(sent));
    sim.runUntil("a replica is heard", () -> !heard.isEmpty(), VolumeWorld.LIMIT);
    sim.runFor(Duration.ofMillis(60));
    world.carries = sent -> true;
    sim.runFor(Duration.ofSeconds(1));

    assertThat(world.writer()).isEqualTo(writer);
  }

  @Test
  void aWriterMayPauseForLongerOnlyWhileItsTransactionIsLarge() {
    start(3, "");
    String writer = world.writer();
    Transaction large = await(world.on(writer, Volume::begin));

    large.hasChanged(9_000);
    assertThat(writerAfterPauseOf(1_200)).isEqualTo(writer);
    large.close();
    assertThat(writerAfterPauseOf(1_200)).isNotEqualTo(writer);
  }

  @Test
  void aWriterWhoseSegmentsHaveMuchToMergeMayPauseForFourTimeouts() {
    start(3, "replace-after = 60s");
    String writer = world.writer();
    snapshot(writer, 0); // keeps them from merging
    await(append(writer, image(1, 4_096), 0, 1, 4).durable());

    assertThat(writerAfterPauseOf(1_700)).isEqualTo(writer);
    assertThat(writerAfterPauseOf(2_300)).isNotEqualTo(writer);
  }

  private String writerAfterPauseOf(long millis) {
    String writer = world.writer();
    sim.runFor(Duration.ofMillis(300));
    sim.node(writer).pause();
    sim.runFor(Duration.ofMillis(millis));
    sim.node(writer).resume();
    return world.writer();
  }

  @Test
  void aWriterThatIsCutOffServesNoStaleSnapshot() {
    start(3, "");
    String old = world.writer();

    sim.network().isolate(old);
    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    write(1, 0);

    assertThat(failure(world.on(old, Volume::current))).isEqualTo(Reason.NO_QUORUM);
    assertThat(world.stateOf(old)).isEqualTo(State.READ_ONLY);
  }

  @Test
  void aWriterThatOnlyTheManagerHearsIsReplaced() {
    start(3, "");
    String old = world.writer();

    replicas().forEach(other -> sim.network().cut(old, other));

    sim.runUntil("a new writer", () -> !world.writer().equals(old), VolumeWorld.LIMIT);
    assertThat(read(awaitWriter(), write(1, 0), 0)).containsExactly(1);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {1, 2_000})
  void aTakeoverMovesNoPageAndTakesUnderTwoSecondsAtAnySize(int pages) {
    start(3, "writer-timeout = 1200ms, batch-bytes = 64 KiB, max-redo-bytes = 8 MiB");
    write(1, LongStream.range(0, pages).toArray());
    write(2, 0);
    world.awaitMerged();
    List<VolumeWorld.Sent> sent = watch(Object.class);
    Duration before = sim.now();

    sim.node(world.writer()).crash();
    awaitWriter();

    assertThat(sim.now().minus(before)).isLessThan(Duration.ofSeconds(2));
    assertThat(sent)
        .noneMatch(it -> it.content() instanceof PageRead || it.content() instanceof Copied);
    assertThat(sent.stream().mapToInt(it -> records(it).size()).sum()).isLessThan(10);
    assertThat(read(world.writer(), 0, 0)).containsExactly(2);
  }

  /** The member that was replaced had the fourth copy, and the new one has not got it yet. */
  @Test
  void aNewMemberCountsInNoReadQuorumUntilItHasWhatTheOldOneAcknowledged() {
    start(6, "groups = 1, replace-after = 60s");
    String old = world.writer();
    String joiner = world.addNode();
    world.awaitSettled();
    String leaving =
        world.zoneWith(joiner).stream().filter(it -> !it.equals(old)).findFirst().orElseThrow();
    List<String> others = new ArrayList<>(replicas());
    others.removeAll(List.of(joiner, leaving));
    List<String> with = List.of(old, leaving, others.get(1), others.get(2));
    world.carries = sent -> !(sent.content() instanceof Heartbeat && sent.from().equals(joiner));
    await(world.order(admin -> admin.drain(leaving)));
    sim.runFor(Duration.ofMillis(300));
    Predicate<VolumeWorld.Sent> onlyFour =
        sent ->
            with.contains(sent.to())
                || !(sent.content() instanceof Write || sent.content() instanceof Gossip);
    world.carries = world.carries.and(onlyFour);
    write(1, 0);
    world.carries = onlyFour;
    world.awaitStatus("the swap", status -> status.segmentsOn(leaving) == 0);
    sim.runFor(Duration.ofMillis(300));

    crash(List.of(old, others.get(1), others.get(2)));
    world.carries = sent -> true;
    sim.runFor(Duration.ofSeconds(3));
    assertThat(world.writer()).as("nobody could recover").isEqualTo(old);
    sim.node(others.get(1)).restart();

    assertThat(read(awaitWriter(), 0, 0)).containsExactly(1);
  }
}
