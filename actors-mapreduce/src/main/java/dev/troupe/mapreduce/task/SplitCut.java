package dev.troupe.mapreduce.task;

import org.apache.pekko.annotation.InternalApi;

/**
 * Chooses the bytes of a file that a split needs: a record belongs to the split in which it begins,
 * so the last one may reach far into the next, and where the first one begins is seen from the byte
 * before the split.
 *
 * <p>Whoever brings the split to the local disk reads the file from {@link #from()} on, piece by
 * piece, passes each piece to {@link #take} and keeps as many of its bytes as that says, until
 * {@link #isComplete()} or the end of the file.
 */
@InternalApi
public interface SplitCut {

  /** How many bytes of the file's beginning {@code head} has, if the file is that long. */
  int HEAD = 4;

  /** Where in the file to begin. */
  long from();

  /** How many bytes of this piece, which follows the one before, the split needs. */
  int take(byte[] bytes, int offset, int length);

  /**
   * Takes the bytes up to an offset before the split's end without seeing them. It may then take
   * more behind the split than the reader needs. False if it has to see them.
   */
  default boolean skipTo(long offset) {
    return false;
  }

  /** Whether nothing more is needed. True from the beginning for a split of no bytes. */
  boolean isComplete();
}
