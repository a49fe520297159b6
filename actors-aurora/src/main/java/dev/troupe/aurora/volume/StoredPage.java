package dev.troupe.aurora.volume;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;

/**
 * A merged page as it lies in the store and travels in a repair: a CRC-32C, the LSN at which it is
 * current, and the image unless that is all zeros. The checksum also covers the page's number.
 */
@SuppressWarnings("ArrayRecordComponent") // The store's own bytes.
@InternalApi
public record StoredPage(long page, byte[] bytes) {
  private static final int HEADER = Integer.BYTES + Long.BYTES;

  public static StoredPage of(long page, long lsn, byte[] image) {
    int length = Arrays.equals(image, Change.ZEROS) ? 0 : image.length;
    ByteBuffer out = ByteBuffer.allocate(HEADER + length);
    out.putInt(0).putLong(lsn).put(image, 0, length);
    return new StoredPage(page, out.putInt(0, checksum(page, out.array())).array());
  }

  public static StoredPage neverWritten(long page) {
    return of(page, 0, Change.ZEROS);
  }

  public boolean isIntact() {
    return bytes.length >= HEADER && ByteBuffer.wrap(bytes).getInt() == checksum(page, bytes);
  }

  public long lsn() {
    return ByteBuffer.wrap(bytes).getLong(Integer.BYTES);
  }

  /** The image after those of the page's records that it does not have yet. */
  public byte[] imageWith(List<RedoRecord> records) {
    byte[] image = Arrays.copyOfRange(bytes, HEADER, HEADER + Volume.PAGE_BYTES);
    long own = lsn();
    for (RedoRecord record : records) {
      if (record.lsn() > own) {
        record.change().applyTo(image);
      }
    }
    return image;
  }

  private static int checksum(long page, byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, page));
    crc.update(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
    return (int) crc.getValue();
  }

  @Override
  public String toString() {
    return "page " + page;
  }
}
