package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * What is known of a replica, as a file of records beside its data. A record is written after the
 * bytes of which it tells are durable, so it never promises what is not there.
 *
 * <pre>
 * magic 8 | format 4 | block 4 | handle 8 | 0 4 | check 4        the header
 * kind 1  | value 7  | sum 4   | check 4                         each record
 * </pre>
 *
 * <p>Numbers have their high byte first. A check is the CRC-32C of the check before it and of the
 * bytes since then, so records are whole and in their place.
 */
final class ReplicaLog {
  /** Bytes of a record; the header is as long as two. */
  static final int RECORD = 16;

  static final int HEADER = 2 * RECORD;

  private static final long MAGIC = 0x5452_5550_4348_4e4bL; // TRUPCHNK
  private static final int FORMAT = 1;
  private static final int VALUE_BITS = 56;

  /** The replica has taken this version. */
  private static final int VERSION = 1;

  /** It has grown to this length; the sum is that of the block that ends there. */
  private static final int GROWN = 2;

  /** It was cut to this length; the sum is that of the filled part of the last block. */
  private static final int CUT = 3;

  private final ByteBuffer out;
  private int check;

  private ReplicaLog(int records, int check) {
    this.out = ByteBuffer.allocate(records * RECORD);
    this.check = check;
  }

  /**
   * What the records say together.
   *
   * @param grownInVersion whether it has grown since it took its version
   * @param cut whether it was cut, and has not grown since then
   * @param length of the records in bytes
   * @param check of the last one
   */
  record State(
      long version, Extent extent, boolean grownInVersion, boolean cut, int length, int check) {}

  /** The header, and space for so many records. */
  private static ReplicaLog begin(long handle, int records) {
    ReplicaLog log = new ReplicaLog(HEADER / RECORD + records, 0);
    log.out.putLong(MAGIC).putInt(FORMAT).putInt(GfsLimits.BLOCK);
    log.out.putLong(handle).putInt(0);
    log.seal(HEADER);
    return log;
  }

  /** The log of a replica that has no data yet. */
  static ReplicaLog begin(long handle, long version) {
    return begin(handle, 1).version(version);
  }

  /** A log that tells the same as one that has just grown, in as few records as possible. */
  static ReplicaLog anew(long handle, long version, Extent extent) {
    return begin(handle, 1 + extent.blocks()).version(version).blocks(0, extent);
  }

  /** How long it is. */
  static int shortest(Extent extent) {
    return HEADER + RECORD * (1 + extent.blocks());
  }

  /** Records behind those whose last check this is. */
  static ReplicaLog after(int check, int records) {
    return new ReplicaLog(records, check);
  }

  ReplicaLog version(long version) {
    return record(VERSION, version, 0);
  }

  ReplicaLog cut(long length, int sum) {
    return record(CUT, length, sum);
  }

  /** One record for each block that is not as it was. */
  static ReplicaLog grown(int check, Extent before, Extent after) {
    int first = (int) (before.length() / GfsLimits.BLOCK);
    return new ReplicaLog(after.blocks() - first, check).blocks(first, after);
  }

  private ReplicaLog blocks(int first, Extent extent) {
    for (int block = first; block < extent.blocks(); block++) {
      long end = (long) block * GfsLimits.BLOCK + extent.filled(block);
      record(GROWN, end, extent.sum(block));
    }
    return this;
  }

  private ReplicaLog record(int kind, long value, int sum) {
    out.putLong((long) kind << VALUE_BITS | value).putInt(sum);
    seal(RECORD);
    return this;
  }

  private void seal(int bytes) {
    check = check(check, out.array(), out.position() - (bytes - 4), bytes - 4);
    out.putInt(check);
  }

  byte[] bytes() {
    return out.array();
  }

  int check() {
    return check;
  }

  private static int check(int before, byte[] bytes, int from, int count) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(4).putInt(before).flip());
    crc.update(bytes, from, count);
    return (int) crc.getValue();
  }

  /**
   * Reads the records of a replica. What a crash has left half written at the end does not count.
   *
   * @throws DamagedException if that is not all that is wrong
   */
  static State read(long handle, byte[] bytes) throws DamagedException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int check = header(handle, in, bytes);
    long version = 0;
    Extent extent = Extent.EMPTY;
    boolean grown = false;
    boolean cut = false;
    while (in.remaining() >= RECORD) {
      int at = in.position();
      long word = in.getLong();
      int sum = in.getInt();
      if (in.getInt() != check(check, bytes, at, RECORD - 4)) {
        if (isTornAppend(bytes, at, extent)) {
          in.position(at);
          break;
        }
        throw new DamagedException("a record at " + at + " does not fit its checksum");
      }
      check = in.getInt(in.position() - 4);
      long value = word & (1L << VALUE_BITS) - 1;
      switch ((int) (word >>> VALUE_BITS)) {
        case VERSION -> {
          version = value;
          grown = false;
        }
        case GROWN -> {
          extent = extent.upTo(value, sum);
          grown = true;
          cut = false;
        }
        case CUT -> {
          extent = extent.cut(value, sum);
          cut = true;
        }
        default -> throw new DamagedException("a record at " + at + " is of an unknown kind");
      }
    }
    int end = in.position() - in.position() % RECORD;
    return new State(version, extent, grown, cut, end, check);
  }

  private static int header(long handle, ByteBuffer in, byte[] bytes) throws DamagedException {
    if (in.remaining() < HEADER + RECORD) {
      throw new DamagedException("the file has " + in.remaining() + " bytes");
    }
    int check = check(0, bytes, 0, HEADER - 4);
    if (in.getLong() != MAGIC || in.getInt(HEADER - 4) != check) {
      throw new DamagedException("the file does not begin as one of a replica");
    }
    int format = in.getInt();
    int block = in.getInt();
    if (format != FORMAT || block != GfsLimits.BLOCK) {
      throw new DamagedException("format " + format + " with blocks of " + block + " is unknown");
    }
    if (in.getLong() != handle) {
      throw new DamagedException("the file is that of another chunk");
    }
    in.position(HEADER);
    return check;
  }

  /**
   * Whether a sector is missing here, and all that follows can be of the same write. An append has
   * one record for each block, so any other record shows a later change, and this one was synced.
   */
  private static boolean isTornAppend(byte[] bytes, int from, Extent before) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    long block = before.length() / GfsLimits.BLOCK;
    for (int at = from; at + RECORD <= bytes.length; at += RECORD, block++) {
      long end = in.getLong(at) & ((1L << VALUE_BITS) - 1);
      boolean inPlace = bytes[at] == GROWN && (end - 1) / GfsLimits.BLOCK == block;
      if (!inPlace && !isZero(bytes, at)) {
        return false;
      }
    }
    return Sectors.isUnwritten(bytes, from, from);
  }

  /** Whether no record from there on is a version or a cut. */
  static boolean onlyGrows(byte[] bytes, int from) {
    for (int at = from; at < bytes.length; at += RECORD) {
      if (bytes[at] == VERSION || bytes[at] == CUT) {
        return false;
      }
    }
    return true;
  }

  private static boolean isZero(byte[] bytes, int record) {
    for (int i = record; i < record + RECORD; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }
}
