package dev.troupe.gfs;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.util.ByteString;

/**
 * How a record lies in a chunk (§2.7.1, §3.3): a header that lets readers find it, check it and
 * know it again, then its bytes.
 *
 * <pre>
 * magic 4 | length 4 | writer 8 | number 8 | CRC-32C 4 | bytes
 * </pre>
 *
 * <p>Numbers have their high byte first. The checksum covers the file's id, then the header before
 * it, then the bytes: what once was a record of another file is none here.
 */
@InternalApi
public final class RecordFormat {

  /** Bytes before those of the record. */
  public static final int HEADER = 28;

  /** The most bytes that a record can have in any file. */
  public static final int MAX = GfsLimits.PIECE - HEADER;

  @InternalApi public static final int MAGIC = 0x47465372;
  private static final int CHECKED = HEADER - Integer.BYTES;

  private RecordFormat() {}

  /** The most bytes that a record can have in a file with chunks of this size (§3.3). */
  public static int max(long chunkSize) {
    return (int) Math.min(GfsLimits.PIECE, chunkSize / 4) - HEADER;
  }

  /**
   * Adds a record to what is to be appended.
   *
   * @param writer a number that no other writer has drawn
   * @param number higher than that of this writer's records before it
   */
  public static void put(ByteBuffer to, long fileId, long writer, long number, ByteString record) {
    int begin = to.position();
    to.putInt(MAGIC).putInt(record.size()).putLong(writer).putLong(number).putInt(0);
    record.copyToBuffer(to);
    int sum = checksum(fileId, to.array(), to.arrayOffset() + begin, record.size());
    to.putInt(begin + CHECKED, sum);
  }

  /** The checksum that the record which begins there should have. */
  public static int checksum(long fileId, byte[] bytes, int begin, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, fileId));
    crc.update(bytes, begin, CHECKED);
    crc.update(bytes, begin + HEADER, length);
    return (int) crc.getValue();
  }
}
