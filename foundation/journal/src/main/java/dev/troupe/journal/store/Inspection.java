package dev.troupe.journal.store;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalSettings;
import dev.troupe.journal.disk.Reserve;
import dev.troupe.journal.rocks.RocksRecovery;
import dev.troupe.journal.rocks.Tables;
import dev.troupe.journal.wal.Recovery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Judges a data folder and leaves one that it refuses as it is. RocksDB, once it opens tables for
 * writing, deletes every file that its manifest does not name; so a folder has to pass here first.
 */
final class Inspection {
  private static final String ADVICE =
      "Nothing in the folder was changed. Put the file back, or restore the whole folder from a copy";

  private final JournalSettings settings;
  private final Disk disk;

  Inspection(JournalSettings settings, Disk disk) {
    this.settings = settings;
    this.disk = disk;
  }

  /** Whether nothing was ever stored here; a crash during the first start leaves that, too. */
  boolean isEmpty() throws IOException {
    return !has(settings.writeAheadFolder(), ".wal")
        && !has(settings.tablesFolder(), ".sst")
        && !Files.exists(settings.dir().resolve(Reserve.NAME))
        && disk.list(settings.snapshotsFolder()).isEmpty();
  }

  /** Throws {@link DamagedJournalException} unless the folder can be opened with all its data. */
  void run() throws IOException {
    try {
      checkNames();
      RocksRecovery.checkWithoutTornManifest(
          settings.tablesFolder(),
          () -> {
            checkContent();
            return null;
          });
    } catch (DamagedJournalException damage) {
      throw damage.withAdvice(ADVICE);
    }
  }

  private void checkNames() throws IOException {
    Path tables = settings.tablesFolder();
    if (disk.list(tables).isEmpty()) {
      throw new DamagedJournalException(tables, -1, "the tables are gone");
    }
    Path current = tables.resolve("CURRENT");
    if (!Files.isRegularFile(current)) {
      throw new DamagedJournalException(
          current,
          -1,
          "the file is missing; it has one line, the name of the newest MANIFEST file");
    }
    String line =
        Files.size(current) > 100 ? "" : Files.readString(current, StandardCharsets.ISO_8859_1);
    if (!line.matches("MANIFEST-\\d+\n")) {
      throw new DamagedJournalException(
          current, 0, "the file should have one line, the name of the newest MANIFEST file");
    }
    if (!Files.isRegularFile(manifest())) {
      throw new DamagedJournalException(manifest(), -1, "the file is missing");
    }
    if (!has(settings.writeAheadFolder(), ".wal")) {
      throw new DamagedJournalException(
          settings.writeAheadFolder(), -1, "there is no write-ahead file");
    }
  }

  private Path manifest() throws IOException {
    Path tables = settings.tablesFolder();
    return tables.resolve(Files.readString(tables.resolve("CURRENT")).strip());
  }

  private void checkContent() throws IOException {
    Tables tables = Tables.openReadOnly(settings.tablesFolder(), manifest());
    try {
      tables.checkFiles();
      if (tables.format() > Tables.NEWEST_FORMAT) {
        throw new JournalException(
            settings.dir() + " has format " + tables.format() + ", which needs a newer Troupe");
      }
      Recovery.check(disk, settings.writeAheadFolder(), tables.rehearsal());
    } finally {
      tables.close();
    }
  }

  private boolean has(Path folder, String suffix) throws IOException {
    return disk.list(folder).stream().anyMatch(file -> file.toString().endsWith(suffix));
  }
}
