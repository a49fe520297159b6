package dev.troupe.gfs.master;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.master.metadata.NamespaceEditor;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ListRules;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectNames;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the master's time for a page of a listing among a thousand keys and among a million. Run
 * its {@code main} on this module's test class path.
 */
public final class ListingFigures {
  private ListingFigures() {}

  /** A namespace in which each key of {@code /b} is its own ETag. */
  public static ObjectNames bucket(Stream<String> keys) {
    NamespaceEditor edit = new NamespaceEditor(NamespaceEditor.first());
    edit.makeFolder(NamespacePath.of("/b"), 1);
    keys.forEach(
        key -> {
          NamespacePath path = NamespacePath.of(new ObjectKey("/b", key).path());
          long id = key.endsWith("/") ? -edit.makeFolder(path, 1) : edit.names().files().size() + 1;
          if (id > 0) {
            edit.add(FileRow.created(id, FileKind.PLAIN, 1 << 20, 3, 1));
            edit.publish(id, path, 1);
          }
          edit.setMetadata(id, new ObjectMetadata(key, Map.of(), Map.of()).pack());
        });
    return new NamespaceObjects(edit.names());
  }

  private static String key(int number) {
    return "logs/part-" + (10_000_000 + number);
  }

  public static void main(String[] args) {
    Random random = new Random(1);
    for (int keys : List.of(1_000, 1_000_000, 1_000)) {
      ObjectNames names = bucket(IntStream.rangeClosed(1, keys).mapToObj(ListingFigures::key));
      long[] nanos = new long[2_000];
      for (int i = 0; i < nanos.length; i++) {
        ListQuery query =
            new ListQuery("/b", "", "", key(random.nextInt(keys - 999)), 1_000, false);
        long began = System.nanoTime();
        ListRules.list(names, 1, query);
        nanos[i] = System.nanoTime() - began;
      }
      Arrays.sort(nanos);
      System.out.printf(
          Locale.ROOT,
          "1,000 of %,d keys: %.2f ms (median)%n",
          keys,
          nanos[nanos.length / 2] / 1e6);
    }
  }
}
