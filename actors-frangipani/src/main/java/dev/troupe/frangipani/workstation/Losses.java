package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Changes;
import dev.troupe.frangipani.layout.Changes.Change;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.rescue.LostChange;
import dev.troupe.frangipani.rescue.Program;
import dev.troupe.frangipani.rescue.Rescue;
import dev.troupe.frangipani.workstation.ReclaimRules.Verdict;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hands the changes that cannot be kept to the {@link Rescue}, and remembers them until a sync has
 * told of them. A program may close a file and sync it later through another handle, so each file's
 * loss is told by itself.
 */
public final class Losses {
  /** Beyond so many bytes, the lost pages of mappings are saved in several parts. */
  private static final long MAX_PAGE_BYTES = 16 << 20;

  /** A folder's lost changes, made before {@code untilNanos}, and the processes that know. */
  private record FolderLoss(long generation, long untilNanos, Set<Long> told) {}

  final KnownPaths paths;
  final Rescue rescue;

  private final Map<Long, Long> generations = new HashMap<>();
  private final Map<Long, LostChange.Copy> pagesByLock = new HashMap<>();
  private final Map<Long, FolderLoss> folders = new HashMap<>();
  private long pageBytes;
  private boolean any;

  Losses(KnownPaths paths, Rescue rescue) {
    this.paths = paths;
    this.rescue = rescue;
  }

  /** True if anything is lost. */
  boolean onReclaimed(LiveMount lost, Verdict verdict) {
    List<LostChange> changes = new ArrayList<>();
    int kept = 0;
    for (Change change : verdict.due().byLock.values()) {
      if (!matters(lost, change)) {
        continue;
      }
      if (verdict.loses(change.after().block)) {
        changes.add(describe(lost, change));
        generations.put(change.after().number(), change.after().generation);
        if (change.after().isDirectory()) {
          folders.put(
              change.after().number(),
              new FolderLoss(change.after().generation, lost.validUntilNanos(), new HashSet<>()));
        }
      } else {
        kept++;
      }
    }
    any |= !changes.isEmpty();
    rescue.onReclaimed(kept, changes);
    return !changes.isEmpty();
  }

  /** The kernel has sent changed pages of a mapping, which came too late. */
  void onPagesLost(Inode file, long position, ByteBuffer pages) {
    byte[] bytes = new byte[pages.remaining()];
    pages.get(pages.position(), bytes);
    pagesByLock
        .computeIfAbsent(file.block, lock -> copyOf(file, new TreeMap<>(), false))
        .pages()
        .put(position, bytes);
    any = true;
    pageBytes += bytes.length;
    if (pageBytes > MAX_PAGE_BYTES) {
      List.copyOf(pagesByLock.keySet()).forEach(this::savePages);
    }
  }

  /** When the kernel has no further pages of the file. */
  public void savePages(long lock) {
    LostChange.Copy copy = pagesByLock.remove(lock);
    if (copy != null) {
      pageBytes = pagesByLock.isEmpty() ? 0 : pageBytes;
      rescue.onLost(
          List.of(
              new LostChange(paths.pathOf(lock), "the changes in its mapping", Optional.of(copy))));
    }
  }

  /** The workstation ends with whatever this mount has not written. */
  void onStop(LiveMount last) {
    List.copyOf(pagesByLock.keySet()).forEach(this::savePages);
    rescue.onStop(
        last.unwritten.running.then(last.unwritten.pending).byLock.values().stream()
            .filter(change -> matters(last, change))
            .map(change -> describe(last, change))
            .toList());
  }

  private static boolean matters(LiveMount mount, Change change) {
    if (change.after() != null && change.after().isFree()) {
      return change.before() instanceof Inode old && old.links > 0;
    }
    return change.changesFile() || (change.after() != null && hasNewBlocks(mount, change.after()));
  }

  private static boolean hasNewBlocks(LiveMount mount, Inode file) {
    return mount.cache.under(file.block, true).keySet().stream().anyMatch(it -> it != file.block);
  }

  private LostChange describe(LiveMount mount, Change change) {
    Inode file = change.after();
    boolean isNew = change.wasFree() || change.frees();
    boolean hasCopy =
        file.kind == FileKind.FILE
            && file.links > 0
            && (isNew || change.cutAt() != Changes.UNCUT || hasNewBlocks(mount, file));
    String what;
    if (file.links == 0 && !(change.before() instanceof Inode old && old.links > 0)) {
      what = "its new bytes after its deletion";
    } else if (file.isFree() || file.links == 0) {
      what = "its deletion";
    } else if (isNew) {
      what = file.kind == FileKind.SYMLINK ? "the new link to " + file.target : "its creation";
    } else if (hasCopy) {
      what = "its new bytes";
    } else {
      what = file.isDirectory() ? "its new entries or attributes" : "its new name or attributes";
    }
    if (!hasCopy && file.links > 0) {
      what += newAttributes(isNew ? null : change.before(), file);
    }
    return new LostChange(
        paths.pathOf(file.block),
        what,
        hasCopy ? Optional.of(copyOf(mount.cache, file)) : Optional.empty());
  }

  /** Lists the values that no saved copy shows, as {@code chmod} and {@code setfattr} take them. */
  private static String newAttributes(Content before, Inode after) {
    List<String> values = attributes(after);
    if (before instanceof Inode old) {
      values.removeAll(attributes(old));
    }
    return values.isEmpty() ? "" : " (" + String.join(", ", values) + ")";
  }

  private static List<String> attributes(Inode file) {
    List<String> all = new ArrayList<>();
    all.add("mode " + Integer.toOctalString(file.mode));
    all.add(
        "owner " + Integer.toUnsignedString(file.uid) + ":" + Integer.toUnsignedString(file.gid));
    all.add("modified " + file.modified);
    file.xattrs
        .byName()
        .forEach((name, value) -> all.add(name + "=0s" + value.encodeBase64().utf8String()));
    return all;
  }

  private static LostChange.Copy copyOf(Cache cache, Inode file) {
    SortedMap<Long, byte[]> pages = new TreeMap<>();
    cache
        .under(file.block, false)
        .forEach(
            (block, content) -> {
              if (content instanceof Page page) {
                pages.put(Layout.offsetOf(block), page.share());
              }
            });
    long stored = cache.storedLength(file.block);
    boolean isWhole = (long) pages.headMap(stored).size() * Blocks.SIZE >= stored;
    return copyOf(file, pages, isWhole);
  }

  private static LostChange.Copy copyOf(
      Inode file, SortedMap<Long, byte[]> pages, boolean isWhole) {
    return new LostChange.Copy(file.status(), file.xattrs.byName(), pages, isWhole);
  }

  /** True once. */
  boolean tell(OpenFile file) {
    return generations.remove(file.inode, file.generation);
  }

  /**
   * True once for each process that ran when the folder's lost changes were made. Many programs
   * sync one folder, so none may take the notice from another.
   */
  boolean tell(OpenFile folder, Program by) {
    FolderLoss loss = folders.get(folder.inode);
    return loss != null
        && loss.generation() == folder.generation
        && by.startNanos() - loss.untilNanos() <= 0
        && loss.told().add(by.process());
  }

  boolean any() {
    return any;
  }

  void onToldOfAny() {
    any = false;
  }
}
