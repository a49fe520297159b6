package dev.troupe.mapreduce.pipeline.aggregate;

import java.util.Arrays;

/**
 * The numbers and objects of all aggregates, side by side for each group. Zeros and nulls are the
 * state without rows.
 */
final class Cells {
  private long[] words = {};

  /** Without elements until the first object is set. */
  private Object[] objects = {};

  private int width;
  private int objectWidth;
  private int capacity;
  private int size;

  /** Gives each group so many further numbers, before the first one begins; returns their place. */
  int addWords(int count) {
    width += count;
    return width - count;
  }

  /** Likewise for one object. */
  int addObject() {
    return objectWidth++;
  }

  int groupBytes() {
    return Long.BYTES * width + Integer.BYTES * objectWidth;
  }

  /** Adds the next group. */
  void begin() {
    if (size == capacity) {
      capacity += capacity / 2 + 1;
      words = Arrays.copyOf(words, capacity * width);
      objects = objects.length == 0 ? objects : Arrays.copyOf(objects, capacity * objectWidth);
    }
    size++;
  }

  void clear() {
    Arrays.fill(words, 0, size * width, 0);
    Arrays.fill(objects, 0, Math.min(objects.length, size * objectWidth), null);
    size = 0;
  }

  /** Reads the group's first and last number. */
  long touch(int group) {
    return width == 0 ? 0 : get(group, 0) + get(group, width - 1);
  }

  long get(int group, int word) {
    return words[group * width + word];
  }

  void set(int group, int word, long value) {
    words[group * width + word] = value;
  }

  void add(int group, int word, long amount) {
    words[group * width + word] += amount;
  }

  Object object(int group, int place) {
    return objects.length == 0 ? null : objects[group * objectWidth + place];
  }

  void setObject(int group, int place, Object value) {
    if (objects.length == 0) {
      objects = new Object[capacity * objectWidth];
    }
    objects[group * objectWidth + place] = value;
  }
}
