package dev.troupe.journal.rocks;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalFullException;
import dev.troupe.journal.JournalUnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Says in our own types what RocksDB reports. */
public final class TablesFailure {
  private static final Pattern PLACE = Pattern.compile("in (\\S+\\.sst) offset (\\d+)");
  private static final Pattern TABLE = Pattern.compile("\\d+\\.sst");
  private static final Pattern FILE =
      Pattern.compile("(/\\S*/(?:\\d+\\.sst|MANIFEST-\\d+|CURRENT|IDENTITY))");

  private TablesFailure() {}

  /** What the caller should throw. */
  public static JournalException of(Path folder, RocksDBException failure) {
    String message = String.valueOf(failure.getMessage());
    Status status = failure.getStatus();
    if (isNoSpace(status, message)) {
      return new JournalFullException("no room for the tables in " + folder, failure);
    }
    if (isDamage(status, message)) {
      return damage(folder, message, failure);
    }
    return new JournalUnavailableException("the tables in " + folder + ": " + message, failure);
  }

  /** Nothing was written, so all but a disk that fails to read a file is damage. */
  static JournalException ofReadOnlyOpening(Path folder, Path manifest, RocksDBException failure) {
    String message = String.valueOf(failure.getMessage());
    Matcher table = TABLE.matcher(message);
    Path file = table.find() ? folder.resolve(table.group()) : manifest;
    if (!Files.exists(file)) {
      return new DamagedJournalException(
          file, -1, "the file is missing, or " + manifest.getFileName() + " is damaged", failure);
    }
    if (failure.getStatus() != null && failure.getStatus().getCode() == Status.Code.IOError) {
      return of(folder, failure);
    }
    Matcher place = PLACE.matcher(message);
    return new DamagedJournalException(
        file, place.find() ? Long.parseLong(place.group(2)) : -1, message, failure);
  }

  static void checkSize(Path folder, LiveFileMetaData table) {
    Path file = folder.resolve(Path.of(table.fileName()).getFileName());
    if (file.toFile().length() != table.size()) {
      throw new DamagedJournalException(
          file,
          -1,
          Files.exists(file)
              ? "the file should have " + table.size() + " bytes"
              : "the file is missing");
    }
  }

  private static boolean isNoSpace(Status status, String message) {
    return (status != null && status.getSubCode() == Status.SubCode.NoSpace)
        || message.contains("No space left");
  }

  private static boolean isDamage(Status status, String message) {
    return (status != null && status.getCode() == Status.Code.Corruption)
        || message.contains("Corruption")
        || message.contains("No such file")
        || message.contains("does not exist");
  }

  private static DamagedJournalException damage(
      Path folder, String message, RocksDBException failure) {
    Matcher place = PLACE.matcher(message);
    if (place.find()) {
      return new DamagedJournalException(
          Path.of(place.group(1)), Long.parseLong(place.group(2)), message, failure);
    }
    Matcher file = FILE.matcher(message);
    return new DamagedJournalException(
        file.find() ? Path.of(file.group(1)) : folder, -1, message, failure);
  }
}
