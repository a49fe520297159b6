package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.Type;

/**
 * Decodes the pages of one leaf in batches. Nearly all pages are plain or use a dictionary; the
 * other encodings go through the library's readers, which give one value at a time.
 */
final class Decoders {
  private static final int INT96_BYTES = 12;

  /** What a decoded entry of a dictionary takes in the heap besides its bytes. */
  private static final int OBJECT_BYTES = 48;

  /** Levels, or indexes into a dictionary. */
  interface Numbers {
    void read(int[] into, int count);
  }

  /** Plain values, none of which is missing. */
  interface Values {
    void read(Object[] into, int count);
  }

  private final SchemaNode leaf;
  private final Type physical;
  private final StoredType type;
  private final int heapShare;
  private final int[] indexes = new int[LeafReader.LARGEST_BATCH];
  private ByteBuffer dictionary;
  private int[] entryOffsets;

  /** The decoded dictionary, whose objects all rows share. Null if it is too large, or mutable. */
  private Object[] entries;

  Decoders(SchemaNode leaf, StoredType type, int heapShare) {
    this.leaf = leaf;
    this.type = type;
    this.heapShare = heapShare;
    physical = leaf.element().type;
  }

  static int width(int highestLevel) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(highestLevel);
  }

  /** Takes the levels from a page of version 1; null if it has none. */
  Numbers levels(ByteBuffer page, Encoding encoding, boolean repetition, int total)
      throws IOException {
    int highest = repetition ? leaf.repetition() : leaf.definition();
    if (highest == 0) {
      return null;
    } else if (encoding == Encoding.RLE) {
      return RunDecoder.take(page, page.getInt(), width(highest));
    }
    ValuesReader reader =
        ofLibrary(
            page,
            encoding,
            repetition ? ValuesType.REPETITION_LEVEL : ValuesType.DEFINITION_LEVEL,
            total);
    return (into, count) -> {
      for (int i = 0; i < count; i++) {
        into[i] = reader.readInteger();
      }
    };
  }

  void setDictionary(ByteBuffer page, int size) {
    Objects.checkIndex(size, page.remaining() + 1);
    dictionary = page;
    boolean shared =
        type.column().kind() != Column.Kind.BYTES
            && (long) size * OBJECT_BYTES + page.remaining() <= heapShare;
    entries = shared ? new Object[size] : null;
    entryOffsets = shared ? null : new int[size];
    if (shared) {
      plain(page, entries, size);
    } else {
      for (int i = 0; i < size; i++) {
        entryOffsets[i] = page.position();
        int length = nextLength(page);
        page.position(page.position() + length);
      }
    }
  }

  /** The rest of the page. */
  Values values(ByteBuffer page, Encoding encoding, int total) throws IOException {
    if (encoding == Encoding.RLE_DICTIONARY || encoding == Encoding.PLAIN_DICTIONARY) {
      int width = page.get();
      RunDecoder runs = new RunDecoder(page, width);
      return (into, count) -> {
        runs.read(indexes, count);
        lookUp(into, count);
      };
    } else if (encoding == Encoding.PLAIN && physical != Type.BOOLEAN) {
      return (into, count) -> plain(page, into, count);
    }
    ValuesReader reader = ofLibrary(page, encoding, ValuesType.VALUES, total);
    return (into, count) -> {
      for (int i = 0; i < count; i++) {
        into[i] = next(reader);
      }
    };
  }

  private void lookUp(Object[] into, int count) {
    for (int i = 0; i < count; i++) {
      into[i] =
          entries != null
              ? entries[indexes[i]]
              : plain(dictionary.position(entryOffsets[indexes[i]]));
    }
  }

  private void plain(ByteBuffer page, Object[] into, int count) {
    for (int i = 0; i < count; i++) {
      into[i] = plain(page);
    }
  }

  private Object plain(ByteBuffer page) {
    if (physical == Type.INT64 || physical == Type.DOUBLE) {
      return type.ofNumber().apply(page.getLong());
    } else if (physical == Type.INT32 || physical == Type.FLOAT) {
      return type.ofNumber().apply(page.getInt());
    }
    byte[] bytes = new byte[Objects.checkIndex(nextLength(page), page.remaining() + 1)];
    page.get(bytes);
    return type.ofBytes().apply(bytes);
  }

  private int nextLength(ByteBuffer page) {
    return switch (physical) {
      case BYTE_ARRAY -> page.getInt();
      case INT32, FLOAT -> Integer.BYTES;
      case INT64, DOUBLE -> Long.BYTES;
      case INT96 -> INT96_BYTES;
      default -> leaf.element().type_length;
    };
  }

  private ValuesReader ofLibrary(ByteBuffer page, Encoding encoding, ValuesType what, int total)
      throws IOException {
    LibraryLog.quiet();
    ColumnDescriptor column =
        new ColumnDescriptor(
            new String[] {leaf.name()},
            LibrarySchema.primitive(leaf.element()),
            leaf.repetition(),
            leaf.definition());
    ValuesReader reader =
        org.apache.parquet.column.Encoding.valueOf(encoding.name()).getValuesReader(column, what);
    ByteBufferInputStream in = ByteBufferInputStream.wrap(page.slice());
    reader.initFromPage(total, in);
    page.position(page.position() + (int) in.position());
    return reader;
  }

  private Object next(ValuesReader reader) {
    return switch (physical) {
      case BOOLEAN -> reader.readBoolean();
      case INT32 -> type.ofNumber().apply(reader.readInteger());
      case INT64 -> type.ofNumber().apply(reader.readLong());
      case FLOAT -> reader.readFloat();
      case DOUBLE -> reader.readDouble();
      default -> type.ofBytes().apply(reader.readBytes().getBytes());
    };
  }
}
