package dev.troupe.raft.kv.value;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Predicate;

/**
 * An immutable sequence: a B+-tree whose nodes count their elements. Its shape depends on its
 * history, and differs between members, so no result may depend on it.
 */
final class Tree {
  static final Tree EMPTY = new Tree(null, new Object[0], null, null);
  static final Tree BY_NAME = new Tree(Order.NAME, new Object[0], null, new long[0]);
  static final Tree BY_SCORE = new Tree(Order.SCORE, new Object[0], null, new long[0]);

  /** A sorted tree keeps a number for each item, since to look at an element is a cache miss. */
  private enum Order {
    NAME,
    SCORE;

    long key(Element e) {
      return this == NAME
          ? Integer.toUnsignedLong(e.hash())
          : e.number() ^ ((e.number() >> 63) >>> 1);
    }
  }

  private static final int MAX = 32;
  private static final int MIN = MAX / 4;

  /** Elements in a leaf, else trees. */
  private final Object[] items;

  /** The number of elements up to the end of each child; null in a leaf. */
  private final int[] ends;

  /** Null if only positions count. */
  private final Order order;

  /** Of the last element of each item; null without an order. */
  private final long[] keys;

  private final Element last;

  private Tree(Order order, Object[] items, int[] ends, long[] keys) {
    this.order = order;
    this.keys = keys;
    this.items = items;
    this.ends = ends;
    this.last = items.length == 0 ? null : lastOf(items.length - 1);
  }

  Tree append(List<Element> elements) {
    return splice(size(), size(), elements);
  }

  int size() {
    return ends == null ? items.length : ends[ends.length - 1];
  }

  Element get(int index) {
    if (ends == null) {
      return (Element) items[index];
    }
    int child = childAt(index);
    return child(child).get(index - start(child));
  }

  /** Counts the leading elements that pass a test. No element behind them may pass it. */
  int count(Predicate<Element> isBefore) {
    int low = 0;
    int high = items.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore.test(lastOf(middle))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    if (low == items.length) {
      return size();
    }
    return ends == null ? low : start(low) + child(low).count(isBefore);
  }

  /** Counts the elements that come before one in this tree's order, which ends with the names. */
  int rank(Element wanted) {
    long key = order.key(wanted);
    int low = 0;
    int high = items.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (keys[middle] < key
          || (keys[middle] == key
              && Arrays.compareUnsigned(lastOf(middle).name(), wanted.name()) < 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    if (low == items.length) {
      return size();
    }
    return ends == null ? low : start(low) + child(low).rank(wanted);
  }

  /** Replaces the elements from one index up to, and without, another. */
  Tree splice(int from, int to, List<Element> elements) {
    Object[] level = replace(from, to, elements.toArray());
    while (level.length > 1) {
      level = nodes(level);
    }
    Tree root = level.length == 0 ? node(level) : (Tree) level[0];
    while (root.ends != null && root.items.length == 1) {
      root = root.child(0);
    }
    return root;
  }

  /** Returns trees of this one's height. */
  private Object[] replace(int from, int to, Object[] elements) {
    if (ends == null) {
      Object[] all = spliced(items, from, to, elements);
      return order == null || all.length == 0 || all.length > MAX
          ? nodes(all)
          : new Object[] {new Tree(order, all, null, splicedKeys(from, to, elements))};
    }
    int first = childAt(from);
    int end = 1 + Math.max(first, childAt(to - 1));
    Object[] middle =
        child(first)
            .replace(from - start(first), Math.min(to, ends[first]) - start(first), elements);
    if (end - first > 1) {
      Object[] rest = child(end - 1).replace(0, to - start(end - 1), new Object[0]);
      middle = spliced(middle, middle.length, middle.length, rest);
    }
    if (middle.length == 1 && ((Tree) middle[0]).items.length < MIN && end - first < items.length) {
      Tree small = (Tree) middle[0];
      middle = first > 0 ? merge(child(--first), small) : merge(small, child(end++));
    }
    return middle.length == 1 && end - first == 1
        ? new Object[] {withChild(first, (Tree) middle[0])}
        : nodes(spliced(items, first, end, middle));
  }

  private long[] splicedKeys(int from, int to, Object[] elements) {
    long[] all = Arrays.copyOf(keys, keys.length - (to - from) + elements.length);
    System.arraycopy(keys, to, all, from + elements.length, keys.length - to);
    for (int i = 0; i < elements.length; i++) {
      all[from + i] = order.key((Element) elements[i]);
    }
    return all;
  }

  /** The usual case, which need not look at the other children. */
  private Tree withChild(int at, Tree child) {
    Object[] children = items.clone();
    children[at] = child;
    int more = child.size() - (ends[at] - start(at));
    int[] counts = more == 0 ? ends : ends.clone();
    for (int i = at; more != 0 && i < counts.length; i++) {
      counts[i] += more;
    }
    long[] lasts = keys;
    if (order != null && keys[at] != child.keys[child.keys.length - 1]) {
      lasts = keys.clone();
      lasts[at] = child.keys[child.keys.length - 1];
    }
    return new Tree(order, children, counts, lasts);
  }

  private Object[] merge(Tree left, Tree right) {
    return nodes(spliced(right.items, 0, 0, left.items));
  }

  /** Divides elements, or trees, evenly among as few nodes as can hold them. */
  private Object[] nodes(Object[] items) {
    Object[] nodes = new Object[(items.length + MAX - 1) / MAX];
    for (int i = 0; i < nodes.length; i++) {
      int from = (int) ((long) items.length * i / nodes.length);
      int to = (int) ((long) items.length * (i + 1) / nodes.length);
      nodes[i] = node(nodes.length == 1 ? items : Arrays.copyOfRange(items, from, to));
    }
    return nodes;
  }

  private Tree node(Object[] items) {
    int[] ends = items.length > 0 && items[0] instanceof Tree ? new int[items.length] : null;
    for (int i = 0, sum = 0; ends != null && i < ends.length; i++) {
      sum += ((Tree) items[i]).size();
      ends[i] = sum;
    }
    long[] lasts = order == null ? null : new long[items.length];
    for (int i = 0; lasts != null && i < lasts.length; i++) {
      lasts[i] = order.key(items[i] instanceof Tree child ? child.last : (Element) items[i]);
    }
    return new Tree(order, items, ends, lasts);
  }

  private static Object[] spliced(Object[] items, int from, int to, Object[] middle) {
    Object[] all = new Object[items.length - (to - from) + middle.length];
    System.arraycopy(items, 0, all, 0, from);
    System.arraycopy(middle, 0, all, from, middle.length);
    System.arraycopy(items, to, all, from + middle.length, items.length - to);
    return all;
  }

  private Tree child(int at) {
    return (Tree) items[at];
  }

  private Element lastOf(int at) {
    return ends == null ? (Element) items[at] : child(at).last;
  }

  private int start(int child) {
    return child == 0 ? 0 : ends[child - 1];
  }

  /** The end of the tree belongs to the last child. */
  private int childAt(int index) {
    int found = Arrays.binarySearch(ends, index + 1);
    return Math.min(found < 0 ? -found - 1 : found, ends.length - 1);
  }

  /** A list for one thread, which is quick to walk in either direction. */
  List<Element> view() {
    return new View(this);
  }

  private static final class View extends AbstractList<Element> implements RandomAccess {
    private final Tree root;
    private Tree leaf = EMPTY;
    private int offset;

    View(Tree root) {
      this.root = root;
    }

    @Override
    public int size() {
      return root.size();
    }

    @Override
    public Element get(int index) {
      if (index < offset || index >= offset + leaf.items.length) {
        leaf = root;
        offset = 0;
        while (leaf.ends != null) {
          int child = leaf.childAt(index - offset);
          offset += leaf.start(child);
          leaf = leaf.child(child);
        }
      }
      return (Element) leaf.items[index - offset];
    }
  }
}
