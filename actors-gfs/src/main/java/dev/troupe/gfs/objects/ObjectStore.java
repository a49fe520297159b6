package dev.troupe.gfs.objects;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * GFS as a store of objects. Each call takes effect at one moment, at the master, and only once.
 *
 * <p>A call fails with an {@link ObjectException} for a reason that S3 knows, and otherwise with a
 * {@link dev.troupe.gfs.GfsException}. Safe for all threads; never blocks.
 */
public interface ObjectStore {
  /** Makes the folder and those above it. Fails with {@code BUCKET_EXISTS} or {@code CONFLICT}. */
  CompletionStage<StoredObject> createBucket(String bucket, ObjectMetadata metadata);

  /** Fails with {@code NO_SUCH_BUCKET} or {@code BUCKET_NOT_EMPTY}. */
  CompletionStage<Done> deleteBucket(String bucket);

  /**
   * Finds an object, or with the empty key the bucket. It also learns where the first chunks are,
   * so a read that follows need not ask the master.
   */
  CompletionStage<StoredObject> head(ObjectKey key);

  /**
   * Reads this very object. If it is deleted or replaced, its chunks stay until the stream ends.
   * For a small one {@link dev.troupe.gfs.Gfs#readAt} is cheaper.
   */
  Source<ByteString, NotUsed> read(StoredObject object, long offset, long length);

  /** Keeps the chunks in the same way for a caller that reads the file by itself. */
  Flow<ByteString, ByteString, NotUsed> keeping(StoredObject object);

  /**
   * Writes an object, which appears whole and with its metadata, or not at all.
   *
   * @param chunkSize 0 for the master's default; for a part see {@link JoinRules#chunkSizeOfPart}
   * @param metadata is asked after the last byte; what it throws fails the put
   */
  Sink<ByteString, CompletionStage<StoredObject>> put(
      ObjectKey key, Condition condition, long chunkSize, Supplier<ObjectMetadata> metadata);

  /**
   * The same without the cost of a stream, for up to {@link dev.troupe.gfs.GfsLimits#PIECE} bytes.
   */
  CompletionStage<StoredObject> put(
      ObjectKey key, Condition condition, ByteString bytes, ObjectMetadata metadata);

  /**
   * Makes an object that shares the chunks of another, which may have the same key. Fails with
   * {@code SOURCE_CHANGED} if the source was deleted, replaced or appended to since it was found.
   */
  CompletionStage<StoredObject> copy(
      StoredObject source, ObjectKey to, Condition condition, ObjectMetadata metadata);

  /**
   * Makes one object of several, with the same check of each as {@link #copy}. It copies their
   * bytes unless {@link JoinRules#chunkSize} finds a size.
   *
   * @param upload the path of a folder that is deleted in the same step, with all in it
   */
  CompletionStage<StoredObject> join(
      List<StoredObject> parts,
      String upload,
      ObjectKey to,
      Condition condition,
      ObjectMetadata metadata);

  /**
   * Deletes for good, with the unmarked folders that this leaves empty. A missing key is fine
   * unless the condition wants it.
   */
  CompletionStage<Done> delete(ObjectKey key, Condition condition);

  /** One page. It has fewer entries than asked for only at the end. */
  CompletionStage<ObjectPage> list(ListQuery query);

  /** The metadata of whatever has a path, in a form for backups; empty if it has none. */
  CompletionStage<Optional<String>> exportMetadata(String path);

  /** Gives a file or folder what {@link #exportMetadata} has returned. */
  CompletionStage<Done> importMetadata(String path, Optional<String> exported);
}
