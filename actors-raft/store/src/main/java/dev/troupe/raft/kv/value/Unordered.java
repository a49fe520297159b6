package dev.troupe.raft.kv.value;

import java.util.Comparator;
import java.util.List;

/** A set or a hash. A small one shows its elements in the order of their coming, as in Redis. */
public abstract sealed class Unordered extends Members permits SetValue, HashValue {
  /** Up to this size Redis packs a collection, and programs get used to its order. */
  public static final int SMALL = 128;

  private final long nextPlace;

  Unordered(Tree tree, long bytes, long nextPlace) {
    super(tree, bytes);
    this.nextPlace = nextPlace;
  }

  abstract Unordered create(Tree elements, long bytes, long next);

  @Override
  final Tree byName() {
    return tree;
  }

  @Override
  final long[] marks() {
    return new long[] {nextPlace};
  }

  /** Adds or replaces; the value is null in a set, which stays this object if it has the name. */
  public final Unordered with(byte[] name, byte[] value) {
    Element added = Element.named(name, value, nextPlace);
    int at = locate(added);
    if (at < 0) {
      return splice(~at, ~at, List.of(added), nextPlace + 1);
    }
    Element old = tree.get(at);
    return value == null
        ? this
        : splice(
            at,
            at + 1,
            List.of(new Element(old.name(), value, old.number(), old.hash())),
            nextPlace);
  }

  @Override
  public final Unordered without(byte[] name) {
    int at = locate(Element.named(name, null, 0));
    return at < 0 ? this : splice(at, at + 1, List.of(), nextPlace);
  }

  @Override
  public final Unordered extend(List<Element> next) {
    return splice(size(), size(), next, nextPlace);
  }

  private Unordered splice(int from, int to, List<Element> added, long next) {
    return create(tree.splice(from, to, added), bytesAfter(from, to, added), next);
  }

  /** The elements as clients see them. */
  public List<Element> shown() {
    return size() > SMALL
        ? elements()
        : sorted(elements(), Comparator.comparingLong(Element::number));
  }
}
