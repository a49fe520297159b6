package dev.troupe.gfs.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * One change of one replica, as it was found in a segment of the {@link Journal}.
 *
 * <pre>
 * format 2 | kind 2 | handle 8 | logAt 4 | log bytes 4 | dataAt 8 | data bytes 4 | check 4
 * the log's bytes | the data | check 4
 * </pre>
 *
 * <p>Numbers have their high byte first. Each check is the CRC-32C of the entry up to there.
 *
 * @param logAt where the replica's log ended before
 * @param log what was appended to it
 * @param dataAt where the replica's data ended before
 * @param dataBytes how many were appended, if they are in the journal
 * @param segment the file in which they are
 * @param position where they begin in it
 */
record JournalEntry(
    Kind kind,
    long handle,
    int logAt,
    byte[] log,
    long dataAt,
    int dataBytes,
    String segment,
    long position) {

  /** Stored by ordinal. */
  enum Kind {
    /** Both files have grown by the entry's bytes; at 0 they were made. */
    GROWN,
    /** The log has grown by the entry's bytes, and the data file was synced. */
    DATA_SYNCED,
    /** Both files were synced or deleted, so the replica's earlier entries count no more. */
    RELEASED
  }

  /** The bytes of a segment; fewer only where it ends. */
  interface Source {
    byte[] read(long offset, int count) throws IOException;
  }

  private static final short FORMAT = 1;
  private static final int CHECK = 4;
  private static final int HEADER = 32 + CHECK;

  /** Bytes that are read at once in the search for zeros. */
  private static final int STEP = 64 << 10;

  /** As it is stored. */
  static byte[] bytes(
      Kind kind, long handle, int logAt, byte[] log, long dataAt, List<Piece> data) {
    int dataBytes = data.stream().mapToInt(Piece::count).sum();
    ByteBuffer out = ByteBuffer.allocate(HEADER + log.length + dataBytes + CHECK);
    out.putShort(FORMAT).putShort(number(kind)).putLong(handle);
    out.putInt(logAt).putInt(log.length).putLong(dataAt).putInt(dataBytes);
    out.putInt(Checksums.of(out.array(), 0, out.position())).put(log);
    data.forEach(piece -> out.put(piece.bytes(), 0, piece.count()));
    return out.putInt(Checksums.of(out.array(), 0, out.position())).array();
  }

  private static short number(Kind kind) {
    return (short) List.of(Kind.values()).indexOf(kind);
  }

  /**
   * Reads the entry that begins at an offset.
   *
   * @return null at the segment's end, which may be half an entry or zeros after a crash
   * @throws DamagedException if anything else stands there
   */
  static JournalEntry read(String segment, Source source, long at) throws IOException {
    byte[] header = checked(segment, source, at, HEADER);
    if (header == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(header);
    short format = in.getShort();
    int kind = Short.toUnsignedInt(in.getShort());
    if (format != FORMAT || kind >= Kind.values().length) {
      // No damage, for which the journal would be given up.
      throw new IOException(segment + " was written by a later version of Troupe");
    }
    long handle = in.getLong();
    int logAt = in.getInt();
    int logEnd = HEADER + in.getInt();
    long dataAt = in.getLong();
    int dataBytes = in.getInt();
    byte[] all = checked(segment, source, at, logEnd + dataBytes + CHECK);
    if (all == null) {
      return null;
    }
    byte[] log = Arrays.copyOfRange(all, HEADER, logEnd);
    return new JournalEntry(
        Kind.values()[kind], handle, logAt, log, dataAt, dataBytes, segment, at + logEnd);
  }

  private static byte[] checked(String segment, Source source, long at, int count)
      throws IOException {
    byte[] bytes = source.read(at, count);
    if (bytes.length < count) {
      return null;
    }
    byte[] check = ByteBuffer.allocate(CHECK).putInt(Checksums.of(bytes, 0, count - CHECK)).array();
    int firstWrong = Arrays.mismatch(check, 0, CHECK, bytes, count - CHECK, count);
    if (firstWrong < 0) {
      return bytes;
    }
    if (isZero(source, at + count - CHECK)) {
      return null; // A file can have got its length before its bytes.
    }
    if (isZero(source, at + count - CHECK + firstWrong)) {
      // The zeros begin within the check, so all before it is there. It counts, because a flipped
      // bit can make a confirmed entry look the same.
      return bytes;
    }
    throw new DamagedException("the entry at " + at + " of " + segment + " fails its checksum");
  }

  private static boolean isZero(Source source, long from) throws IOException {
    for (long at = from; ; at += STEP) {
      byte[] bytes = source.read(at, STEP);
      if (!Arrays.equals(bytes, new byte[bytes.length])) {
        return false;
      }
      if (bytes.length < STEP) {
        return true;
      }
    }
  }

  /** Where the next entry begins. */
  long end() {
    return position + dataBytes + CHECK;
  }
}
