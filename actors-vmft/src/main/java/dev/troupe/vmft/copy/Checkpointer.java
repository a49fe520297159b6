package dev.troupe.vmft.copy;

import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.copy.Checkpoints.Checkpoint;
import dev.troupe.vmft.storage.Folder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a running copy's periodic checkpoints, which the paper does not have. At each tick some
 * pages go to the file between two steps. The guest does not wait for the sync.
 */
final class Checkpointer {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpointer.class);
  private static final Duration RETRY = Duration.ofSeconds(10);

  private record Writing(Checkpoint checkpoint, Folder.Draft draft, CheckpointFile file) {}

  private final Copy copy;
  private final Checkpoints checkpoints;
  private long ticks;
  private volatile boolean isBusy;
  private volatile boolean isDistrusted;
  private volatile long savedPosition;
  private volatile Optional<Checkpoint> saved = Optional.empty();
  private volatile Optional<String> problem = Optional.empty();
  private volatile CompletableFuture<Void> lastSync = CompletableFuture.completedFuture(null);

  /** Null between two checkpoints. */
  private volatile Writing writing;

  Checkpointer(Copy copy) {
    this.copy = copy;
    this.checkpoints = copy.means.checkpoints();
  }

  /** For a copy that has the whole state. */
  void tick() {
    ticks++;
    if (isBusy || !lastSync.isDone()) {
      return;
    }
    if (writing == null) {
      if (!isDue()) {
        return;
      }
      ticks = 0;
    }
    isBusy = true;
    Checkpoint next = Checkpoint.periodic(copy.guest.id(), copy.epoch);
    String guest = copy.guest.name();
    copy.submit(() -> advance(guest, next, copy.vm));
  }

  private boolean isDue() {
    VmSettings settings = copy.host.settings();
    return settings.checkpointEvery().filter(every -> ticks >= settings.ticks(every)).isPresent()
        || (problem.isPresent() && ticks >= settings.ticks(RETRY));
  }

  private void advance(String guest, Checkpoint next, Vm vm) {
    try {
      if (vm.hasEnded()) {
        discard();
      } else if (vm.position() != savedPosition) {
        write(guest, next, vm);
      }
    } catch (IOException e) {
      fail(guest, e);
    }
    isBusy = false;
  }

  private void write(String guest, Checkpoint next, Vm vm) throws IOException {
    if (writing == null) {
      Folder.Draft draft = checkpoints.draft(next);
      writing = new Writing(next, draft, new CheckpointFile(draft.out(), vm));
    }
    if (writing.file().advance()) {
      Instant now = copy.host.timeOfDay();
      long position = vm.position();
      writing.file().finish(now);
      lastSync =
          CompletableFuture.runAsync(() -> commit(guest, now, position), copy.host.executor());
    }
  }

  private void commit(String guest, Instant taken, long position) {
    try {
      writing.draft().commit();
      checkpoints.replaceOlder(writing.checkpoint(), taken);
      saved = Optional.of(writing.checkpoint());
      savedPosition = position;
      problem = Optional.empty();
      writing = null;
    } catch (IOException e) {
      fail(guest, e);
    }
  }

  private void fail(String guest, IOException cause) {
    if (problem.isEmpty()) {
      LOG.warn("Guest {} runs on, but cannot write a checkpoint: {}", guest, cause.getMessage());
    }
    problem = Optional.of("cannot write a checkpoint: " + cause.getMessage());
    discard();
  }

  private void discard() {
    try {
      if (writing != null) {
        writing.draft().close();
      }
    } catch (IOException e) {
      LOG.debug("An unfinished checkpoint stays until the node's next start", e);
    }
    writing = null;
  }

  Optional<String> problem() {
    return problem;
  }

  /** The copy differs from its primary, and may have done so at its last checkpoint. */
  void distrust() {
    isDistrusted = true;
  }

  /** After the copy's last job. */
  void close() {
    if (writing != null || isDistrusted) {
      lastSync = lastSync.thenRunAsync(this::cleanUp, copy.host.executor());
    }
  }

  private void cleanUp() {
    discard();
    saved.filter(any -> isDistrusted).map(List::of).ifPresent(checkpoints::delete);
  }
}
