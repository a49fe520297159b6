package dev.troupe.gfs.disk;

import dev.troupe.gfs.disk.JournalEntry.Kind;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;

/**
 * What a loss of power that takes all it can would leave of one simulated disk: the synced bytes of
 * the files, and behind them what the journal has. Unlike a replay, this mends no wrong byte, since
 * the chunkserver that runs does not either.
 */
final class DurableDisk {

  /** Null where there would be no such file. */
  record Files(byte[] data, byte[] log) {}

  private record Entry(JournalEntry stored, byte[] segment) {}

  private final SimFiles files;
  private final String prefix;
  private final Map<Long, List<Entry>> journal = new TreeMap<>();

  /**
   * @param prefix one of {@link FoundReplica#DISKS}
   */
  DurableDisk(SimFiles files, String prefix) {
    this.files = files;
    this.prefix = prefix;
    for (String file : files.list()) {
      if (file.endsWith(FileNames.SEGMENT) && isHere(file)) {
        read(file, files.durable(file));
      }
    }
  }

  private boolean isHere(String file) {
    return file.startsWith(prefix) && file.indexOf('/', prefix.length()) < 0;
  }

  private void read(String name, byte[] segment) {
    if (segment == null) {
      return;
    }
    JournalEntry.Source source =
        (at, count) ->
            Arrays.copyOfRange(segment, (int) at, Math.min(segment.length, (int) at + count));
    try {
      JournalEntry entry = JournalEntry.read(name, source, 0);
      for (; entry != null; entry = JournalEntry.read(name, source, entry.end())) {
        if (entry.kind() == Kind.RELEASED) {
          journal.remove(entry.handle());
        } else {
          journal
              .computeIfAbsent(entry.handle(), none -> new ArrayList<>())
              .add(new Entry(entry, segment));
        }
      }
    } catch (IOException damaged) {
      // The entries before a hole or damage are replayed.
    }
  }

  NavigableSet<Long> handles() {
    List<String> names =
        files.list().stream()
            .filter(this::isHere)
            .map(it -> it.substring(prefix.length()))
            .toList();
    NavigableSet<Long> handles = FileNames.numbers(names, FileNames.LOG);
    journal.keySet().stream().filter(handle -> files(handle).log != null).forEach(handles::add);
    return handles;
  }

  boolean isInJournal(long handle) {
    return journal.containsKey(handle);
  }

  Files files(long handle) {
    return files(handle, false);
  }

  /**
   * @param replayed whether the journal also fills the holes in them, as at the next start
   */
  Files files(long handle, boolean replayed) {
    byte[] data = files.durable(prefix + FileNames.data(handle));
    for (Entry entry : journal.getOrDefault(handle, List.of())) {
      JournalEntry stored = entry.stored;
      int from = (int) stored.position();
      byte[] bytes = Arrays.copyOfRange(entry.segment, from, from + stored.dataBytes());
      data = extended(data, (int) stored.dataAt(), bytes, replayed);
    }
    return new Files(data, log(handle, replayed));
  }

  /** Null where there would be no such file. */
  byte[] log(long handle, boolean replayed) {
    byte[] log = files.durable(prefix + FileNames.log(handle));
    for (Entry entry : journal.getOrDefault(handle, List.of())) {
      log = extended(log, entry.stored.logAt(), entry.stored.log(), replayed);
    }
    return log;
  }

  /** Whether the data of {@link #files(long)} have these bytes there; it copies none of them. */
  boolean hasData(long handle, int offset, byte[] wanted) {
    ByteBuffer synced = files.durableView(prefix + FileNames.data(handle));
    int length = synced == null ? 0 : synced.limit();
    boolean same = synced == null || agree(synced, 0, wanted, offset);
    for (Entry entry : journal.getOrDefault(handle, List.of())) {
      int at = (int) entry.stored.dataAt();
      int end = at + entry.stored.dataBytes();
      if (at <= length && length < end) {
        int from = (int) entry.stored.position() + length - at;
        same &=
            agree(ByteBuffer.wrap(entry.segment).slice(from, end - length), length, wanted, offset);
        length = end;
      }
    }
    return same && offset + wanted.length <= length;
  }

  /** Whether two parts of a file are the same where they overlap. */
  private static boolean agree(ByteBuffer one, int oneAt, byte[] other, int otherAt) {
    int begin = Math.max(oneAt, otherAt);
    int count = Math.min(oneAt + one.limit(), otherAt + other.length) - begin;
    return count <= 0
        || one.slice(begin - oneAt, count).equals(ByteBuffer.wrap(other, begin - otherAt, count));
  }

  private static byte[] extended(byte[] file, int at, byte[] bytes, boolean replayed) {
    int length = file == null ? 0 : file.length;
    if (replayed
        && length > at
        && !Arrays.equals(file, at, Math.min(length, at + bytes.length), bytes, 0, bytes.length)) {
      length = at;
    }
    if (length < at || length >= at + bytes.length) {
      return file;
    }
    byte[] longer = Arrays.copyOf(file == null ? new byte[0] : file, at + bytes.length);
    System.arraycopy(bytes, length - at, longer, length, longer.length - length);
    return longer;
  }
}
