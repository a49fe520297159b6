package dev.troupe.aurora.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.testkit.sim.JournalCopy;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manager's journal is empty or an earlier copy, while the segments have gone on. */
class OlderManagerTest extends Scripted {
  static LongStream seeds() {
    return SimSeeds.upTo(4);
  }

  @Test
  void anEmptyManagerTakesOverTheVolume() {
    start(3, "");
    write(1, 0);
    Configuration before = world.configuration();

    manager().replaceDisk();
    manager().restart();
    world.awaitSettled();

    assertThat(world.configuration().groups()).isEqualTo(before.groups());
    assertThat(world.configuration().epoch().number()).isGreaterThan(before.epoch().number());
    assertThat(read(world.writer(), write(2, 2), 0, 2)).containsExactly(1, 2);
  }

  @Test
  void anOldManagerWithAnEquallyOldNodeChangesNothingUntilTheOthersAreBack() {
    start(3, "");
    write(1, 0);
    crash(List.of("n3"));
    JournalCopy journal = new JournalCopy(manager());
    long version = world.configuration().version();
    world.awaitStatus("n3 is replaced", now -> now.settled() && now.segmentsOn("n3") == 0);
    write(2, 0);
    crash(world.nodes);
    journal.restore();
    sim.runFor(Duration.ofMillis(100));
    List<VolumeWorld.Sent> beats = watch(Heartbeat.class);

    manager().restart();
    sim.node("n3").restart();
    sim.runFor(Duration.ofSeconds(3));

    assertThat(failure(world.order(admin -> admin.drain("n1")))).isEqualTo(Reason.UNAVAILABLE);
    assertThat(beats)
        .isNotEmpty()
        .allMatch(sent -> ((Heartbeat) sent.message()).version() <= version);
    sim.heal();
    world.awaitSettled();
    assertThat(read("n3", write(3, 2), 0, 2)).containsExactly(2, 3);
  }

  @Test
  void nodesThatMeetAVolumeFoundedWithoutThemKeepTheirPagesAndAreNamed() {
    start(3, "");
    world.awaitMerged();
    Set<Long> segments = world.store("n1").segments();
    crash(world.nodes);
    manager().replaceDisk();
    sim.runFor(Duration.ofMillis(100));
    world.carries = sent -> !(sent.message() instanceof Configured && sent.to().equals("n4"));
    manager().restart();
    world.addNode();
    world.awaitStatus("a new volume", now -> !now.groups().isEmpty());

    sim.heal();
    sim.runFor(Duration.ofSeconds(3));

    assertThat(await(world.order(VolumeAdmin::status)).problem().orElseThrow())
        .contains("n1, n2, n3 has another database");
    assertThat(world.store("n1").segments()).isNotEmpty().isEqualTo(segments);
  }

  @Test
  void aConfigurationThatCameWhileTheDisksWereFullIsSavedLater() {
    start(3, "");
    JournalCopy journal = new JournalCopy(manager());
    world.nodes.forEach(node -> world.store(node).hasSpace = false);
    sim.runFor(Duration.ofMillis(200));
    await(world.order(admin -> admin.drain("elsewhere")));
    sim.runFor(Duration.ofMillis(200));
    world.nodes.forEach(node -> world.store(node).hasSpace = true);
    sim.runFor(Duration.ofMillis(200));

    crash(world.nodes);
    journal.restore();
    sim.heal();
    world.awaitSettled();

    assertThat(world.configuration().isDrained("elsewhere")).isTrue();
  }

  /** The world's invariants see to it that no LSN is given twice, and no commit is lost. */
  @ParameterizedTest
  @MethodSource("seeds")
  void anOldManagerCatchesUpInAnyOrderOfStarts(long seed) {
    start(seed, 3 + (int) (seed % 2), "");
    SplittableRandom random = new SplittableRandom(seed);
    JournalCopy journal = new JournalCopy(manager());
    List<VolumeWorld.Sent> told = watch(Configured.class);
    for (int round = 1; round <= 2; round++) {
      crash(List.of(world.writer()));
      write(round, 0, 2);
      sim.runFor(Duration.ofMillis(random.nextInt(2_000)));
      append(world.writer(), image(7, 1), 1, 3);
      crash(world.nodes.stream().filter(node -> random.nextInt(3) > 0).toList());
      journal.restore();

      sim.nodes()
          .forEach(node -> sim.schedule(Duration.ofMillis(random.nextInt(3_000)), node::restart));
      sim.runFor(Duration.ofSeconds(3));
      world.awaitSettled();

      assertThat(read(world.writer(), write(9, 4), 0, 2)).containsOnly(round);
    }
    world.awaitMerged();
    Map<Long, String> versions = new HashMap<>();
    for (VolumeWorld.Sent sent : told) {
      Configuration one = ((Configured) sent.message()).configuration();
      assertThat(one).hasToString(versions.computeIfAbsent(one.version(), it -> one.toString()));
    }
  }

  private SimNode manager() {
    return sim.node(VolumeWorld.MANAGER);
  }
}
