package dev.troupe.journal.rocks;

import dev.troupe.journal.wal.Frame;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Finds where the whole records of a RocksDB log or MANIFEST end. RocksDB does not tell that, and
 * passes over a zeroed header without a word.
 *
 * <p>Such a file has blocks of 32 KiB. A record is split into fragments that each lie within a
 * block, behind a masked CRC-32C (4 bytes), a length (2) and a type (1).
 */
final class RocksLog {
  /** The state of the file behind its whole records. */
  enum Tail {
    NONE,
    /** The file ends within a record. */
    CUT,
    /** The next record has a sector of zeros. */
    HOLE,
    /** The next record fails its checksum for another reason. */
    BAD
  }

  private static final int BLOCK = 32 << 10;
  private static final int SECTOR = 512;
  private static final int HEADER = 7;
  private static final int CRC_MASK = 0xa282ead8;
  private static final byte FULL = 1;
  private static final byte FIRST = 2;
  private static final byte MIDDLE = 3;
  private static final byte LOG_NUMBER_TAG = 2;

  final Path file;
  long end;
  Tail tail = Tail.NONE;

  /** Of a MANIFEST: by its whole records, the logs below this number are in tables. */
  long firstNeededLog;

  private long logNumberOfRecord;

  RocksLog(Path file) throws IOException {
    this(file, 0);
  }

  /** Reads on from the end of a whole record. */
  RocksLog(Path file, long from) throws IOException {
    this.file = file;
    end = from;
    long length = from - from % BLOCK;
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(length);
      byte[] block;
      do {
        block = in.readNBytes(BLOCK);
        read(ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN), length);
        length += block.length;
      } while (tail == Tail.NONE && block.length == BLOCK);
    }
    if (tail == Tail.NONE && end < length) {
      tail = Tail.CUT;
    }
  }

  private void read(ByteBuffer block, long position) {
    for (int at = (int) Math.max(0, end - position); at + HEADER <= block.limit(); ) {
      int next = at + HEADER + Short.toUnsignedInt(block.getShort(at + 4));
      if (next > block.limit()) {
        tail = next > BLOCK ? Tail.BAD : Tail.CUT;
        return;
      }
      int typeAt = at + HEADER - 1;
      int crc = Frame.crc(block, typeAt, next - typeAt);
      if (block.getInt(at) != Integer.rotateRight(crc, 15) + CRC_MASK) {
        tail = lacksSector(block, at, next) ? Tail.HOLE : Tail.BAD;
        return;
      }
      byte type = block.get(typeAt);
      if (type == FULL || type == FIRST) {
        logNumberOfRecord = logNumber(block.slice(at + HEADER, next - at - HEADER));
      }
      if (type != FIRST && type != MIDDLE) {
        end = position + next;
        firstNeededLog = Math.max(firstNeededLog, logNumberOfRecord);
      }
      at = next;
    }
  }

  /** The record of a flush begins with it, in seven bits a byte; 0 for other records. */
  private static long logNumber(ByteBuffer record) {
    long number = 0;
    boolean more = record.hasRemaining() && record.get() == LOG_NUMBER_TAG;
    for (int shift = 0; more && record.hasRemaining(); shift += 7) {
      byte next = record.get();
      number |= (next & 0x7fL) << shift;
      more = next < 0;
    }
    return number;
  }

  private static boolean lacksSector(ByteBuffer block, int from, int to) {
    for (int sector = from - from % SECTOR; sector < to; sector += SECTOR) {
      if (IntStream.range(Math.max(from, sector), Math.min(block.limit(), sector + SECTOR))
          .allMatch(at -> block.get(at) == 0)) {
        return true;
      }
    }
    return false;
  }
}
