package dev.troupe.mapreduce.task;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * What one map task reads: the records that begin within these bytes of a file.
 *
 * @param path in GFS
 * @param start first byte
 * @param end first byte of the next split, or the length of the file
 * @param fileLength when the job was planned
 * @param fileId of the file that had the path then; 0 to read whichever has it now
 */
@InternalApi
@Growing
public record Split(String path, long start, long end, long fileLength, @InternalApi long fileId)
    implements KryoMessage {

  /** Of whichever file has the path. */
  public Split(String path, long start, long end, long fileLength) {
    this(path, start, end, fileLength, 0);
  }

  /** The same bytes of the file with this id. */
  public Split withFileId(long id) {
    return new Split(path, start, end, fileLength, id);
  }

  public long length() {
    return end - start;
  }
}
