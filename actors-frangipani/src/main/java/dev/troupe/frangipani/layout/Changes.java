package dev.troupe.frangipani.layout;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The inodes that one write-back changes. Those of one operation form a group, which a {@code
 * Reclaim} keeps wholly or not at all. An inode changes with each block under its lock, so it
 * stands for them. Segments join no groups, since their bits follow from the inodes.
 */
public final class Changes {
  public static final long UNCUT = Long.MAX_VALUE;

  /**
   * The change of one inode.
   *
   * @param before null for a free inode that was not read
   * @param after null if the group only relies on the inode
   * @param cutAt the least size to which the file was truncated
   */
  public record Change(Content before, Inode after, long cutAt) {
    public Change then(Change later) {
      return new Change(
          before, later.after == null ? after : later.after, Math.min(cutAt, later.cutAt));
    }

    public boolean wasFree() {
      return before == null || (before instanceof Inode inode && inode.isFree());
    }

    /** The file was made and deleted again. */
    public boolean isVoid() {
      return wasFree() && after != null && after.isFree();
    }

    /** Whether a file has ended, though another one may have its inode. */
    public boolean frees() {
      return after != null
          && before instanceof Inode old
          && !old.isFree()
          && (after.isFree() || after.generation != old.generation);
    }

    /** False for a change of advisory locks alone. */
    public boolean changesFile() {
      return after != null
          && !isVoid()
          && !(before instanceof Inode old && Arrays.equals(unlocked(old), unlocked(after)));
    }

    private static byte[] unlocked(Inode file) {
      Inode copy = file.copy();
      copy.ranges = List.of();
      return copy.encode();
    }
  }

  public final Map<Long, Change> byLock = new LinkedHashMap<>();

  /** A disjoint-set forest. */
  private final Map<Long, Long> parents = new HashMap<>();

  public void add(long lock, Change change) {
    byLock.merge(lock, change, Change::then);
  }

  public void join(long lock, long other) {
    long first = groupOf(lock);
    long second = groupOf(other);
    if (first != second) {
      parents.put(first, second);
    }
  }

  public long groupOf(long lock) {
    long root = lock;
    for (Long above = parents.get(root); above != null; above = parents.get(root)) {
      root = above;
    }
    for (long at = lock; at != root; ) {
      at = parents.put(at, root);
    }
    return root;
  }

  /** These changes and later ones, as one write-back would take them. */
  public Changes then(Changes later) {
    Changes both = new Changes();
    both.addAll(this);
    both.addAll(later);
    return both;
  }

  private void addAll(Changes later) {
    later.byLock.forEach(this::add);
    later.byLock.keySet().forEach(lock -> join(lock, later.groupOf(lock)));
  }
}
