package dev.troupe.app.backup;

import dev.troupe.app.Parallel;
import dev.troupe.app.Screen;
import dev.troupe.app.backup.Entry.Kind;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes files back: the live ones first, and then the snapshots, which share their chunks. */
final class FileRestore {
  private static final Parallel PARALLEL = new Parallel(8);

  /** For calls that move no bytes. */
  private static final Parallel NAMES = new Parallel(24);

  /** So many small files are written together. */
  private static final int TOGETHER = 64;

  private final SelectedFiles files;
  private final Pieces pieces;
  private final FileService service;
  private final boolean resume;
  private final FileCount count;
  private final List<Entry> folders = new ArrayList<>();

  /** With {@code resume}, files that are there stay. */
  FileRestore(
      SelectedFiles files, Pieces pieces, FileService service, boolean resume, Screen screen) {
    this.files = files;
    this.pieces = pieces;
    this.service = service;
    this.resume = resume;
    this.count = new FileCount(screen);
  }

  Report run() throws IOException {
    for (Entry parent : files.parents()) {
      if (!service.exists(parent.path())) {
        service.create(parent, pieces);
        folders.add(parent);
      }
    }
    if (!files.selection().isAll()) {
      service.makeFoldersAbove(files.selection().to());
    }
    SharedFiles shared = new SharedFiles(files);
    Instant taken = restoreEach(it -> !shared.shares(it) && !shared.isInSnapshot(it));
    forGroups(
        shared, it -> !shared.isInSnapshot(it) && it.kind() != Kind.RECORDS, this::restoreOriginal);
    forGroups(shared, it -> it.kind() == Kind.RECORDS, this::restoreRecords);
    restoreEach(it -> !shared.shares(it) && shared.isInSnapshot(it));
    forGroups(
        shared, it -> shared.isInSnapshot(it) && it.kind() != Kind.RECORDS, this::restoreOriginal);
    forGroups(shared, it -> it.kind() != Kind.RECORDS, this::restoreCopies);
    // Last, and the inner ones first: filling a folder changes its time.
    for (List<Entry> level : byDepth(folders).descendingMap().values()) {
      for (List<Entry> batch : cut(level, FileList.BATCH)) {
        NAMES.map(batch, folder -> 0L, this::finish);
      }
    }
    return count.report(taken, 0);
  }

  private Instant restoreEach(Predicate<Entry> wanted) throws IOException {
    return files.read(
        all -> {
          List<Entry> batch = all.stream().filter(wanted).toList();
          for (List<Entry> level : byDepth(only(batch, Kind.FOLDER)).values()) {
            level.stream().filter(it -> it.path().equals("/")).forEach(service::beginRoot);
            folders.addAll(NAMES.map(level, folder -> 0L, this::restore));
          }
          PARALLEL.map(
              cut(batch.stream().filter(service::isSmall).toList(), TOGETHER),
              some -> some.stream().mapToLong(Entry::length).sum(),
              this::restoreSmall);
          PARALLEL.map(
              batch.stream()
                  .filter(it -> it.kind() != Kind.FOLDER && it.kind() != Kind.HARD_LINK)
                  .filter(it -> !service.isSmall(it))
                  .toList(),
              Entry::length,
              this::restore);
          PARALLEL.map(only(batch, Kind.HARD_LINK), Entry::length, this::restore);
        });
  }

  private static NavigableMap<Long, List<Entry>> byDepth(List<Entry> folders) {
    return folders.stream()
        .collect(Collectors.groupingBy(FileRestore::depth, TreeMap::new, Collectors.toList()));
  }

  private static long depth(Entry folder) {
    return folder.path().equals("/") ? 0 : folder.path().chars().filter(c -> c == '/').count();
  }

  private static List<List<Entry>> cut(List<Entry> all, int size) {
    return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
        .mapToObj(from -> all.subList(from, Math.min(all.size(), from + size)))
        .toList();
  }

  private Entry finish(Entry folder) {
    service.finishFolder(folder);
    return folder;
  }

  private List<Entry> restoreSmall(List<Entry> small) throws IOException {
    List<Entry> missing = small.stream().filter(this::isMissing).toList();
    service.createSmall(missing, pieces);
    count.copied(missing.stream().mapToLong(Entry::length).sum());
    small.forEach(count::add);
    return small;
  }

  private static List<Entry> only(List<Entry> batch, Kind kind) {
    return batch.stream().filter(entry -> entry.kind() == kind).toList();
  }

  private static void forGroups(
      SharedFiles shared, Predicate<Entry> original, FileList.Batches work) throws IOException {
    shared.read(
        groups ->
            PARALLEL.map(
                groups.stream().filter(group -> original.test(group.get(0))).toList(),
                group -> group.get(0).length(),
                group -> {
                  work.take(group);
                  return group;
                }));
  }

  private boolean isMissing(Entry entry) {
    return !entry.path().equals("/") && !(resume && service.exists(entry.path()));
  }

  private Entry restore(Entry entry) throws IOException {
    if (isMissing(entry)) {
      service.create(entry, pieces);
      count.copied(entry.length());
    }
    count.add(entry);
    return entry;
  }

  private void restoreOriginal(List<Entry> group) throws IOException {
    restore(group.get(0));
  }

  /** A file of records cannot be shortened, so its snapshots branch off while it is written. */
  private void restoreRecords(List<Entry> group) throws IOException {
    List<Entry> missing = group.stream().filter(this::isMissing).toList();
    if (!missing.isEmpty()) {
      count.copied(service.createTogether(missing, pieces));
    }
    group.forEach(count::add);
  }

  /** In the order of their pieces, no earlier copy has more in common with one than the last. */
  private void restoreCopies(List<Entry> group) throws IOException {
    Entry original = group.get(0);
    Entry last = original;
    for (Entry copy :
        group.stream()
            .skip(1)
            .sorted(Comparator.comparing(it -> String.join("", it.pieces())))
            .toList()) {
      if (isMissing(copy)) {
        List<Entry> bases =
            copy.piecesInCommon(last) > copy.piecesInCommon(original)
                ? List.of(last, original)
                : List.of(original, last);
        count.copied(service.createFrom(bases, copy, pieces));
      }
      count.add(copy);
      last = copy;
    }
  }
}
