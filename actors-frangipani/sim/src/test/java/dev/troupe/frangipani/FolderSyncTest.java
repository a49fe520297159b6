package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.rescue.Program;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.workstation.VfsCall;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Programs on w1 sync the top folder after a lost lease has cost one of them a change. */
class FolderSyncTest extends Scene {

  private final SimKernel kernel = new SimKernel(world, "w1");
  private final Program writer = start(1);
  private final Program daemon = start(2);

  FolderSyncTest() {
    super(oneServer());
  }

  @Test
  void aLostAppendFailsNoSyncOfAFolderAndKeepsItsNotice() {
    append("w1", "/f", "old");
    sync("w1");
    OpenFile root = loseAppendTo("/f");
    append("w1", "/database", "rows");

    assertThat(errno(vfs -> vfs.sync(root, daemon))).isNull();
    assertThat(errno(vfs -> vfs.sync(root))).isEqualTo(Errno.EIO);
    sim.node("w1").crash();
    assertThat(read("w2", "/database")).isEqualTo("rows");
  }

  @Test
  void aLostEntryFailsOnceEachProgramThatMayHaveMadeIt() {
    OpenFile root = loseAppendTo("/new");

    assertThat(errno(vfs -> vfs.sync(root, start(3)))).isNull();
    assertThat(errno(vfs -> vfs.sync(root, daemon))).isEqualTo(Errno.EIO);
    assertThat(errno(vfs -> vfs.sync(root))).isEqualTo(Errno.EIO);
    assertThat(errno(vfs -> vfs.sync(root, writer))).isEqualTo(Errno.EIO);
    assertThat(errno(vfs -> vfs.sync(root, writer))).isNull();
  }

  private Program start(long process) {
    return new Program(process, sim.node("w1").clock().monotonicNanos());
  }

  /** Returns the top folder, opened afterwards. */
  private OpenFile loseAppendTo(String path) {
    append("w1", path, "lost");
    sim.node("w1").pause();
    sim.runUntil(() -> world.watch.counts().of("logs recovered") > 0, FrangipaniWorld.LIMIT);
    append("w2", path, "other");
    sim.node("w1").resume();
    assertThat(read("w1", path)).doesNotContain("lost");
    return kernel.await(vfs -> vfs.open(Vfs.ROOT, Set.of(OpenFlag.READ), false));
  }

  /** Null if it succeeds. */
  private Errno errno(Function<Vfs, VfsCall<Void>> call) {
    CompletableFuture<Errno> end = new CompletableFuture<>();
    kernel.call(call, (result, errno) -> end.complete(errno));
    sim.runUntil(end::isDone, FrangipaniWorld.LIMIT);
    return end.join();
  }
}
