package dev.troupe.raft.kv.value;

import java.util.List;

/** A list. */
public final class ListValue extends Aggregate {
  public static final ListValue EMPTY = new ListValue(Tree.EMPTY, 0);

  private ListValue(Tree tree, long bytes) {
    super(tree, bytes);
  }

  @Override
  public ValueType type() {
    return ValueType.LIST;
  }

  /** Replaces the items from one index up to, and without, another. */
  public ListValue splice(int from, int to, List<Element> items) {
    return from == to && items.isEmpty()
        ? this
        : new ListValue(tree.splice(from, to, items), bytesAfter(from, to, items));
  }

  @Override
  public ListValue extend(List<Element> next) {
    return splice(size(), size(), next);
  }
}
