package dev.troupe.mapreduce.task.scan;

import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.PlainForms;
import java.util.Optional;

/**
 * Turns one slot's tokens into a vector of a component's type. Enums, bytes and nested values stay
 * as the general reader gives them.
 */
final class TextColumn {

  private final RowScanner scanner;
  private final int slot;
  private final Column field;
  private final Conversion conversion;
  private final PlainForms ofText;

  /** Unknown if the values stay as they are. */
  private final Kind kind;

  private final boolean emptyIsMissing;
  private final ColumnVector vector;
  private final int[] codes = new int[RowBatch.MAX_ROWS];

  // One of the two is null.
  private final long[] numbers;
  private final Object[] objects;

  TextColumn(RowScanner scanner, int slot, Column field, Conversion conversion) {
    this.scanner = scanner;
    this.slot = slot;
    this.field = field;
    this.conversion = conversion;
    ofText = conversion.scalars().plainForms();
    boolean isScalar =
        field.declared() == null && field.children().isEmpty() && field.kind() != Kind.BYTES;
    kind = isScalar ? field.kind() : Kind.UNKNOWN;
    emptyIsMissing = scanner.isCsv() && field.optional();
    boolean isBare = kind == Kind.INT || kind == Kind.LONG || kind == Kind.DOUBLE;
    numbers = isBare ? new long[RowBatch.MAX_ROWS] : null;
    objects = isBare ? null : new Object[RowBatch.MAX_ROWS];
    vector = new ColumnVector(isBare ? kind : null, number -> PlainForms.boxed(kind, number));
    vector.setCodes(codes);
    vector.setEntries(numbers, objects);
  }

  Column stored() {
    return Column.of(field.name(), kind);
  }

  ColumnVector vector() {
    return vector;
  }

  /** Decodes the first rows of the scan, and returns how many of them fit. */
  int decode(int rows) {
    for (int row = 0, token = slot; row < rows; row++, token += scanner.slots) {
      codes[row] = row;
      if (!(numbers != null ? readsNumber(row, token) : readsObject(row, token))
          && !converts(row, token)) {
        return row;
      }
    }
    return rows;
  }

  private boolean readsNumber(int row, int token) {
    PlainForms forms = formsOf(token);
    numbers[row] =
        forms == null
            ? PlainForms.NONE
            : forms.bare(kind, scanner.bytes, scanner.froms[token], scanner.tos[token]);
    return numbers[row] != PlainForms.NONE;
  }

  private boolean readsObject(int row, int token) {
    int from = scanner.froms[token];
    int to = scanner.tos[token];
    if (kind == Kind.STRING) {
      boolean isText = scanner.forms[token] == RowScanner.TEXT && from < to;
      objects[row] = isText ? scanner.text(token) : null;
    } else {
      boolean isWord = kind == Kind.BOOLEAN && scanner.forms[token] == RowScanner.OTHER;
      PlainForms forms = isWord ? ofText : formsOf(token);
      objects[row] = forms == null ? null : forms.value(kind, scanner.bytes, from, to);
    }
    return objects[row] != null;
  }

  private PlainForms formsOf(int token) {
    byte form = scanner.forms[token];
    return form == RowScanner.TEXT ? ofText : form == RowScanner.NUMBER ? PlainForms.JSON : null;
  }

  /** By the general rules; false if the value does not fit. */
  private boolean converts(int row, int token) {
    Object value;
    try {
      value = converted(scanner.value(token));
    } catch (RuntimeException reportedWithItsRow) {
      return false;
    }
    if (value == null) {
      codes[row] = ColumnVector.MISSING;
    } else if (numbers == null) {
      objects[row] = value;
    } else {
      numbers[row] =
          value instanceof Double wide
              ? Double.doubleToRawLongBits(wide)
              : ((Number) value).longValue();
    }
    return true;
  }

  private Object converted(Object value) {
    if (value == null ? field.optional() : emptyIsMissing && value.equals("")) {
      return null;
    } else if (value != null && kind == Kind.UNKNOWN) {
      return value;
    }
    Object converted = conversion.field(value, field);
    return field.optional() ? ((Optional<?>) converted).orElse(null) : converted;
  }
}
