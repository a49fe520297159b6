package dev.troupe.raft.kv.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** A collection whose elements are found by their names. */
public abstract sealed class Members extends Aggregate permits Unordered, SortedSetValue {
  Members(Tree tree, long bytes) {
    super(tree, bytes);
  }

  abstract Tree byName();

  /** Null if there is none. */
  public final Element find(byte[] name) {
    int at = locate(Element.named(name, null, 0));
    return at < 0 ? null : byName().get(at);
  }

  /** This same object if the name is missing. */
  public abstract Members without(byte[] name);

  /** The elements whose hash, taken as unsigned, is this one or above, in that order. */
  public final List<Element> fromHash(int hash) {
    return byName()
        .view()
        .subList(byName().count(e -> Integer.compareUnsigned(e.hash(), hash) < 0), size());
  }

  /** The index in {@link #byName}, or the complement of where the name belongs. */
  final int locate(Element wanted) {
    Tree names = byName();
    int at = names.rank(wanted);
    return at < names.size() && Arrays.equals(names.get(at).name(), wanted.name()) ? at : ~at;
  }

  static List<Element> sorted(Collection<Element> elements, Comparator<Element> order) {
    List<Element> sorted = new ArrayList<>(elements);
    sorted.sort(order);
    return sorted;
  }
}
