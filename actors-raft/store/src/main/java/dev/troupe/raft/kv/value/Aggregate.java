package dev.troupe.raft.kv.value;

import java.util.List;

/** The value of a key that is no string. Immutable, and so safe for any thread. */
public abstract sealed class Aggregate permits ListValue, Members, StreamValue {
  /** The value's own object and the root of its tree. */
  static final int OVERHEAD = 96;

  final Tree tree;
  private final long elementBytes;

  Aggregate(Tree tree, long elementBytes) {
    this.tree = tree;
    this.elementBytes = elementBytes;
  }

  public abstract ValueType type();

  /** Adds the elements that follow these in the {@link #parts} of a value that is being copied. */
  public abstract Aggregate extend(List<Element> next);

  /** The state beside the elements. */
  long[] marks() {
    return new long[0];
  }

  /** This value without its elements, as the start of a copy. */
  public final Aggregate emptied() {
    return empty(type(), marks());
  }

  static Aggregate empty(ValueType type, long[] marks) {
    return switch (type) {
      case LIST -> ListValue.EMPTY;
      case SET -> new SetValue(Tree.BY_NAME, 0, marks[0]);
      case HASH -> new HashValue(Tree.BY_NAME, 0, marks[0]);
      case ZSET -> SortedSetValue.EMPTY;
      case STREAM ->
          StreamValue.EMPTY
              .withLastId(new StreamId(marks[0], marks[1]))
              .withLastDeleted(new StreamId(marks[2], marks[3]))
              .withEntriesAdded(marks.length > 4 ? marks[4] : 0);
      case STRING -> throw new IllegalArgumentException("a string has no elements");
    };
  }

  public final int size() {
    return tree.size();
  }

  public final boolean isEmpty() {
    return size() == 0;
  }

  /** In the order of the type: by position, score or id, or else by hash. For one thread. */
  public final List<Element> elements() {
    return tree.view();
  }

  /** All that a copy needs beside the marks: the elements, and then a stream's groups. */
  public List<Element> parts() {
    return elements();
  }

  /** Its memory, in bytes; more than its {@link Fragment} takes. */
  public long bytes() {
    return OVERHEAD + elementBytes;
  }

  /** The elements' bytes after a range is replaced. */
  final long bytesAfter(int from, int to, List<Element> added) {
    return elementBytes
        - (from == to ? 0 : Element.bytes(elements().subList(from, to)))
        + Element.bytes(added);
  }
}
