package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.rescue.LostChange;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The kernel of w1 has a changed page while w1 stands still beyond its lease. */
class FrozenMappingTest extends Scene {
  private final SimKernel kernel = new SimKernel(world, "w1");
  private final List<VfsCall<Void>> recalls = new ArrayList<>();
  private OpenFile file;

  FrozenMappingTest() {
    super(oneServer());
  }

  @BeforeEach
  void mapAndFreeze() {
    kernel.onRecall = recalls::add;
    append("w1", "/f", "old");
    sync("w1");
    file = kernel.await(vfs -> vfs.create(Vfs.ROOT, "f", READ_WRITE, 0, new Vfs.User(0, 0))).file();
    assertThat(errno(this::readPage)).isNull();
    sim.node("w1").pause();
    sim.runUntil(() -> world.watch.counts().of("logs recovered") > 0, FrangipaniWorld.LIMIT);
  }

  @Test
  void thePageIsKeptIfOthersHaveOnlyRead() {
    assertThat(read("w2", "/f")).isEqualTo("old");
    sim.node("w1").resume();

    assertThat(errno(this::writePage)).isNull();
    assertThat(recalls).isNotEmpty();
    assertThat(read("w2", "/f")).isEqualTo("map");
  }

  @Test
  void thePageDoesNotUndoAnotherWriteAndItsMappingFails() {
    OpenFile other = open("w2", "/f");
    on("w2", fs -> fs.write(other, 0, UTF_8.encode("new")));
    sim.node("w1").resume();

    assertThat(errno(this::writePage)).isEqualTo(Errno.EIO);
    assertThat(errno(this::readPage)).isEqualTo(Errno.EIO);
    assertThat(read("w2", "/f")).isEqualTo("new");
    kernel.await(vfs -> recalls.get(0));
    assertThat(world.rescue.saved).extracting(LostChange::path).containsExactly("/f");
    assertThat(world.rescue.saved.get(0).copy().orElseThrow().pages().get(0L))
        .asString(UTF_8)
        .isEqualTo("map");
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
  }

  @Test
  void thePageOutlastsAnOutageBeyondTheTimeLimit() {
    world.filter = (from, message) -> !from.equals("w1");
    sim.node("w1").resume();
    sim.schedule(Duration.ofSeconds(13), () -> world.filter = (from, message) -> true);

    assertThat(errno(this::writePage)).isNull();
    assertThat(read("w2", "/f")).isEqualTo("map");
  }

  @Test
  void aSyncOfTheRootWaitsForThePageAndMakesItDurable() {
    sim.node("w1").resume();
    OpenFile root = kernel.await(vfs -> vfs.open(Vfs.ROOT, Set.of(OpenFlag.READ), false));
    kernel.await(vfs -> recalls.remove(0));
    assertThat(errno(this::readPage)).isNull();

    CompletableFuture<Errno> synced = new CompletableFuture<>();
    kernel.call(vfs -> vfs.sync(root), (nothing, errno) -> synced.complete(errno));
    sim.runFor(Duration.ofMillis(500));
    assertThat(synced).isNotDone();
    assertThat(errno(this::writePage)).isNull();
    kernel.await(vfs -> recalls.remove(0));
    sim.runUntil(synced::isDone, FrangipaniWorld.LIMIT);
    sim.node("w1").crash();

    assertThat(synced).isCompletedWithValue(null);
    assertThat(read("w2", "/f")).isEqualTo("map");
  }

  private VfsCall<Void> readPage(Vfs vfs) {
    return vfs.readPages(file, 0, () -> ByteBuffer.allocate(4096));
  }

  private VfsCall<Long> writePage(Vfs vfs) {
    return vfs.writePages(file, 0, UTF_8.encode("map"));
  }

  /** Null if it succeeds. */
  private <T> Errno errno(Function<Vfs, VfsCall<T>> call) {
    CompletableFuture<Errno> end = new CompletableFuture<>();
    kernel.call(call, (result, errno) -> end.complete(errno));
    sim.runUntil(end::isDone, FrangipaniWorld.LIMIT);
    return end.join();
  }
}
