package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Element;
import java.util.AbstractList;
import java.util.List;

/** The indexes from one up to, and without, another. */
record Span(int from, int to) {
  /** Of two indexes as clients give them: both included, and negative ones from the end. */
  static Span of(long start, long stop, int size) {
    long from = Math.max(0, start < 0 ? size + start : start);
    long last = Math.min(size - 1L, stop < 0 ? size + stop : stop);
    return from > last ? new Span(0, 0) : new Span((int) from, (int) last + 1);
  }

  /** Empty if the ends are in the wrong order. */
  static Span between(int from, int to) {
    return new Span(from, Math.max(from, to));
  }

  static <T> List<T> first(long count, List<T> all) {
    return all.subList(0, (int) Math.min(count, all.size()));
  }

  int size() {
    return to - from;
  }

  /** At most so many, behind those that are skipped, counted from one end. */
  Span part(long skipped, long count, boolean fromEnd) {
    int skip = (int) Math.min(skipped, size());
    int length = (int) Math.min(count, size() - skip);
    return fromEnd
        ? new Span(to - skip - length, to - skip)
        : new Span(from + skip, from + skip + length);
  }

  /** Its elements of a collection, for one thread. */
  List<Element> in(Aggregate value, boolean reversed) {
    List<Element> all = value.elements();
    return new AbstractList<>() {
      @Override
      public Element get(int index) {
        return all.get(reversed ? to - 1 - index : from + index);
      }

      @Override
      public int size() {
        return to - from;
      }
    };
  }
}
