package dev.troupe.mapreduce.task.batch;

import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.table.Column;

/**
 * Drops the rows of a batch that fail a declared term, which it tests once for each entry of the
 * column's dictionary. It keeps a row in doubt, so a value that does not fit is still reported.
 */
final class DictionaryFilter {
  private static final byte UNTESTED = 0;
  private static final byte FAILS = 2;
  private static final byte STAYS = 3;

  private final Term term;
  private final Column field;
  private final ColumnVector vector;
  private Object[] dictionary;

  /** For a missing value, and then for each entry. The lowest bit says that a row stays. */
  private byte[] verdicts;

  DictionaryFilter(Term term, Column field, ColumnVector vector) {
    this.term = term;
    this.field = field;
    this.vector = vector;
  }

  /** Moves the rows that stay to the front, and returns their number. */
  int retain(int[] rows, int count) {
    if (vector.dictionary() == null) {
      return count;
    } else if (vector.dictionary() != dictionary) {
      dictionary = vector.dictionary();
      verdicts = new byte[dictionary.length + 1];
    }
    int[] codes = vector.codes();
    byte[] known = verdicts;
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      int entry = codes[row] - ColumnVector.MISSING;
      if (known[entry] == UNTESTED) {
        known[entry] = stays(row) ? STAYS : FAILS;
      }
      rows[kept] = row;
      kept += known[entry] & 1; // a branch would often be guessed wrong
    }
    return kept;
  }

  private boolean stays(int row) {
    try {
      Object value = vector.value(row);
      return value == null
          ? !field.optional()
          : value.getClass() != field.kind().plain || term.holds(value);
    } catch (RuntimeException reportedWithItsRow) {
      return true;
    }
  }
}
