package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.vfs.Vfs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CachedNamesTest extends Scene {
  @Test
  void aNameIsCheckedIfItsLookupHasGivenUpTheLock() {
    on("w2", fs -> fs.mkdir("/d", 0755));
    sim.await(world.remount("w2"), FrangipaniWorld.LIMIT);
    SimKernel kernel = new SimKernel(world, "w1");
    kernel.await(vfs -> vfs.list(Vfs.ROOT, 0));

    // The lookup has the root's lock and waits for Petal, when the revoke comes.
    world.filter = (from, message) -> !from.equals("w1") || !(message instanceof PetalMessage);
    List<Duration> expiries = new ArrayList<>();
    kernel.call(
        vfs -> vfs.lookup(Vfs.ROOT, "d"),
        (entry, errno) -> expiries.add(sim.now().plusNanos(entry.nameNanos())));
    sim.runFor(Duration.ofMillis(20));
    var renamed = world.on("w2", fs -> fs.rename("/d", "/e", false));
    sim.runFor(Duration.ofMillis(20));
    world.filter = (from, message) -> true;
    sim.await(renamed, FrangipaniWorld.LIMIT);

    assertThat(sim.now()).isLessThan(expiries.get(0));
    kernel.await(vfs -> vfs.getAttributes(Vfs.ROOT));
    assertThat(sim.now()).isGreaterThan(expiries.get(0));
  }
}
