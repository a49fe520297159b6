package dev.troupe.gfs;

import dev.troupe.kryo.Defaults;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * What the master knows of a file or folder.
 *
 * @param path absolute, {@code /} for the root; empty for a draft
 * @param fileId stays the same when the file is renamed or appended to; 0 for a folder
 * @param kind folder, plain file or file of records
 * @param length in bytes; of a file of records that of its full chunks: its last one grows without
 *     the master being asked (see {@link GfsMessage.Read})
 * @param chunks how many there are
 * @param chunkSize of this file
 * @param replication how many replicas each of its chunks should have
 * @param modifiedMillis the master's time of day when it was published, or last got a chunk
 * @param attributes owner, group, permission and time of access
 * @param originId which the checksums of its records cover: the {@code fileId}, but in a snapshot
 *     of a file of records that of the first file
 */
@Growing
public record FileStatus(
    String path,
    long fileId,
    FileKind kind,
    long length,
    int chunks,
    long chunkSize,
    int replication,
    long modifiedMillis,
    FileAttributes attributes,
    @InternalApi long originId)
    implements KryoMessage {

  /** An {@code originId} of 0 stands for the {@code fileId}. */
  @InternalApi
  public FileStatus {
    originId = originId == 0 ? fileId : originId;
  }

  /** Of a file or folder whose attributes were never set. */
  public FileStatus(
      String path,
      long fileId,
      FileKind kind,
      long length,
      int chunks,
      long chunkSize,
      int replication,
      long modifiedMillis) {
    this(
        path,
        fileId,
        kind,
        length,
        chunks,
        chunkSize,
        replication,
        modifiedMillis,
        FileAttributes.NONE,
        0);
  }

  @InternalApi
  public FileStatus withAttributes(FileAttributes other) {
    return new FileStatus(
        path,
        fileId,
        kind,
        length,
        chunks,
        chunkSize,
        replication,
        modifiedMillis,
        other,
        originId);
  }

  @Defaults
  static FileStatus defaults() {
    return new FileStatus("", 0, FileKind.FOLDER, 0, 0, 0, 0, 0);
  }
}
