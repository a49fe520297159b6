package dev.troupe.frangipani;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.concurrent.CompletionStage;

/**
 * Each workstation looks at the size of one file again and again, and now and then one appends to
 * it. A user that is cut off soon waits for something; a poller goes on asking what its cache could
 * answer.
 */
final class Pollers {
  private static final String PATH = "/polled";

  private final FrangipaniWorld world;
  private long synced;

  Pollers(FrangipaniWorld world) {
    this.world = world;
    world.await("w1", this::append);
  }

  void step() {
    for (String workstation : FrangipaniWorld.WORKSTATIONS) {
      long min = synced;
      world
          .on(workstation, fs -> fs.stat(PATH, false))
          .thenAccept(
              status ->
                  world.watch.require(
                      status.size() >= min,
                      "no workstation reads a stale size",
                      workstation + " sees " + status.size() + " of " + min + " bytes"));
      if (world.sim.random().nextInt(12) == 0) {
        world.on(workstation, this::append);
      }
    }
  }

  private CompletionStage<Void> append(FrangipaniClient fs) {
    return fs.open(PATH, EnumSet.of(OpenFlag.CREATE, OpenFlag.WRITE), 0600)
        .thenCompose(
            file ->
                fs.append(file, ByteBuffer.allocate(1))
                    .thenCompose(end -> fs.sync(file).thenRun(() -> synced = Math.max(synced, end)))
                    .whenComplete((done, failure) -> fs.close(file)));
  }
}
