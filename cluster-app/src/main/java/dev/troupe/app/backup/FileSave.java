package dev.troupe.app.backup;

import dev.troupe.app.Parallel;
import dev.troupe.app.Screen;
import dev.troupe.app.TextTable;
import dev.troupe.app.backup.Entry.Kind;
import dev.troupe.app.backup.FileService.Found;
import dev.troupe.app.backup.Pieces.Piece;
import dev.troupe.app.disk.Disk;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.gfs.GfsException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Copies one file system. A file that cannot be read is named and left out. */
final class FileSave {
  private static final Parallel PARALLEL = new Parallel(8);

  /** Small pieces share their round trips and their syncs. */
  private static final Parallel COPYING = new Parallel(24);

  /** A larger piece is read in parts, so about this much of it is in memory. */
  private static final long READ_BYTES = 2 << 20;

  /** If all reads fail for so long, the service is down, and each further file would wait too. */
  private static final Duration FAILING_LIMIT = Duration.ofMinutes(5);

  private record Name(String path, Supplier<Optional<Found>> description) {}

  private final FileList list;
  private final Pieces pieces;
  private final Screen screen;
  private final FileCount count;
  private final Set<String> lacking = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Long> failingSince = new AtomicReference<>();

  FileSave(FileList list, Pieces pieces, Screen screen) {
    this.list = list;
    this.pieces = pieces;
    this.screen = screen;
    this.count = new FileCount(screen);
  }

  Report from(FileService service, String snapshot) throws IOException {
    Disk.createFolders(pieces.folder());
    Disk.createFolders(list.file().getParent());
    Instant taken = Instant.now();
    service.takeSnapshot(snapshot);
    list.write(
        taken,
        entries -> {
          List<Name> batch = new ArrayList<>();
          service.walk(
              (path, description) -> {
                batch.add(new Name(path, description));
                if (batch.size() == FileList.BATCH) {
                  entries.take(save(batch));
                  batch.clear();
                }
              });
          entries.take(save(batch));
          pieces.sync();
        });
    for (String path : service.moved()) {
      if (!lacking.contains(path)) {
        leaveOut(path, "it was moved here during the backup; repeat the backup");
      }
    }
    list.writeLacking(lacking);
    return count.report(taken, lacking.size());
  }

  private List<Entry> save(List<Name> batch) throws IOException {
    List<Found> all =
        PARALLEL.map(batch, name -> 0L, this::describe).stream().flatMap(Optional::stream).toList();
    Map<String, String> unread = copyPieces(all);
    List<Entry> entries = new ArrayList<>();
    for (Found found : all) {
      Entry entry = found.entry();
      Optional<String> why =
          entry.kind() == Kind.HARD_LINK && lacking.contains(entry.target())
              ? Optional.of("it is a link to " + entry.target())
              : entry.pieces().stream().filter(unread::containsKey).findFirst().map(unread::get);
      why.ifPresentOrElse(it -> leaveOut(entry.path(), it), () -> entries.add(entry));
    }
    entries.forEach(count::add);
    return entries;
  }

  private Optional<Found> describe(Name name) {
    try {
      Optional<Found> found = name.description().get();
      failingSince.set(null);
      return found;
    } catch (GfsException | FrangipaniException e) {
      leaveOut(name.path(), tolerated(e));
      return Optional.empty();
    }
  }

  /** Returns why pieces could not be read, by their names. */
  private Map<String, String> copyPieces(List<Found> files) throws IOException {
    Map<String, Piece> missing = new LinkedHashMap<>();
    for (Found found : files) {
      for (Piece piece : found.pieces()) {
        if (!pieces.has(piece)) {
          missing.put(piece.name(), piece);
        }
      }
    }
    Map<String, String> unread = new ConcurrentHashMap<>();
    COPYING.map(
        List.copyOf(missing.values()),
        piece -> Math.min(piece.length(), READ_BYTES),
        piece -> {
          try {
            count.copied(pieces.add(piece));
            failingSince.set(null);
          } catch (GfsException | FrangipaniException e) {
            unread.put(piece.name(), tolerated(e));
          }
          return piece;
        });
    return unread;
  }

  private String tolerated(RuntimeException failure) {
    long now = System.nanoTime();
    if (now - failingSince.updateAndGet(since -> Objects.requireNonNullElse(since, now))
        > FAILING_LIMIT.toNanos()) {
      throw failure;
    }
    return Failures.text(failure);
  }

  private void leaveOut(String path, String why) {
    lacking.add(path);
    screen.line(TextTable.visible("not saved: " + path + " (" + why + ")"));
  }
}
