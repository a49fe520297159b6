package dev.troupe.journal.rocks;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.disk.TornTails;
import dev.troupe.journal.rocks.RocksLog.Tail;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Takes the writes that a power failure tore out of a RocksDB's folder. RocksDB itself knows only
 * files that end too early. At a hole it refuses to open, or drops all that follows, synced or not.
 */
public final class RocksRecovery {
  private static final Pattern LOG = Pattern.compile("\\d{6,18}\\.log");

  /** Reads a folder, and throws unless it has all that was acknowledged. */
  public interface Check<T> {
    T run() throws IOException;
  }

  private RocksRecovery() {}

  /**
   * Runs a check. If it fails and the MANIFEST has a hole, it runs again without the records from
   * there on. If those were synced, data are missing then, and the records are put back.
   */
  public static <T> T checkWithoutTornManifest(Path folder, Check<T> check) throws IOException {
    try {
      return check.run();
    } catch (IOException | DamagedJournalException refusal) {
      try {
        Optional<Path> file = manifest(folder);
        RocksLog manifest = file.isPresent() ? new RocksLog(file.get()) : null;
        if (manifest != null && manifest.tail == Tail.HOLE) {
          return checkWithoutTail(manifest, check);
        }
      } catch (IOException | DamagedJournalException too) {
        refusal.addSuppressed(too);
      }
      throw refusal;
    }
  }

  private static <T> T checkWithoutTail(RocksLog manifest, Check<T> check) throws IOException {
    Path copy = TornTails.copy(manifest.file, manifest.end, Long.MAX_VALUE);
    TornTails.cut(manifest.file, manifest.end);
    T result;
    try {
      result = check.run();
    } catch (IOException | RuntimeException needed) {
      Files.write(
          manifest.file,
          Files.readAllBytes(copy),
          StandardOpenOption.APPEND,
          StandardOpenOption.SYNC);
      Files.delete(copy);
      throw needed;
    }
    TornTails.keep(copy, manifest.file, manifest.end);
    return result;
  }

  /** Copies the bad records of the logs, for a store that lets RocksDB drop them. */
  public static void setAsideBadRecords(Path folder) throws IOException {
    for (Path file : logs(folder)) {
      RocksLog log = new RocksLog(file);
      if (log.tail == Tail.HOLE || log.tail == Tail.BAD) {
        TornTails.setAside(file, log.end, Long.MAX_VALUE);
      }
    }
  }

  /**
   * Cuts the logs and the MANIFEST at their first bad record, if it lies beyond the {@link
   * SyncedLengths}. A folder without those is left to RocksDB.
   *
   * @param check fails if a table is missing that the MANIFEST names
   * @throws IOException if a synced record is bad; the folder is unchanged then
   */
  static void dropUnsynced(Path folder, Check<?> check) throws IOException {
    Map<Path, Long> synced = SyncedLengths.read(folder);
    Optional<Path> current = manifest(folder);
    if (synced.isEmpty() || current.isEmpty()) {
      return;
    }
    long newest = synced.keySet().stream().mapToLong(RocksRecovery::logNumber).max().orElse(0);
    List<RocksLog> logs = new ArrayList<>();
    for (Path file : logs(folder)) {
      // Any other was in tables and deleted, and the crash has brought it back.
      if (synced.containsKey(file) || logNumber(file) > newest) {
        logs.add(readSynced(file, synced));
      }
    }
    RocksLog manifest = readSynced(current.get(), synced);
    if (manifest.tail == Tail.HOLE) {
      checkNoFlushIsLost(manifest, synced);
      checkWithoutTail(manifest, check);
    }
    cutAtFirstBadRecord(logs);
  }

  private static RocksLog readSynced(Path file, Map<Path, Long> synced) throws IOException {
    RocksLog log = new RocksLog(file);
    if (log.end < synced.getOrDefault(file, 0L)) {
      throw damaged(log);
    }
    return log;
  }

  /** RocksDB deletes a log only after it has synced the record of its flush. */
  private static void checkNoFlushIsLost(RocksLog manifest, Map<Path, Long> synced)
      throws IOException {
    for (Map.Entry<Path, Long> file : synced.entrySet()) {
      boolean needed = file.getValue() > 0 && logNumber(file.getKey()) >= manifest.firstNeededLog;
      if (needed && !Files.exists(file.getKey())) {
        throw damaged(manifest);
      }
    }
  }

  private static IOException damaged(RocksLog log) {
    return new IOException(
        log.file.getFileName()
            + " is damaged: the synced record at byte "
            + log.end
            + " is cut off or fails its checksum. Nothing in the folder was changed");
  }

  /** Later logs are emptied first, so that no write outlives an earlier one. */
  private static void cutAtFirstBadRecord(List<RocksLog> logs) throws IOException {
    int first = (int) logs.stream().takeWhile(log -> log.tail == Tail.NONE).count();
    if (first == logs.size() - 1 && logs.get(first).tail == Tail.CUT) {
      return; // RocksDB drops that itself, and another process may have the folder and be writing.
    }
    for (int i = logs.size() - 1; i >= first; i--) {
      RocksLog log = logs.get(i);
      long end = i == first ? log.end : 0;
      TornTails.setAside(log.file, end, Long.MAX_VALUE);
      TornTails.cut(log.file, end);
    }
  }

  /** The oldest comes first. */
  static List<Path> logs(Path folder) throws IOException {
    return Disk.real().list(folder).stream()
        .filter(file -> logNumber(file) >= 0)
        .sorted(Comparator.comparingLong(RocksRecovery::logNumber))
        .toList();
  }

  /** Negative for other files. */
  private static long logNumber(Path file) {
    String name = file.getFileName().toString();
    return LOG.matcher(name).matches() ? Long.parseLong(name, 0, name.indexOf('.'), 10) : -1;
  }

  /** The one that the file CURRENT names. */
  static Optional<Path> manifest(Path folder) throws IOException {
    Path current = folder.resolve("CURRENT");
    if (!Files.isRegularFile(current) || Files.size(current) > 100) {
      return Optional.empty();
    }
    return Optional.of(Files.readString(current, StandardCharsets.ISO_8859_1).strip())
        .filter(name -> name.matches("MANIFEST-\\d+"))
        .map(folder::resolve)
        .filter(Files::isRegularFile);
  }
}
