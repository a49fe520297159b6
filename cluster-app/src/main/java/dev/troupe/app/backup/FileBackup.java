package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Parallel;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.FileService.Found;
import dev.troupe.app.backup.Pieces.Piece;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The backup of one file system, for one run of saving, checking or restoring it. */
final class FileBackup {
  private static final Parallel PARALLEL = new Parallel(8);

  private final FileList list;
  private final Pieces pieces;
  private final Screen screen;
  private final AtomicLong files = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong copied = new AtomicLong();

  FileBackup(Path folder, Screen screen) {
    this.list = new FileList(folder.resolve("files.json.gz"));
    this.pieces = new Pieces(folder.resolve("pieces"));
    this.screen = screen;
  }

  boolean exists() {
    return Files.exists(list.file());
  }

  /** The former backup stays whole until the new list is on disk. */
  BackupFolder.Report save(FileService service, String snapshot) throws IOException {
    Files.createDirectories(pieces.folder());
    LongStream.Builder used = LongStream.builder();
    Instant taken = Instant.now();
    service.takeSnapshot(snapshot);
    list.write(
        taken,
        entries -> {
          List<Supplier<Found>> batch = new ArrayList<>();
          service.walk(
              file -> {
                batch.add(file);
                if (batch.size() == FileList.BATCH) {
                  entries.take(save(batch, used));
                  batch.clear();
                }
              });
          entries.take(save(batch, used));
          pieces.sync();
        });
    pieces.keepOnly(used.build());
    return report(taken);
  }

  private List<Entry> save(List<Supplier<Found>> batch, LongStream.Builder used)
      throws IOException {
    List<Found> all = PARALLEL.map(batch, file -> 0L, Supplier::get);
    Map<String, Piece> missing = new LinkedHashMap<>();
    for (Found found : all) {
      count(found.entry());
      for (Piece piece : found.pieces()) {
        used.add(Pieces.shortName(piece.name()));
        if (!pieces.has(piece)) {
          missing.put(piece.name(), piece);
        }
      }
    }
    PARALLEL.map(List.copyOf(missing.values()), piece -> 0L, piece -> copied(pieces.add(piece)));
    return all.stream().map(Found::entry).toList();
  }

  /** Reads all of the backup. */
  BackupFolder.Report check() {
    try {
      return report(list.read(batch -> PARALLEL.map(batch, entry -> 0L, this::check)));
    } catch (IOException e) {
      throw damaged(list.file().toString(), e);
    }
  }

  private Entry check(Entry entry) throws IOException {
    for (String name : entry.pieces()) {
      try (InputStream in = pieces.open(name)) {
        in.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw damaged(pieces.file(name) + ", a piece of " + entry.path(), e);
      }
    }
    count(entry);
    return entry;
  }

  private static CommandFailure damaged(String what, IOException e) {
    String reason = e instanceof NoSuchFileException ? "it is missing" : e.getMessage();
    return new CommandFailure(ExitCode.FAILED, what + ": " + reason + "; nothing was written", e);
  }

  /** Refuses a file system that has one of the names at the top of the backup. */
  void requireFree(FileService service, String name) throws IOException {
    list.read(
        batch -> {
          for (Entry entry : batch) {
            if (entry.isAtTop() && service.exists(entry.path())) {
              throw new CommandFailure(
                  ExitCode.FAILED,
                  "%s has %s already; nothing was written. Move it away, or add --resume to keep the files that are there"
                      .formatted(name, entry.path()));
            }
          }
        });
  }

  /**
   * @param resume whether files that are there stay
   */
  BackupFolder.Report restore(FileService service, boolean resume) throws IOException {
    Deque<Entry> folders = new ArrayDeque<>();
    Parallel.Task<Entry, Entry> restore = entry -> restore(service, entry, resume);
    Instant taken =
        list.read(
            batch -> {
              for (Entry folder : only(batch, Kind.FOLDER)) {
                folders.push(restore.run(folder));
              }
              PARALLEL.map(only(batch, Kind.FILE, Kind.RECORDS, Kind.LINK), Entry::length, restore);
              PARALLEL.map(only(batch, Kind.HARD_LINK), Entry::length, restore);
            });
    // Last, and the inner ones first: a folder's permission may forbid to fill it.
    folders.forEach(folder -> service.setAttributes(folder.path(), folder));
    return report(taken);
  }

  private static List<Entry> only(List<Entry> batch, Kind... kinds) {
    return batch.stream().filter(entry -> List.of(kinds).contains(entry.kind())).toList();
  }

  private Entry restore(FileService service, Entry entry, boolean resume) throws IOException {
    if (!entry.path().equals("/") && !(resume && service.exists(entry.path()))) {
      service.create(entry, pieces);
      copied(entry.length());
    }
    count(entry);
    return entry;
  }

  private void count(Entry entry) {
    files.addAndGet(entry.kind() == Kind.FOLDER ? 0 : 1);
    bytes.addAndGet(entry.length());
    copied(0);
  }

  private long copied(long more) {
    String text =
        String.format(
            Locale.ROOT,
            "%,d files, %,d MB copied",
            files.get(),
            copied.addAndGet(more) / 1_000_000);
    screen.progress(text, text);
    return more;
  }

  private BackupFolder.Report report(Instant taken) {
    screen.clear();
    return new BackupFolder.Report(taken, files.get(), bytes.get(), copied.get());
  }
}
