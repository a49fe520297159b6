package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Copied;
import dev.troupe.aurora.volume.VolumeMessage.Recalled;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.testkit.sim.JournalCopy;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three nodes lose their disks. Pages 0 and 1 are in one group, 2 and 3 in the other. */
class AcceptLossTest extends Scripted {
  static LongStream seeds() {
    return SimSeeds.upTo(4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSurvivorThatKeptUpHasTheLastCommit(boolean isWriter) {
    start(3, "");
    write(1, 0, 1, 2, 3);
    world.awaitMerged();
    String survivor = isWriter ? world.writer() : replicas().get(0);
    long lsn = write(2, 0, 2);
    sim.runFor(Duration.ofMillis(20));
    others(survivor).forEach(node -> world.loseStore(node, true));
    world.awaitStatus(
        "the status names the command",
        now -> now.problem().orElse("").contains("sql accept-loss"));

    long version = world.configuration().version();
    VolumeLoss expected = await(world.order(admin -> admin.acceptLoss(List.of(), true)));
    assertThat(expected.accepted()).isFalse();
    assertThat(expected.keptLsn()).isEqualTo(lsn);
    assertThat(world.configuration().version()).isEqualTo(version);
    VolumeLoss loss = await(accept(List.of()));

    assertThat(loss)
        .isEqualTo(
            new VolumeLoss(true, lsn, expected.durableLsn(), List.of(survivor), others(survivor)));
    assertThat(loss.isCertain()).isFalse();
    assertWhole(2, 1, 2, 1);
    assertThat(refusal(List.of())).contains("no loss to accept");
  }

  @Test
  void itRefusesWhileAQuorumIsLeftOrMayComeBack() {
    start(3, "");
    write(1, 0);
    assertThat(refusal(List.of("n1", "n2"))).contains("no loss to accept");
    crash(List.of("n1"));
    sim.runFor(Duration.ofMillis(700));
    assertThat(refusal(List.of("n1"))).contains("no loss to accept");

    world.loseStore("n2", true);
    sim.runFor(Duration.ofSeconds(3));
    assertThat(refusal(List.of())).contains("the segments of n1 do not answer");
    assertThat(refusal(List.of("n1", "n3"))).contains("n3 has no segment that is missing");
    await(world.order(admin -> admin.acceptLoss(List.of("n1"), true)));

    sim.heal();
    assertWhole(1, 0, 0, 0);
    world.nodes.forEach(node -> world.loseStore(node, true));
    sim.runFor(Duration.ofSeconds(1));
    assertThat(refusal(List.of())).contains("no segment of group 0 is left");
  }

  @Test
  void aCommitThatReachedOnlyOneGroupGoesAsAWholeAlsoFromCachesAndSnapshots() {
    start(3, "merge-every = 1h");
    String survivor = world.writer();
    long kept = write(1, 0, 2, 3);
    starveSecondGroup(survivor);
    long lost = write(2, 0, 2, 3);
    Volume.Snapshot old = snapshot(survivor, lost);
    assertThat(read(survivor, old, 0)).isEqualTo(2);
    loseAllBut(survivor);

    VolumeLoss loss = await(accept(List.of()));

    assertThat(List.of(loss.keptLsn(), loss.durableLsn())).containsExactly(kept, lost);
    assertThat(loss.isCertain()).isTrue();
    world.awaitSettled();
    assertThat(read(survivor, lost, 0, 2)).containsOnly(1);
    write(3, 2);
    assertThat(failure(world.on(survivor, volume -> old.read(3))))
        .isEqualTo(Reason.SNAPSHOT_TOO_OLD);
  }

  @Test
  void groupsWhosePagesAreOfDifferentMomentsAreRefused() {
    start(3, "");
    write(1, 0, 2);
    starveSecondGroup("n1");
    write(2, 0, 2);
    sim.runFor(Duration.ofSeconds(2));
    loseAllBut("n1");

    assertThat(refusal(List.of())).contains("of different moments");
  }

  @Test
  void aSurvivorWhoseRepairBrokeOffIsRefused() {
    start(3, "replace-after = 1m");
    write(1, 0, 1);
    world.awaitMerged();
    String survivor = replicas().get(0);
    crash(List.of(survivor));
    write(2, 0, 1);
    sim.runFor(Duration.ofSeconds(4));
    world.carries = sent -> !(sent.content() instanceof Copied copied && copied.from() > 0);
    sim.heal();
    sim.runFor(Duration.ofSeconds(2));
    loseAllBut(survivor);

    assertThat(refusal(List.of())).contains("of different moments");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lostNodesThatReturnWithLaterEpochsAndCommitsTakeTheAcceptedState(boolean frozen) {
    start(3, "replace-after = 1m");
    write(1, 0, 1, 2, 3);
    world.awaitMerged();
    crash(List.of("n3"));
    JournalCopy journal = new JournalCopy(sim.node(VolumeWorld.MANAGER));
    write(2, 0, 2);
    crash(List.of(world.writer()));
    sim.node(world.writer()).restart();
    sim.runFor(Duration.ofSeconds(1));
    write(3, 1, 3);
    sim.runFor(Duration.ofSeconds(1));
    others("n3").stream().map(sim::node).forEach(frozen ? SimNode::pause : SimNode::crash);
    sim.runFor(Duration.ofMillis(100));
    journal.restore();
    sim.node(VolumeWorld.MANAGER).restart();
    sim.node("n3").restart();

    await(accept(others("n3")));
    world.awaitStatus("the survivor writes alone", VolumeStatus::settled);
    write(4, 0);
    sim.heal();

    assertWhole(4, 1, 1, 1);
  }

  @Test
  void aNodeThatDiedAheadOfTheManagerMayBeNamedAsLost() {
    start(3, "");
    write(1, 0);
    world.awaitMerged();
    crash(List.of("n3"));
    JournalCopy journal = new JournalCopy(sim.node(VolumeWorld.MANAGER));
    await(world.order(admin -> admin.drain("elsewhere")));
    sim.runFor(Duration.ofMillis(100));
    world.carries = sent -> !(sent.content() instanceof Recalled);
    journal.restore();
    sim.node(VolumeWorld.MANAGER).restart();
    sim.runFor(Duration.ofMillis(300));
    crash(others("n3"));
    sim.runFor(Duration.ofMillis(100));
    sim.node("n3").restart();
    sim.runFor(Duration.ofSeconds(1));

    assertThat(refusal(List.of("n1"))).contains("lacks changes known to n2");
    await(accept(others("n3")));

    sim.heal();
    assertWhole(1, 0, 0, 0);
  }

  /** In odd seeds the manager's journal is lost too. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aLossInTheMidstOfCommitsKeepsAPrefixOfThem(long seed) {
    start(seed, 3, "");
    SplittableRandom random = new SplittableRandom(seed);
    String survivor = world.nodes.get(random.nextInt(3));
    Integer[] pages = {0, 0, 0, 0};
    Map<Long, Integer[]> states = new HashMap<>(Map.of(0L, pages.clone()));
    sim.runFor(Duration.ofMillis(600));
    long safe = 0;
    int commits = random.nextInt(1, 60);
    for (int value = 1; value <= commits; value++) {
      long[] changed = random.longs(3, 0, 4).distinct().toArray();
      for (long page : changed) {
        pages[(int) page] = value;
      }
      long lsn = append(world.writer(), image(value, 100), changed).lsn();
      states.put(lsn, pages.clone());
      boolean rests = random.nextInt(10) == 0;
      sim.runFor(Duration.ofMillis(rests ? 400 : random.nextInt(10)));
      safe = rests ? lsn : safe;
    }
    crash(random.nextBoolean() ? List.of(survivor) : List.of());
    if (seed % 2 == 1) {
      sim.node(VolumeWorld.MANAGER).replaceDisk();
    }
    loseAllBut(survivor);

    long kept = await(accept(List.of())).keptLsn();
    sim.runFor(Duration.ofMillis(random.nextInt(300)));
    sim.nodes().stream().filter(node -> random.nextBoolean()).forEach(SimNode::crash);
    sim.heal();

    assertThat(kept).isGreaterThanOrEqualTo(safe).isIn(states.keySet());
    assertWhole(states.get(kept));
  }

  private void starveSecondGroup(String node) {
    sim.runFor(Duration.ofMillis(100));
    world.carries =
        sent ->
            !(sent.to().equals(node) && sent.message() instanceof ToStorage to && to.group() == 1);
  }

  private void loseAllBut(String survivor) {
    others(survivor).forEach(node -> world.loseStore(node, true));
    world.carries = sent -> true;
    sim.heal();
    sim.runFor(Duration.ofSeconds(1));
  }

  private List<String> others(String survivor) {
    return world.nodes.stream().filter(node -> !node.equals(survivor)).toList();
  }

  private CompletableFuture<VolumeLoss> accept(List<String> lost) {
    return world.order(admin -> admin.acceptLoss(lost, false));
  }

  private String refusal(List<String> lost) {
    Throwable failure = await(accept(lost).handle((loss, e) -> e));
    assertThat(failure).hasCauseInstanceOf(IllegalStateException.class);
    return failure.getCause().getMessage();
  }

  private void assertWhole(Integer... pages) {
    sim.runFor(Duration.ofMillis(700));
    world.awaitSettled();
    world.nodes.forEach(node -> assertThat(read(node, 0, 0, 1, 2, 3)).containsExactly(pages));
    write(9, 4, 6);
    world.awaitMerged();
  }
}
