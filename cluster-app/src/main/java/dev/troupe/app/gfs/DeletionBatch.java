package dev.troupe.app.gfs;

import dev.troupe.gfs.Gfs;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** Deletes files that a pattern has matched together, so they share round trips and syncs. */
public record DeletionBatch(GfsConnection connection, GfsGlob glob, boolean forGood) {

  /** Fewer are not worth a data connection. */
  private static final int MIN = 32;

  private static final int MAX = 256;

  /**
   * Deletes the first of these paths, and returns how many. It stops before a folder, which may
   * hold the paths behind it.
   */
  public int deleteFirst(List<String> paths) {
    List<String> files = paths.stream().limit(MAX).takeWhile(glob::isMatchedFile).toList();
    if (files.size() < MIN) {
      return 0;
    }
    connection.useLane();
    Gfs gfs = connection.gfs();
    List<CompletionStage<Done>> deletions =
        files.stream()
            .map(path -> forGood ? gfs.deleteForGood(path, false) : gfs.delete(path, false))
            .toList();
    deletions.forEach(GfsConnection::await);
    return files.size();
  }
}
