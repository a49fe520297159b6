package dev.troupe.aurora.volume;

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
}
