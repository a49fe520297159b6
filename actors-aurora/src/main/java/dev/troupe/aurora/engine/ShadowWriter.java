package dev.troupe.aurora.engine;

import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a {@link ShadowCommit} at the segments' pace, on the thread that has the turn. */
final class ShadowWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ShadowWriter.class);

  /** How long one step may wait for segments that are behind, as it saves minutes of work. */
  private static final long TIMEOUT_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

  private final Volume volume;
  private final ShadowCommit commit;
  private final boolean takesSpace;
  private Volume.Transaction next;
  private CompletionStage<Void> lastDurable = CompletableFuture.completedFuture(null);
  private Optional<String> noSpace = Optional.empty();

  ShadowWriter(Volume volume, Volume.Transaction first, ShadowCommit commit, boolean takesSpace) {
    this.volume = volume;
    this.next = first;
    this.commit = commit;
    this.takesSpace = takesSpace;
  }

  /** Throws only if the transaction has had no effect. */
  Volume.Commit run() {
    try {
      while (!commit.isDone()) {
        stepPatiently();
      }
    } catch (VolumeException e) {
      if (commit.switched().isEmpty() && noSpace.isEmpty()) {
        throw e;
      }
      LOG.info("The next commit will free the pages that this one leaves: {}", e.getMessage());
    }
    return commit.switched().orElseThrow(() -> Engine.full(noSpace.orElseThrow()));
  }

  private void stepPatiently() {
    long deadline = NodeClock.system().monotonicNanos() + TIMEOUT_NANOS;
    while (true) {
      try {
        step();
        return;
      } catch (VolumeException e) {
        boolean mayPass =
            e.reason() == VolumeException.Reason.NO_QUORUM
                || e.reason() == VolumeException.Reason.UNAVAILABLE;
        if (!mayPass || NodeClock.system().monotonicNanos() - deadline > 0) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void step() {
    try (Volume.Transaction transaction = next == null ? await(volume.begin()) : next) {
      next = null;
      transaction.hasChanged(volume.maxTransactionBytes());
      // A step that was lost shows in the LSN of a later transaction.
      await(lastDurable.exceptionally(inDoubt -> null));
      if (takesSpace && commit.needsSpace()) {
        noSpace = transaction.lackOfSpace();
        noSpace.ifPresent(why -> commit.abandon());
      }
      lastDurable = commit.step(transaction).durable();
    }
  }

  /** The volume of a node that stops answers no more. */
  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().orTimeout(TIMEOUT_NANOS, TimeUnit.NANOSECONDS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof VolumeException refusal
          ? refusal
          : new VolumeException(VolumeException.Reason.UNAVAILABLE, "the volume does not answer");
    }
  }
}
