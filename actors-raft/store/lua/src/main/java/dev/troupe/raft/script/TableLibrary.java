package dev.troupe.raft.script;

/** {@code table} (Lua 5.1 Reference Manual, §5.5). */
final class TableLibrary {
  static final Table TABLE =
      new Library()
          .function("concat", TableLibrary::concat)
          .function("foreach", a -> forEach(a, false))
          .function("foreachi", a -> forEach(a, true))
          .function("getn", a -> (double) a.table(1).length())
          .function("insert", TableLibrary::insert)
          .function("maxn", TableLibrary::maxIndex)
          .function("remove", TableLibrary::remove)
          .function("sort", TableLibrary::sort)
          .build();

  private TableLibrary() {}

  private static Object concat(Args a) {
    Table table = a.table(1);
    String separator = a.string(2, "");
    int last = a.integer(4, table.length());
    Buffer out = new Buffer(a.budget());
    for (long i = a.integer(3, 1); i <= last; i++) {
      Object value = table.get((double) i, a.budget());
      String text = Values.asString(value, a.budget());
      if (text == null)
        throw new ScriptError(
            "invalid value (" + Values.type(value) + ") at index " + i + " in table for 'concat'");
      out.add(text);
      if (i < last) out.add(separator);
    }
    return out.toString();
  }

  private static Object forEach(Args a, boolean listOnly) {
    Table table = a.table(1);
    Object function = a.callback(2);
    for (Object[] pair : table.pairs(a.budget())) {
      int index = Table.index(pair[0]);
      if (listOnly && (index < 1 || index > table.length())) break;
      Object result = a.run().callForOne(function, pair);
      if (result != null) return result;
    }
    return Values.NONE;
  }

  private static Object insert(Args a) {
    Table table = a.table(1);
    if (a.count() != 2 && a.count() != 3)
      throw new ScriptError("wrong number of arguments to 'insert'");
    int position = a.count() == 2 ? table.length() + 1 : a.integer(2);
    for (int i = table.length() + 1; i > position; i--) move(table, i - 1, i, a.budget());
    table.set((double) position, a.get(a.count()), a.budget());
    return Values.NONE;
  }

  private static Object remove(Args a) {
    Table table = a.table(1);
    int last = table.length();
    int position = a.integer(2, last);
    if (position < 1 || position > last) return Values.NONE;
    Object removed = table.get((double) position, a.budget());
    for (int i = position; i <= last; i++) move(table, i + 1, i, a.budget());
    return removed;
  }

  private static void move(Table table, double from, double to, Budget budget) {
    budget.steps(2);
    table.set(to, table.get(from, budget), budget);
  }

  private static Object maxIndex(Args a) {
    double max = 0;
    for (Object[] pair : a.table(1).pairs(a.budget())) {
      if (pair[0] instanceof Double key) max = Math.max(max, key);
    }
    return max;
  }

  /** A merge sort. A script sees each comparison, and those of the JDK's sort are not specified. */
  private static Object sort(Args a) {
    Table table = a.table(1);
    Object order = a.get(2) == null ? null : a.callback(2);
    int length = table.length();
    a.budget().allocate(32L * length);
    Object[] values = new Object[length];
    for (int i = 0; i < length; i++) values[i] = table.get(i + 1.0, a.budget());
    for (int width = 1; width < length; width *= 2)
      values = mergeRuns(a.run(), values, width, order);
    for (int i = 0; i < length; i++) table.set(i + 1.0, values[i], a.budget());
    return Values.NONE;
  }

  private static Object[] mergeRuns(Run run, Object[] values, int width, Object order) {
    run.budget.steps(2L * values.length);
    Object[] merged = new Object[values.length];
    for (int start = 0; start < values.length; start += 2 * width) {
      int middle = Math.min(start + width, values.length);
      int end = Math.min(middle + width, values.length);
      for (int i = start, left = start, right = middle; i < end; i++) {
        boolean takeRight =
            left == middle || (right < end && less(run, order, values[right], values[left]));
        merged[i] = values[takeRight ? right++ : left++];
      }
    }
    return merged;
  }

  private static boolean less(Run run, Object order, Object x, Object y) {
    return order == null
        ? run.operators.less(x, y, false)
        : Values.isTrue(run.callForOne(order, x, y));
  }
}
