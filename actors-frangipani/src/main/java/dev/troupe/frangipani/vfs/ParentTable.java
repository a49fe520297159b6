package dev.troupe.frangipani.vfs;

/**
 * A hash table from a directory's node to its place, with linear probing. The kernel may know every
 * directory of a volume, so a slot has only 20 bytes and no objects.
 */
final class ParentTable {
  /**
   * The place of a directory.
   *
   * @param parent an inode's number
   * @param cursor of the name, as {@code Directory.cursorOf} gives it
   * @param lookups as many as the kernel has not forgotten
   */
  record Link(long parent, long cursor, int lookups) {}

  private final int maxSlots;
  private long[] nodes = new long[16];
  private long[] places = new long[16];
  private int[] lookups = new int[16];
  private int size;

  /** With three quarters of {@code maxSlots}, a power of two, a new link replaces an old one. */
  ParentTable(int maxSlots) {
    this.maxSlots = maxSlots;
  }

  /** Null if there is none. */
  Link get(long node) {
    int at = find(node);
    return nodes[at] == 0
        ? null
        : new Link(places[at] >>> Integer.SIZE, places[at] & 0xFFFF_FFFFL, lookups[at]);
  }

  void put(long node, Link link) {
    if (size == nodes.length / 4 * 3 && nodes[find(node)] == 0) {
      makeSpace(node);
    }
    int at = find(node);
    size += nodes[at] == 0 ? 1 : 0;
    set(at, node, (link.parent() << Integer.SIZE) | link.cursor(), link.lookups());
  }

  void remove(long node) {
    int gap = find(node);
    if (nodes[gap] == 0) {
      return;
    }
    for (int at = slot(gap + 1); nodes[at] != 0; at = slot(at + 1)) {
      if (slot(at - home(nodes[at])) >= slot(at - gap)) {
        set(gap, nodes[at], places[at], lookups[at]);
        gap = at;
      }
    }
    nodes[gap] = 0;
    size--;
  }

  private void makeSpace(long node) {
    if (nodes.length < maxSlots) {
      grow();
      return;
    }
    int victim = home(node);
    while (nodes[victim] == 0) {
      victim = slot(victim + 1);
    }
    remove(nodes[victim]);
  }

  private void grow() {
    long[] oldNodes = nodes;
    long[] oldPlaces = places;
    int[] oldLookups = lookups;
    nodes = new long[2 * oldNodes.length];
    places = new long[nodes.length];
    lookups = new int[nodes.length];
    for (int at = 0; at < oldNodes.length; at++) {
      if (oldNodes[at] != 0) {
        set(find(oldNodes[at]), oldNodes[at], oldPlaces[at], oldLookups[at]);
      }
    }
  }

  private void set(int at, long node, long place, int count) {
    nodes[at] = node;
    places[at] = place;
    lookups[at] = count;
  }

  /** The node's slot, or the free one where it belongs. */
  private int find(long node) {
    int at = home(node);
    while (nodes[at] != 0 && nodes[at] != node) {
      at = slot(at + 1);
    }
    return at;
  }

  private int home(long node) {
    return slot((int) ((node * 0x9E3779B97F4A7C15L) >>> 40));
  }

  private int slot(int index) {
    return index & (nodes.length - 1);
  }
}
