package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.sort.MergedSegments;
import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;

/** What a reducer is called with, one call after the other: a key, or a group of keys. */
sealed interface KeyGroups {

  static KeyGroups of(MergedSegments segments, JobClasses classes) {
    return classes
        .grouping()
        .<KeyGroups>map(grouping -> new Grouped(segments, grouping))
        .orElseGet(() -> new Single(segments));
  }

  /** Goes to the next group, past the values that are left of this one. */
  boolean nextKey();

  /** The first key of the group. */
  ByteSink key();

  /** The values of all its keys, in the order of the keys. */
  Values values();

  /** Each key is a group. */
  record Single(MergedSegments segments) implements KeyGroups {
    @Override
    public boolean nextKey() {
      return segments.nextKey();
    }

    @Override
    public ByteSink key() {
      return segments.key();
    }

    @Override
    public Values values() {
      return segments.values();
    }
  }

  /** The keys that a {@link Grouping} puts together. */
  final class Grouped implements KeyGroups, Values {
    private final MergedSegments segments;
    private final Grouping grouping;
    private final ByteSink first = new ByteSink(Integer.MAX_VALUE - 8);
    private int shared;

    /** Whether the segments stand at a key, and whether that is of the current group. */
    private boolean atKey;

    private boolean inGroup;

    private Grouped(MergedSegments segments, Grouping grouping) {
      this.segments = segments;
      this.grouping = grouping;
      atKey = segments.nextKey();
    }

    @Override
    public boolean nextKey() {
      while (inGroup) {
        leaveKey();
      }
      if (atKey) {
        first.clear();
        first.put(segments.key().array(), 0, segments.key().length());
        shared = grouping.sharedBytes(first);
        inGroup = true;
      }
      return atKey;
    }

    private void leaveKey() {
      atKey = segments.nextKey();
      inGroup =
          atKey
              && segments.key().length() >= shared
              && Arrays.equals(segments.key().array(), 0, shared, first.array(), 0, shared);
    }

    @Override
    public ByteSink key() {
      return first;
    }

    @Override
    public Values values() {
      return this;
    }

    @Override
    public boolean next() {
      while (inGroup && !segments.values().next()) {
        leaveKey();
      }
      return inGroup;
    }

    @Override
    public byte[] array() {
      return segments.values().array();
    }

    @Override
    public int offset() {
      return segments.values().offset();
    }

    @Override
    public int length() {
      return segments.values().length();
    }
  }
}
