package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.PetalMessage.Fetch;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.Version;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScrubberTest extends Scene {
  /** Its stripe takes more than one step. */
  private static final String LARGE = "0123456789".repeat(100_000);

  ScrubberTest() {
    super(FrangipaniWorld.SCRUBBING, usual -> usual);
  }

  @BeforeEach
  void fill() {
    append("w1", "/f", LARGE);
    sync("w1");
    world.awaitWholeDisk();
  }

  private void spoil(String server) {
    world.disks.get(server).spoil(version -> true);
  }

  @Test
  void copiesThatNobodyReadsAreReplacedBeforeTheLastOneFails() {
    List.of("n1", "n2").forEach(this::spoil);
    world.awaitScrub();
    spoil("n3");
    world.awaitScrub();

    assertThat(read("w2", "/f")).isEqualTo(LARGE);
  }

  @Test
  void aSnapshotsCopiesAreReplacedWhileTheMapKeepsChanging() {
    on("w1", fs -> fs.snapshot("monday"));
    on("w1", fs -> fs.delete("/f").thenCompose(gone -> fs.sync()));
    spoil("n2");

    for (int i = 0; i < 10; i++) {
      on("w1", fs -> fs.snapshot("brief").thenCompose(taken -> fs.deleteSnapshot("brief")));
      sim.runFor(FrangipaniWorld.SCRUB_PERIOD.dividedBy(6));
    }

    assertThat(world.disks.get("n2").hasDamage()).isFalse();
  }

  @Test
  void aPeriodReadsEachCopyAboutOnce() {
    List<Version> fetched = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (message instanceof Order order && order.task() instanceof Fetch fetch) {
            fetched.addAll(fetch.versions());
          }
          return true;
        };
    sim.runFor(FrangipaniWorld.SCRUB_PERIOD.multipliedBy(3));

    int copies = world.disks.values().stream().mapToInt(disk -> disk.versions.size()).sum();
    assertThat(fetched).hasSizeBetween(2 * copies, 4 * copies);
  }

  @Test
  void aBlockWithoutAGoodCopyStaysDamagedAndStopsNoPass() {
    world
        .disks
        .values()
        .forEach(disk -> disk.spoil(it -> Layout.regionOf(it.key().block()) == Layout.Region.DATA));
    spoil("n1");
    sim.runFor(FrangipaniWorld.SCRUB_PERIOD.multipliedBy(2));

    assertThat(world.disks.values()).noneMatch(disk -> disk.wasGivenDamage);
    assertThat(world.disks.get("n1").versions.values())
        .filteredOn(it -> Layout.regionOf(it.key().block()) != Layout.Region.DATA)
        .isNotEmpty()
        .allMatch(it -> it.bytes() != null);
    assertThat(failure("w2", fs -> read(fs, "/f"))).isEqualTo(Reason.DAMAGED);
  }
}
