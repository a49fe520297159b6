package dev.troupe.frangipani.rescue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The paths whose changes were lost together, and their rescued copies.
 *
 * @param folder has the copies; null if it could not be made
 * @param summary one line for the cluster's status
 */
public record SavedLoss(String folder, String summary, List<LostPath> paths) {
  /**
   * One path of a loss.
   *
   * @param copy null if no bytes have changed, or saving them has failed
   * @param text the path, the change and the copy in words
   */
  public record LostPath(String path, String copy, String text) {}

  /** A person ends a loss by deleting or moving its folder. */
  public static boolean isSettled(String folder) {
    return folder != null && Files.notExists(Path.of(folder));
  }
}
