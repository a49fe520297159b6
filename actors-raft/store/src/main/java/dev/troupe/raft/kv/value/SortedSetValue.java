package dev.troupe.raft.kv.value;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** A sorted set: its members by score and name, and once more by name alone. */
public final class SortedSetValue extends Members {
  public static final SortedSetValue EMPTY = new SortedSetValue(Tree.BY_SCORE, Tree.BY_NAME, 0);

  public static final Comparator<Element> BY_SCORE =
      (a, b) ->
          a.number() != b.number()
              ? Double.compare(a.score(), b.score())
              : Arrays.compareUnsigned(a.name(), b.name());

  /** To remove one member by its name takes as long as to walk over so many. */
  public static final int WALK_PER_REMOVAL = 20;

  private final Tree names;

  private SortedSetValue(Tree scores, Tree names, long bytes) {
    super(scores, bytes);
    this.names = names;
  }

  /** Of names that all differ. */
  public static SortedSetValue of(Collection<Element> members) {
    return EMPTY.extend(sorted(members, BY_SCORE));
  }

  @Override
  public ValueType type() {
    return ValueType.ZSET;
  }

  @Override
  Tree byName() {
    return names;
  }

  /** The index of one of its members in {@link #elements}. */
  public int rank(Element member) {
    return tree.rank(member);
  }

  /** Counts the members with a lower score, and if asked also those with this one. */
  public int countBelow(double score, boolean orEqual) {
    return tree.count(e -> e.score() < score || (orEqual && e.score() == score));
  }

  /**
   * Counts the members with a lower name, if all have one score. If not, the result still depends
   * on the members alone, because the search goes by index and not by the tree's nodes.
   */
  public int countBelow(byte[] name, boolean orEqual) {
    int at =
        Collections.binarySearch(
            elements(), Element.item(name), (a, b) -> Arrays.compareUnsigned(a.name(), b.name()));
    return at < 0 ? ~at : at + (orEqual ? 1 : 0);
  }

  /** Adds a member, or gives it another score. */
  public SortedSetValue with(Element member) {
    List<Element> added = List.of(member);
    int at = locate(member);
    if (at < 0) {
      int rank = rank(member);
      return new SortedSetValue(
          tree.splice(rank, rank, added), names.splice(~at, ~at, added), bytesAfter(0, 0, added));
    }
    int old = rank(names.get(at));
    Tree rest = tree.splice(old, old + 1, List.of());
    int rank = rest.rank(member);
    return new SortedSetValue(
        rest.splice(rank, rank, added),
        names.splice(at, at + 1, added),
        bytesAfter(0, 0, List.of()));
  }

  @Override
  public SortedSetValue without(byte[] name) {
    Element member = find(name);
    if (member == null) {
      return this;
    }
    int rank = rank(member);
    return without(rank, rank + 1);
  }

  /** Removes the members from one rank up to, and without, another. */
  public SortedSetValue without(int from, int to) {
    if (from == to) {
      return this;
    }
    Tree left = names;
    if (to - from > size() / WALK_PER_REMOVAL) {
      Element first = tree.get(from);
      Element last = tree.get(to - 1);
      left =
          Tree.BY_NAME.append(
              names.view().stream()
                  .filter(e -> BY_SCORE.compare(e, first) < 0 || BY_SCORE.compare(e, last) > 0)
                  .toList());
    } else {
      for (Element member : elements().subList(from, to)) {
        int at = left.rank(member);
        left = left.splice(at, at + 1, List.of());
      }
    }
    return new SortedSetValue(
        tree.splice(from, to, List.of()), left, bytesAfter(from, to, List.of()));
  }

  @Override
  public SortedSetValue extend(List<Element> next) {
    Tree all = names;
    if (isEmpty()) {
      all = Tree.BY_NAME.append(sorted(next, Element.BY_NAME));
    } else {
      for (Element member : next) {
        int at = all.rank(member);
        all = all.splice(at, at, List.of(member));
      }
    }
    return new SortedSetValue(tree.splice(size(), size(), next), all, bytesAfter(0, 0, next));
  }
}
