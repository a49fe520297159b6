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
 * <p>Numbers have their high byte first. Each check is the CRC-32C of the entry up to there. The
 * format is 1 for the first entry of a batch, and 2 for those that share its sync.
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

    static Source of(ChunkFiles files, String segment) {
      return (at, count) -> ReadErrors.judged(files, segment, () -> files.read(segment, at, count));
    }
  }

  /** The fields before the first check, which can be whole in a bad entry. */
  record Header(
      boolean beginsBatch,
      Kind kind,
      long handle,
      int logAt,
      int logBytes,
      long dataAt,
      int dataBytes) {

    /** Null unless a whole header of a known format stands there. */
    static Header at(byte[] bytes, int from) {
      Header header = bytes.length - from < HEADER ? null : unchecked(bytes, from);
      int checked = HEADER - CHECK;
      return header != null
              && ByteBuffer.wrap(bytes).getInt(from + checked) == Checksums.of(bytes, from, checked)
          ? header
          : null;
    }

    private static Header unchecked(byte[] bytes, int from) {
      ByteBuffer in = ByteBuffer.wrap(bytes, from, HEADER);
      short format = in.getShort();
      int kind = Short.toUnsignedInt(in.getShort());
      if ((format != FORMAT && format != CONTINUES_BATCH) || kind >= KINDS.size()) {
        return null;
      }
      Header header =
          new Header(
              format == FORMAT,
              KINDS.get(kind),
              in.getLong(),
              in.getInt(),
              in.getInt(),
              in.getLong(),
              in.getInt());
      return isSize(header.logBytes) && isSize(header.dataBytes) ? header : null;
    }

    private static boolean isSize(int bytes) {
      return bytes >= 0 && bytes <= ChunkStore.BATCH;
    }

    int entryBytes() {
      return HEADER + logBytes + dataBytes + CHECK;
    }
  }

  private static final List<Kind> KINDS = List.of(Kind.values());
  private static final short FORMAT = 1;
  private static final short CONTINUES_BATCH = 2;
  private static final int CHECK = 4;
  static final int HEADER = 32 + CHECK;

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

  /** Joins entries that share a sync. */
  static byte[] batch(List<byte[]> entries) {
    ByteBuffer out = ByteBuffer.allocate(entries.stream().mapToInt(entry -> entry.length).sum());
    for (byte[] entry : entries) {
      int at = out.position();
      out.put(entry);
      if (at > 0) {
        out.putShort(at, CONTINUES_BATCH);
        out.putInt(at + HEADER - CHECK, Checksums.of(out.array(), at, HEADER - CHECK));
        out.putInt(out.position() - CHECK, Checksums.of(out.array(), at, entry.length - CHECK));
      }
    }
    return out.array();
  }

  /** Where a replica's log ends after these entries. */
  static int logEnd(List<JournalEntry> entries) {
    JournalEntry last = entries.get(entries.size() - 1);
    return last.logAt + last.log.length;
  }

  private static short number(Kind kind) {
    return (short) KINDS.indexOf(kind);
  }

  /**
   * Reads the entry that begins at an offset.
   *
   * @return null at the segment's end, which may be half an entry after a crash
   * @throws DamagedException if anything else stands there, which may be a {@link JournalTail}
   */
  static JournalEntry read(String segment, Source source, long at) throws IOException {
    byte[] first = checked(segment, source, at, HEADER);
    if (first == null) {
      return null;
    }
    Header header = Header.unchecked(first, 0);
    if (header == null) {
      // No damage, for which the journal would be set aside.
      throw new IOException(segment + " was written by a later version of Troupe");
    }
    byte[] all = checked(segment, source, at, header.entryBytes());
    if (all == null) {
      return null;
    }
    int logEnd = HEADER + header.logBytes;
    byte[] log = Arrays.copyOfRange(all, HEADER, logEnd);
    return new JournalEntry(
        header.kind,
        header.handle,
        header.logAt,
        log,
        header.dataAt,
        header.dataBytes,
        segment,
        at + logEnd);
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
    long checkAt = at + count - CHECK;
    if (!isZero(source, checkAt) && isZero(source, checkAt + firstWrong)) {
      // The zeros begin within the check, so all before it is there. It counts, because a flipped
      // bit can make a confirmed entry look the same.
      return bytes;
    }
    throw new DamagedException("the entry at " + at + " of " + segment + " fails its checksum");
  }

  /** Whether only zeros follow. */
  static boolean isZero(Source source, long from) throws IOException {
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
