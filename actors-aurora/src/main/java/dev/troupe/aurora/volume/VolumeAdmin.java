package dev.troupe.aurora.volume;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What an operator does with the volume. A stage fails with {@link VolumeException}. */
public interface VolumeAdmin {
  /** Asks the manager for the writer, the replicas and all segments. */
  CompletionStage<VolumeStatus> status();

  /**
   * Begins to move the writer and all segments off a node; {@link VolumeStatus#segmentsOn} tells
   * when that is done. Without another node they stay. The node takes none until {@link #undrain},
   * or until it starts with an empty folder.
   */
  CompletionStage<VolumeStatus> drain(String node);

  /** Lets a drained node take segments again. */
  CompletionStage<VolumeStatus> undrain(String node);

  /**
   * Goes on with the surviving segments after a group has lost its read quorum for good. Commits
   * that they lack are given up, and a lost node that returns deletes its segments. The call lasts
   * until the survivors have read all their pages.
   *
   * <p>The stage fails with {@link IllegalStateException} if no quorum is lost, a node with
   * segments is merely away, or the survivors have no common state.
   *
   * @param lost nodes that are stopped for good; one that runs with an empty folder needs no
   *     mention
   * @param dryRun only tells what would be kept
   */
  default CompletionStage<VolumeLoss> acceptLoss(List<String> lost, boolean dryRun) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("acceptLoss"));
  }
}
