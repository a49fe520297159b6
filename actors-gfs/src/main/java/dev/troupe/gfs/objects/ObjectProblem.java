package dev.troupe.gfs.objects;

/** The reasons for an {@link ObjectException}. The operation log has them, so add at the end. */
public enum ObjectProblem {
  NO_SUCH_BUCKET,
  NO_SUCH_KEY,
  BUCKET_EXISTS,
  BUCKET_NOT_EMPTY,
  PRECONDITION_FAILED,
  /** See {@link ObjectKey#problem()}; also for bytes under a folder's key. */
  BAD_KEY,
  /** A file and a folder would have the same path, as with {@code a} beside {@code a/b}. */
  CONFLICT,
  METADATA_TOO_LARGE,
  /** The source of a copy, or a part, is not the plain file that it was. */
  SOURCE_CHANGED;

  ObjectException because(String text) {
    return new ObjectException(this, text);
  }
}
