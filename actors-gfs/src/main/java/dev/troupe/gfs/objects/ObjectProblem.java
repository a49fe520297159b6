package dev.troupe.gfs.objects;

import org.apache.pekko.annotation.InternalApi;

/** The reasons for an {@link ObjectException}. The operation log has them, so add at the end. */
@InternalApi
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
  SOURCE_CHANGED,
  /** Only a master of release 0.5 answers so. */
  NOT_UPGRADED;

  ObjectException because(String text) {
    return new ObjectException(this, text);
  }
}
