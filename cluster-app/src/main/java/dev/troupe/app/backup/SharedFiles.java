package dev.troupe.app.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.io.function.IOConsumer;

/**
 * Finds the files that begin with the same piece: an original and its snapshots. GFS does not mark
 * a snapshot, but gives its files higher ids. A folder that holds such a copy at the original's
 * place counts as a snapshot with all that is in it.
 */
final class SharedFiles {
  /** About so many entries are in memory at once. More take more passes over the list. */
  private static final int PER_PASS = 50_000;

  /** In a list without ids, the file that was changed last comes first. */
  private static final Comparator<Entry> ORIGINAL_FIRST =
      Comparator.comparingLong(Entry::fileId)
          .thenComparing(entry -> Instant.parse(entry.modified()), Comparator.reverseOrder())
          .thenComparingInt(entry -> entry.path().length());

  private final SelectedFiles files;

  /** The short name of the first piece of each copy, sorted. */
  private final long[] shared;

  private final Set<String> snapshots = new HashSet<>();

  SharedFiles(SelectedFiles files) throws IOException {
    this.files = files;
    LongStream.Builder firsts = LongStream.builder();
    files.read(
        batch ->
            batch.stream()
                .filter(it -> !it.pieces().isEmpty())
                .forEach(it -> firsts.add(first(it))));
    long[] all = firsts.build().sorted().toArray();
    shared =
        IntStream.range(1, all.length)
            .filter(i -> all[i] == all[i - 1])
            .mapToLong(i -> all[i])
            .toArray();
    read(
        groups ->
            groups.forEach(
                group ->
                    group.stream()
                        .skip(1)
                        .forEach(copy -> noteSnapshot(group.get(0).path(), copy.path()))));
  }

  private static long first(Entry entry) {
    return Pieces.shortName(entry.pieces().get(0));
  }

  private void noteSnapshot(String original, String copy) {
    for (int at = copy.indexOf('/', 1);
        at > 0 && snapshots.size() < PER_PASS;
        at = copy.indexOf('/', at + 1)) {
      if (original.endsWith(copy.substring(at))
          && !original.startsWith(copy.substring(0, at + 1))) {
        // `snapshot /data /old/data` looks like `snapshot / /old`; either serves to order the work.
        snapshots.add(copy.substring(0, at));
        return;
      }
    }
  }

  boolean shares(Entry entry) {
    return !entry.pieces().isEmpty() && Arrays.binarySearch(shared, first(entry)) >= 0;
  }

  boolean isInSnapshot(Entry entry) {
    String path = entry.path();
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      if (snapshots.contains(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }

  /** In each group the original is the first. */
  void read(IOConsumer<List<List<Entry>>> reader) throws IOException {
    int passes = (2 * shared.length + PER_PASS - 1) / PER_PASS;
    for (int pass = 0; pass < passes; pass++) {
      reader.accept(groups(pass, passes));
    }
  }

  private List<List<Entry>> groups(int pass, int passes) throws IOException {
    Map<String, List<Entry>> groups = new LinkedHashMap<>();
    files.read(
        batch -> {
          for (Entry entry : batch) {
            if (shares(entry) && Math.floorMod(first(entry), passes) == pass) {
              groups.computeIfAbsent(entry.pieces().get(0), none -> new ArrayList<>()).add(entry);
            }
          }
        });
    groups.values().forEach(group -> group.sort(ORIGINAL_FIRST));
    return List.copyOf(groups.values());
  }
}
