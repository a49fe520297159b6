package dev.troupe.raft.script;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A Lua table. Its order is that of the keys 1 to n, then of the other keys as they were first set:
 * no hash code shows. Reading changes nothing, so threads share the frozen libraries.
 */
final class Table implements LiveValues.Holder {
  static final String READ_ONLY = "Attempt to modify a readonly table";

  private static final int ENTRY_BYTES = 112;
  private static final int MAP_BYTES = 128;

  /**
   * A key outside the array. It stays when its value is removed, as a traversal may stand on it.
   */
  private static final class Entry {
    Object key;
    Object value;
    Entry next;
  }

  private Object[] array = Values.NONE;
  private int length;

  // One map for each kind of key: a HashMap is fast despite collisions only if its keys compare.
  private Map<Object, Entry> strings;
  private Map<Object, Entry> numbers;
  private Map<Object, Entry> others;
  private Entry first;
  private Entry last;
  private Table metatable;
  private boolean frozen;

  Table(Budget budget) {
    budget.allocate(64);
  }

  static Table of(String key, Object value, Budget budget) {
    Table table = new Table(budget);
    table.set(key, value, budget);
    return table;
  }

  Table freeze() {
    frozen = true;
    return this;
  }

  boolean isFrozen() {
    return frozen;
  }

  Table metatable() {
    return metatable;
  }

  void metatable(Table table) {
    checkWritable();
    metatable = table;
  }

  int length() {
    return length;
  }

  /** The value under a short name that the engine knows. */
  Object field(String name) {
    Entry entry = strings == null ? null : strings.get(name);
    return entry == null ? null : entry.value;
  }

  Object get(Object key, Budget budget) {
    int index = index(key);
    if (index > 0 && index <= length) return array[index - 1];
    Entry entry = entry(key, budget);
    return entry == null ? null : entry.value;
  }

  void set(Object key, Object value, Budget budget) {
    checkWritable();
    int index = index(key);
    if (index > 0 && index <= length) {
      array[index - 1] = value;
      trim();
    } else if (index == length + 1 && value != null) {
      grow(budget);
      array[index - 1] = value;
      takeOverSuccessors(budget);
    } else {
      setEntry(key, value, budget);
    }
  }

  void append(Object value, Budget budget) {
    set(length + 1.0, value, budget);
  }

  /**
   * Sets the keys after {@code offset} as a constructor does: a nil inside does not end the list.
   */
  void setList(int offset, Object[] values, Budget budget) {
    while (length < offset + values.length) grow(budget);
    System.arraycopy(values, 0, array, offset, values.length);
    takeOverSuccessors(budget);
    trim();
  }

  /** The key and the value that follow a key, or null at the end. */
  Object[] next(Object key, Budget budget) {
    budget.steps(1);
    Entry entry = entry(key, budget);
    if (entry == null) {
      int index = index(key);
      if (key != null && (index <= 0 || index > array.length))
        throw ScriptError.of("invalid key to 'next'");
      for (; index < length; index++) {
        if (array[index] != null) return Values.several(index + 1.0, array[index]);
        budget.steps(1);
      }
    }
    for (entry = entry == null ? first : entry.next; entry != null; entry = entry.next) {
      if (entry.value != null) return Values.several(entry.key, entry.value);
      budget.steps(1);
    }
    return null;
  }

  /** All keys with their values, in order. */
  List<Object[]> pairs(Budget budget) {
    List<Object[]> pairs = new ArrayList<>();
    budget.steps(2 + 2L * length);
    for (int i = 0; i < length; i++)
      if (array[i] != null) pairs.add(Values.several(i + 1.0, array[i]));
    for (Entry entry = first; entry != null; entry = entry.next) {
      budget.steps(2);
      if (entry.value != null) pairs.add(Values.several(entry.key, entry.value));
    }
    budget.allocate(48L * pairs.size());
    return pairs;
  }

  /** The key as an int, or 0 if it is none. */
  static int index(Object key) {
    return key instanceof Double number && number == number.intValue() ? number.intValue() : 0;
  }

  private void checkWritable() {
    if (frozen) throw ScriptError.of(READ_ONLY);
  }

  private void trim() {
    while (length > 0 && array[length - 1] == null) length--;
  }

  private void grow(Budget budget) {
    budget.allocate(32);
    if (length == array.length) array = Arrays.copyOf(array, Math.max(4, 2 * length));
    length++;
    Entry moved = numbers == null ? null : numbers.remove((double) length);
    if (moved != null) {
      array[length - 1] = moved.value;
      moved.value = null;
    }
  }

  private void takeOverSuccessors(Budget budget) {
    while (numbers != null && get(length + 1.0, budget) != null) grow(budget);
  }

  private Entry entry(Object key, Budget budget) {
    Map<Object, Entry> map =
        key instanceof String ? strings : key instanceof Double ? numbers : others;
    if (map == null) return null;
    // A large map misses the processor's caches, and its keys may collide.
    budget.steps(map.size() > 64 ? 8 : 1);
    if (key instanceof String text) budget.scan(text.length());
    return map.get(normal(key));
  }

  /** 0 and -0 are one key. */
  private static Object normal(Object key) {
    return key instanceof Double number && number == 0 ? (Object) 0.0 : key;
  }

  private void setEntry(Object key, Object value, Budget budget) {
    if (key == null) throw new ScriptError("table index is nil");
    if (key instanceof Double number && number.isNaN()) throw new ScriptError("table index is NaN");
    Entry entry = entry(key, budget);
    if (entry == null) {
      if (value == null) return;
      budget.allocate(ENTRY_BYTES);
      if (key instanceof String text) budget.scan(text.length());
      entry = new Entry();
      entry.key = normal(key);
      mapFor(key, budget).put(entry.key, entry);
      if (last == null) first = entry;
      else last.next = entry;
      last = entry;
    }
    entry.value = value;
  }

  private Map<Object, Entry> mapFor(Object key, Budget budget) {
    if (key instanceof String) return strings = orNew(strings, budget);
    if (key instanceof Double) return numbers = orNew(numbers, budget);
    return others = orNew(others, budget);
  }

  private static Map<Object, Entry> orNew(Map<Object, Entry> map, Budget budget) {
    if (map != null) return map;
    budget.allocate(MAP_BYTES);
    return new HashMap<>();
  }

  @Override
  public void showTo(LiveValues live) {
    live.add(metatable);
    live.addAll(array);
    live.addBytes(first == null ? 0 : MAP_BYTES);
    for (Entry entry = first; entry != null; entry = entry.next) {
      live.addBytes(ENTRY_BYTES / 2); // the other half stands for its key and value
      live.add(entry.key);
      live.add(entry.value);
    }
  }
}
