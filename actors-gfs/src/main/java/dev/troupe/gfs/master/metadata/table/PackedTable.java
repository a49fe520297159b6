package dev.troupe.gfs.master.metadata.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * An immutable table, sorted by a number and then a name: a B-tree whose leaves are byte arrays
 * ({@link PackedPage}). A row costs a few bytes and no object. A change copies one page and the
 * branches above it, and shares all else with the table before.
 */
public final class PackedTable {
  public static final byte[] NONE = new byte[0];
  public static final PackedTable EMPTY = new PackedTable(NONE, 0, 0);

  /** A lookup reads half a page, and smaller pages cost more for their headers. */
  static final int PAGE_BYTES = 512;

  private static final int CHILDREN = 64;

  /** The keys of a branch that holds the root during a change. */
  private static final long[] ROOT_NUMBERS = {0};

  private static final byte[][] ROOT_NAMES = {NONE};

  /** The header of a page, and its place in a branch. */
  private static final int PAGE_OVERHEAD = 44;

  /** Nobody changes its arrays. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Row(long number, byte[] name, byte[] value) {}

  /** A page or a branch, with a key that is above all before it and not above any in it. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Child(long number, byte[] name, Object node) {}

  /** The parts of its children. A change of a page mostly leaves the keys' arrays shared. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Branch(long[] numbers, byte[][] names, Object[] nodes) {
    static Child of(List<Child> children) {
      int count = children.size();
      Branch branch = new Branch(new long[count], new byte[count][], new Object[count]);
      for (int i = 0; i < count; i++) {
        branch.numbers[i] = children.get(i).number();
        branch.names[i] = children.get(i).name();
        branch.nodes[i] = children.get(i).node();
      }
      return new Child(branch.numbers[0], branch.names[0], branch);
    }

    List<Child> children() {
      List<Child> children = new ArrayList<>(nodes.length + 1);
      for (int i = 0; i < nodes.length; i++) {
        children.add(new Child(numbers[i], names[i], nodes[i]));
      }
      return children;
    }

    /** The child in which a key belongs; the first takes all that are before the second. */
    int find(long number, byte[] name) {
      int low = 0;
      int high = nodes.length - 1;
      while (low < high) {
        int middle = (low + high + 1) >>> 1;
        boolean before =
            number < numbers[middle]
                || (number == numbers[middle] && Arrays.compareUnsigned(name, names[middle]) < 0);
        if (before) {
          high = middle - 1;
        } else {
          low = middle;
        }
      }
      return low;
    }
  }

  private final Object root;
  private final int size;
  private final long heapBytes;

  private PackedTable(Object root, int size, long heapBytes) {
    this.root = root;
    this.size = size;
    this.heapBytes = heapBytes;
  }

  /** The table of which these are the {@link #pages}. */
  public static PackedTable of(List<byte[]> pages, int size) {
    List<Child> level = new ArrayList<>(pages.size());
    long heapBytes = 0;
    for (byte[] page : pages) {
      Row first = new PackedPage(page).next();
      level.add(new Child(first.number(), first.name(), page));
      heapBytes += heapBytes(page);
    }
    while (level.size() > 1) {
      List<Child> above = new ArrayList<>();
      for (int from = 0; from < level.size(); from += CHILDREN) {
        above.add(Branch.of(level.subList(from, Math.min(level.size(), from + CHILDREN))));
      }
      level = above;
    }
    return new PackedTable(level.isEmpty() ? NONE : level.get(0).node(), size, heapBytes);
  }

  public int size() {
    return size;
  }

  public long heapBytes() {
    return heapBytes;
  }

  /** Null if there is no such row. */
  public byte[] get(long number, byte[] name) {
    PackedPage page = new PackedPage(pageOf(number, name));
    return page.seek(number, name) ? page.value() : null;
  }

  /**
   * The values of rows without a name; null where there is none.
   *
   * @param numbers sorted; those that have a row are distinct
   */
  public byte[][] getAll(long[] numbers) {
    byte[][] values = new byte[numbers.length][];
    byte[] bytes = null;
    PackedPage page = null;
    for (int i = 0; i < numbers.length; i++) {
      byte[] next = pageOf(numbers[i], NONE);
      if (next != bytes || values[i - 1] == null) {
        bytes = next;
        page = new PackedPage(next);
      }
      values[i] = page.seek(numbers[i], NONE) ? page.value() : null;
    }
    return values;
  }

  private byte[] pageOf(long number, byte[] name) {
    Object node = root;
    while (node instanceof Branch branch) {
      node = branch.nodes[branch.find(number, name)];
    }
    return (byte[]) node;
  }

  /** That of the last row; 0 if there is none. */
  public long lastNumber() {
    Object node = root;
    while (node instanceof Branch branch) {
      node = branch.nodes[branch.nodes.length - 1];
    }
    List<Row> rows = new PackedPage((byte[]) node).rows();
    return rows.isEmpty() ? 0 : rows.get(rows.size() - 1).number();
  }

  /**
   * Returns the table with one row put or removed.
   *
   * @param value null to remove the row
   */
  public PackedTable with(long number, byte[] name, byte[] value) {
    Change change = new Change(new Row(number, name, value), size, heapBytes);
    Object top = change.of(new Branch(ROOT_NUMBERS, ROOT_NAMES, new Object[] {root}));
    while (top instanceof Branch branch && branch.nodes.length < 2) {
      top = branch.nodes.length == 0 ? NONE : branch.nodes[0];
    }
    return new PackedTable(top, change.size, change.heapBytes);
  }

  /** The rows from this key on. */
  public Iterable<Row> from(long number, byte[] name) {
    return () -> rows(number, name, Long.MAX_VALUE);
  }

  /** The rows with this number, from this name on. */
  public Iterable<Row> within(long number, byte[] name) {
    return () -> rows(number, name, number);
  }

  private Iterator<Row> rows(long number, byte[] name, long lastNumber) {
    Iterator<byte[]> pages = pagesFrom(number, name);
    return LazyIterators.generate(
        new Supplier<Row>() {
          private PackedPage page;

          @Override
          public Row get() {
            Row row = page == null ? null : page.nextIfAny();
            while (row == null && pages.hasNext()) {
              page = new PackedPage(pages.next());
              row = page.first(number, name);
            }
            return row == null || row.number() > lastNumber ? null : row;
          }
        });
  }

  /** In order; none is empty. */
  public Iterator<byte[]> pages() {
    return pagesFrom(Long.MIN_VALUE, NONE);
  }

  private Iterator<byte[]> pagesFrom(long number, byte[] name) {
    return size == 0 ? List.<byte[]>of().iterator() : pagesFrom(root, number, name);
  }

  private static Iterator<byte[]> pagesFrom(Object node, long number, byte[] name) {
    if (!(node instanceof Branch branch)) {
      return List.of((byte[]) node).iterator();
    }
    List<Object> rest =
        Arrays.asList(branch.nodes).subList(branch.find(number, name), branch.nodes.length);
    return LazyIterators.flatMap(rest.iterator(), child -> pagesFrom(child, number, name));
  }

  private static long heapBytes(byte[] page) {
    return page.length == 0 ? 0 : page.length + PAGE_OVERHEAD;
  }

  /** One row on its way into the tree, or out of it. */
  private static final class Change {
    private final Row row;
    private int size;
    private long heapBytes;

    Change(Row row, int size, long heapBytes) {
      this.row = row;
      this.size = size;
      this.heapBytes = heapBytes;
    }

    /** The result may have too many children or none, which the branch above mends. */
    Branch of(Branch branch) {
      int at = branch.find(row.number(), row.name());
      Object node =
          branch.nodes[at] instanceof Branch below ? of(below) : of((byte[]) branch.nodes[at]);
      Object[] nodes = branch.nodes.clone();
      nodes[at] = node;
      Branch changed = new Branch(branch.numbers, branch.names, nodes);
      if (node instanceof Branch below) {
        return below.nodes.length == 0 || below.nodes.length > CHILDREN
            ? replace(changed, at, 1, halves(below))
            : changed;
      }
      int length = ((byte[]) node).length;
      if (length > PAGE_BYTES || length == 0) {
        return repack(changed, at, 1);
      }
      return row.value() == null && length < PAGE_BYTES / 4 && nodes.length > 1
          ? repack(changed, Math.max(0, at - 1), 2)
          : changed;
    }

    private byte[] of(byte[] old) {
      PackedPage page = new PackedPage(old);
      boolean found = page.seek(row.number(), row.name());
      byte[] changed = row.value() != null ? page.with(row, found) : found ? page.without() : old;
      size += (row.value() != null ? 1 : 0) - (found ? 1 : 0);
      heapBytes += heapBytes(changed) - heapBytes(old);
      return changed;
    }

    private static List<Child> halves(Branch branch) {
      List<Child> all = branch.children();
      int half = all.size() / 2;
      return all.isEmpty()
          ? all
          : List.of(Branch.of(all.subList(0, half)), Branch.of(all.subList(half, all.size())));
    }

    /** Puts the rows of some pages into none, one or two. */
    private Branch repack(Branch branch, int at, int count) {
      List<Row> rows = new ArrayList<>();
      int length = 0;
      for (int i = at; i < at + count; i++) {
        byte[] page = (byte[]) branch.nodes[i];
        rows.addAll(new PackedPage(page).rows());
        length += page.length;
        heapBytes -= heapBytes(page);
      }
      int each = length > PAGE_BYTES ? (rows.size() + 1) / 2 : rows.size();
      List<Child> pages = new ArrayList<>();
      for (int from = 0; from < rows.size(); from += each) {
        byte[] page = PackedPage.of(rows.subList(from, Math.min(rows.size(), from + each)));
        pages.add(new Child(rows.get(from).number(), rows.get(from).name(), page));
        heapBytes += heapBytes(page);
      }
      return replace(branch, at, count, pages);
    }

    private static Branch replace(Branch branch, int at, int count, List<Child> others) {
      List<Child> children = branch.children();
      children.subList(at, at + count).clear();
      children.addAll(at, others);
      if (children.isEmpty()) {
        return new Branch(new long[0], new byte[0][], new Object[0]);
      }
      if (!others.isEmpty()) {
        // The first key of a branch may be above rows that have come since; its parent's is not.
        children.set(at, new Child(branch.numbers[at], branch.names[at], others.get(0).node()));
      }
      return (Branch) Branch.of(children).node();
    }
  }
}
