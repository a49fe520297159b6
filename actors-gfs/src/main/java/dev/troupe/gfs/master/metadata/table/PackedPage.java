package dev.troupe.gfs.master.metadata.table;

import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.table.PackedTable.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A position in one page of a {@link PackedTable}. A page is a byte array of sorted rows, each
 * stored as its difference from the row before: the paper's prefix compression (§2.6.1), for values
 * too. Checkpoints hold pages as they are, so this is a stored format.
 *
 * <p>A row is the increase of the number, then the name, then the value. Name and value are each a
 * length and, unless that is 0, how many bytes begin like those of the row before, and the rest.
 */
final class PackedPage {
  private static final Row ORIGIN = new Row(0, PackedTable.NONE, PackedTable.NONE);

  /** The name or the value that was read last. */
  private static final class Field {
    byte[] bytes = PackedTable.NONE;
    int length;
    int shared;

    void read(Unpacker in) {
      length = in.count();
      shared = 0;
      if (length > 0) {
        shared = in.count();
        if (length > bytes.length) {
          bytes = Arrays.copyOf(bytes, length + 16);
        }
        in.copyTo(bytes, shared, length);
      }
    }

    byte[] copy() {
      return length == 0 ? PackedTable.NONE : Arrays.copyOf(bytes, length);
    }
  }

  private final byte[] page;
  private final Unpacker in;
  private final Field name = new Field();
  private final Field value = new Field();
  private long number;

  private int rowStart;
  private long numberBefore;

  /** How much of the name that is sought the row before shares. */
  private int sharedBefore;

  PackedPage(byte[] page) {
    this.page = page;
    this.in = new Unpacker(page);
  }

  static byte[] of(List<Row> rows) {
    Packer out = new Packer(PackedTable.PAGE_BYTES);
    Row before = ORIGIN;
    for (Row row : rows) {
      write(out, row, before);
      before = row;
    }
    return out.toBytes();
  }

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    while (!in.isAtEnd()) {
      rows.add(next());
    }
    return rows;
  }

  Row next() {
    readKey();
    return rest();
  }

  /** Null at the end of the page. */
  Row nextIfAny() {
    return in.isAtEnd() ? null : next();
  }

  /** The first row that is not before this key; null if the page has none. */
  Row first(long wanted, byte[] wantedName) {
    seek(wanted, wantedName);
    return rowStart < page.length ? rest() : null;
  }

  /** Stops behind the key of the first row that is not before this key; true if it has this key. */
  boolean seek(long wanted, byte[] wantedName) {
    while (true) {
      rowStart = in.position();
      numberBefore = number;
      if (in.isAtEnd()) {
        return false;
      }
      readKey();
      int shared = sharedWith(wantedName);
      int order = number != wanted ? Long.compare(number, wanted) : order(shared, wantedName);
      if (order >= 0) {
        return order == 0;
      }
      sharedBefore = shared;
      value.read(in);
    }
  }

  /** What the name has in common with the one before was compared with the wanted one already. */
  private int sharedWith(byte[] wanted) {
    if (name.shared > sharedBefore) {
      return sharedBefore;
    }
    int max = Math.min(name.length, wanted.length);
    int shared = name.shared;
    while (shared < max && name.bytes[shared] == wanted[shared]) {
      shared++;
    }
    return shared;
  }

  private int order(int shared, byte[] other) {
    return shared == name.length || shared == other.length
        ? name.length - other.length
        : Byte.compareUnsigned(name.bytes[shared], other[shared]);
  }

  /** Of the row that {@link #seek} has found. */
  byte[] value() {
    value.read(in);
    return value.copy();
  }

  /**
   * The page with a row at the place that {@link #seek} has found.
   *
   * @param replaces what it has answered
   */
  byte[] with(Row row, boolean replaces) {
    Packer out = new Packer(page.length + row.name().length + row.value().length + 32);
    out.copy(page, 0, rowStart).number(row.number() - numberBefore);
    write(out, row.name(), sharedBefore);
    write(out, row.value(), shared(value.bytes, value.length, row.value()));
    if (replaces) {
      value.read(in);
      if (!in.isAtEnd()) {
        write(out, next(), row);
      }
    } else if (rowStart < page.length) {
      write(out, rest(), row);
    }
    return out.copy(page, in.position(), page.length).toBytes();
  }

  /** The page without the row that {@link #seek} has found. */
  byte[] without() {
    Packer out = new Packer(page.length + 16).copy(page, 0, rowStart);
    value.read(in);
    if (!in.isAtEnd()) {
      int nameShared = name.shared;
      int valueShared = value.shared;
      Row next = next();
      out.number(next.number() - numberBefore);
      write(out, next.name(), Math.min(nameShared, name.shared));
      write(out, next.value(), Math.min(valueShared, value.shared));
    }
    return out.copy(page, in.position(), page.length).toBytes();
  }

  private void readKey() {
    number += in.number();
    name.read(in);
  }

  private Row rest() {
    return new Row(number, name.copy(), value());
  }

  private static void write(Packer out, Row row, Row before) {
    out.number(row.number() - before.number());
    write(out, row.name(), shared(before.name(), before.name().length, row.name()));
    write(out, row.value(), shared(before.value(), before.value().length, row.value()));
  }

  private static void write(Packer out, byte[] field, int shared) {
    out.number(field.length);
    if (field.length > 0) {
      out.number(shared).copy(field, shared, field.length);
    }
  }

  private static int shared(byte[] one, int length, byte[] other) {
    if (length == 0) {
      return 0;
    }
    int differs = Arrays.mismatch(one, 0, length, other, 0, other.length);
    return differs < 0 ? length : differs;
  }
}
