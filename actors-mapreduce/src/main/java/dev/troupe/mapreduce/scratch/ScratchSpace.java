package dev.troupe.mapreduce.scratch;

/** The space that jobs have on a local disk. All methods may block. */
public interface ScratchSpace {

  /** The bytes by which their files may grow; negative if they have too many. Must be cheap. */
  long measure();

  /** Measures the space after it has counted the files anew. */
  default long recount() {
    return measure();
  }

  /** Whether the last measurement found too few inodes. */
  default boolean lacksInodes() {
    return false;
  }

  /** Names the limit, for people. */
  String limit();
}
