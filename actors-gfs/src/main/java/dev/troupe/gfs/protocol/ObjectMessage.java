package dev.troupe.gfs.protocol;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.FurtherAnswer;
import dev.troupe.gfs.GfsMessage.FurtherRequest;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.FileVersion;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.kryo.Growing;
import dev.troupe.net.Address;
import java.util.List;

/** The requests for S3's objects, and the master's answers. */
public interface ObjectMessage {

  /** One that may be answered by {@link Declined}. */
  sealed interface ObjectRequest extends FurtherRequest {}

  /** Not done, for a reason that S3 knows. */
  record Declined(long id, ObjectProblem problem, String text) implements FurtherAnswer {}

  /**
   * Makes an object, or with the empty key a bucket. Answer: {@link Status}.
   *
   * @param draftId which has the bytes; 0 if the object is to share the chunks of the sources
   * @param sources must all be unchanged
   * @param upload a folder that is deleted in the same step; empty for none
   * @param packed where the bytes are instead of in a draft; else null
   */
  @Growing
  record PutObject(
      Address replyTo,
      long id,
      ObjectKey key,
      Condition condition,
      byte[] metadata,
      long draftId,
      long length,
      List<FileVersion> sources,
      String upload,
      PackRange packed)
      implements ObjectRequest {}

  /** Answer: {@link Done}. */
  record DeleteObject(Address replyTo, long id, ObjectKey key, Condition condition)
      implements ObjectRequest {}

  /** For a restore; null removes them. Answer: {@link Done}. */
  record SetMetadata(Address replyTo, long id, String path, byte[] metadata)
      implements ObjectRequest {}

  /** Answer: {@link ObjectFound}. */
  record FindObject(Address replyTo, long id, ObjectKey key) implements ObjectRequest {}

  /** An object with its metadata or null, and perhaps the places of its first chunks. */
  record ObjectFound(long id, FileStatus file, byte[] metadata, List<ChunkPlace> chunks)
      implements FurtherAnswer {}

  /** Somebody still reads this file, so its chunks are to stay. Answer: {@link Done}. */
  record KeepFile(Address replyTo, long id, long fileId) implements FurtherRequest {}

  /** Answer: {@link ObjectsListed}. */
  record ListObjects(Address replyTo, long id, ListQuery query) implements ObjectRequest {}

  /** One page; {@code next} is its last key or prefix if more follow, else null. */
  record ObjectsListed(long id, List<ObjectFound> objects, List<String> prefixes, String next)
      implements FurtherAnswer {}
}
