package dev.troupe.gfs.disk;

import dev.troupe.gfs.disk.JournalEntry.Header;
import dev.troupe.gfs.disk.JournalEntry.Kind;
import dev.troupe.gfs.disk.JournalEntry.Source;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The end of a segment that a crash has torn, from its first bad entry on.
 *
 * @param hasHole whether sectors are missing within the file; else the file ends within the entry
 * @param appended the replicas to which its entries append, as far as their headers are whole
 */
record JournalTail(String segment, long from, boolean hasHole, Set<Long> appended) {
  private static final int STEP = 64 << 10;

  /**
   * Tells a hole in the last write from damage. A batch is written only after the one before it was
   * synced, so an entry that another batch follows was once whole on the disk.
   *
   * @param from where an entry fails its checksum
   * @return empty if no power failure explains that
   */
  static Optional<JournalTail> withHole(String segment, Source source, long from)
      throws IOException {
    if (!lacksSector(source, from)) {
      return Optional.empty();
    }
    Set<Long> appended = new TreeSet<>();
    for (long at = from; ; ) {
      byte[] bytes = source.read(at, STEP);
      int next = 0;
      while (next <= bytes.length - JournalEntry.HEADER) {
        Header header = Header.at(bytes, next);
        if (header == null) {
          next++;
          continue;
        }
        if (header.beginsBatch() && at + next > from) {
          return Optional.empty();
        }
        if (header.kind() != Kind.RELEASED) {
          appended.add(header.handle());
        }
        next += header.entryBytes();
      }
      if (bytes.length < STEP) {
        return Optional.of(new JournalTail(segment, from, true, appended));
      }
      at += next;
    }
  }

  private static boolean lacksSector(Source source, long at) throws IOException {
    Header header = Header.at(source.read(at, JournalEntry.HEADER), 0);
    int count = header == null ? JournalEntry.HEADER : header.entryBytes();
    byte[] bytes = source.read(at, count + Sectors.BYTES);
    // An entry's first byte is always zero, so it proves nothing.
    for (int from = 1; from < count; from += Sectors.rest(at + from)) {
      if (Sectors.isUnwritten(bytes, from, at + from)) {
        return true;
      }
    }
    // A file can have got its length before its bytes.
    return JournalEntry.isZero(source, at + count - (header == null ? 1 : Integer.BYTES));
  }
}
