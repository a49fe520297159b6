package dev.troupe.gfs.master.packs;

import dev.troupe.gfs.common.PackContent;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.PackEntry;
import dev.troupe.gfs.master.metadata.PackTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the packs whose files move into one new pack. A compaction frees more bytes than it
 * copies, or makes one chunk of many, so none follows from another for ever.
 */
public final class CompactionRules {

  /** So many small packs are worth merging. Each has less than this part of a pack's size. */
  static final int MERGED = 8;

  /** Bounds the memory of one compaction. The files beyond stay for the next. */
  static final int MAX_FILES = 20_000;

  private CompactionRules() {}

  /**
   * Returns closed packs of one replication whose files fit into a pack; none if it is not worth
   * it.
   */
  public static List<PackEntry> choose(Namespace names, List<PackEntry> packs, int size) {
    List<PackEntry> closed =
        packs.stream().filter(pack -> !pack.open() && pack.liveBytes() > 0).toList();
    List<PackEntry> sparse =
        together(names, closed.stream().filter(CompactionRules::isSparse).toList(), size);
    if (!sparse.isEmpty()) {
      return sparse;
    }
    List<PackEntry> small = closed.stream().filter(pack -> pack.length() < size / MERGED).toList();
    List<PackEntry> merged = small.size() < MERGED ? List.of() : together(names, small, size);
    return merged.size() < MERGED ? List.of() : merged;
  }

  private static boolean isSparse(PackEntry pack) {
    return 2L * pack.liveBytes() < pack.length();
  }

  /** The first is always among them, since it may be from a time when packs were larger. */
  private static List<PackEntry> together(Namespace names, List<PackEntry> packs, int size) {
    List<PackEntry> chosen = new ArrayList<>();
    long bytes = 0;
    for (PackEntry pack : packs) {
      if (chosen.isEmpty()
          || (bytes + pack.liveBytes() <= size
              && replication(names, pack) == replication(names, chosen.get(0)))) {
        chosen.add(pack);
        bytes += pack.liveBytes();
      }
    }
    return chosen;
  }

  public static int replication(Namespace names, PackEntry pack) {
    return names.file(pack.id()).replication();
  }

  /** The first files of these packs, as many as one compaction takes. */
  public static List<PackContent> contents(Namespace names, List<PackEntry> packs, int size) {
    List<PackContent> contents = new ArrayList<>();
    int left = MAX_FILES;
    long bytes = 0;
    for (PackEntry pack : packs) {
      List<PackContent.File> files = new ArrayList<>();
      PackRange last = null;
      for (FileEntry file : PackTable.files(names, pack.id())) {
        PackRange range = file.row().range();
        bytes += range.equals(last) ? 0 : range.length();
        if (bytes > size || left == 0) {
          break;
        }
        files.add(new PackContent.File(file.id(), range));
        left--;
        last = range;
      }
      if (!files.isEmpty()) {
        contents.add(new PackContent(pack.id(), files));
      }
    }
    return contents;
  }
}
