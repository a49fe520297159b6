package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.table.Column;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.stream.IntStream;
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

  /** The codes of a batch whose values are its entries. */
  private static final int[] IN_ORDER = IntStream.range(0, LeafReader.LARGEST_BATCH).toArray();

  /** Levels, or indexes into a dictionary. */
  interface Numbers {
    void read(int[] into, int count);

    /** Passes over the next ones if it sees at once that they all are this number. */
    default boolean skips(int number, int count) {
      return false;
    }
  }

  /** Values of which none is missing. */
  interface Values {
    /** Gives the vector its entries, and returns the values' codes, which nobody may change. */
    int[] read(int count);
  }

  private final SchemaNode leaf;
  private final Type physical;
  private final StoredType type;
  private final int heapShare;
  private final ColumnVector vector;
  private final int[] indexes = new int[LeafReader.LARGEST_BATCH];

  // The entries of a batch that shares no dictionary. One of the two is null.
  private final long[] numbers;
  private final Object[] objects;

  /** Null unless the leaf has plain strings. */
  private final PlainTexts texts;

  private ByteBuffer dictionary;
  private int dictionarySize;
  private int longestValue;
  private int[] entryOffsets;

  /** The decoded dictionary, whose objects all rows share. Null if it is too large, or mutable. */
  private Object[] entries;

  private long[] entryNumbers;

  Decoders(SchemaNode leaf, StoredType type, int heapShare) {
    this.leaf = leaf;
    this.type = type;
    this.heapShare = heapShare;
    physical = leaf.element().type;
    boolean ofBytes =
        physical == Type.BYTE_ARRAY
            || physical == Type.FIXED_LEN_BYTE_ARRAY
            || physical == Type.INT96;
    numbers = ofBytes ? null : new long[LeafReader.LARGEST_BATCH];
    objects = ofBytes ? new Object[LeafReader.LARGEST_BATCH] : null;
    texts = physical == Type.BYTE_ARRAY && type.isText() ? new PlainTexts() : null;
    vector = new ColumnVector(type.isBare() ? type.column().kind() : null, type.ofNumber());
  }

  ColumnVector vector() {
    return vector;
  }

  /** The most bytes of a value since the last dictionary began. */
  int longestValue() {
    return longestValue;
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
    dictionarySize = size;
    longestValue = 0;
    boolean shared =
        type.column().kind() != Column.Kind.BYTES
            && (long) size * OBJECT_BYTES + page.remaining() <= heapShare;
    entries = shared ? new Object[size] : null;
    entryNumbers = shared && numbers != null ? new long[size] : null;
    entryOffsets = shared ? null : new int[size];
    if (shared) {
      plain(page, entryNumbers, entries, size);
    } else {
      for (int i = 0; i < size; i++) {
        entryOffsets[i] = page.position();
        int length = nextLength(page);
        longestValue = Math.max(longestValue, length);
        page.position(page.position() + length);
      }
    }
  }

  /** The rest of the page. */
  Values values(ByteBuffer page, Encoding encoding, int total) throws IOException {
    if (encoding == Encoding.RLE_DICTIONARY || encoding == Encoding.PLAIN_DICTIONARY) {
      int width = page.get();
      RunDecoder runs = new RunDecoder(page, width);
      return count -> {
        runs.read(indexes, count);
        return entries != null ? shared(count) : lookUp(count);
      };
    } else if (encoding == Encoding.PLAIN && physical != Type.BOOLEAN) {
      return count -> {
        if (texts != null && texts.takes(page, count)) {
          longestValue = Math.max(longestValue, texts.longest());
          vector.setTexts(texts);
          return IN_ORDER;
        }
        plain(page, numbers, objects, count);
        return inOrder();
      };
    }
    ValuesReader reader = ofLibrary(page, encoding, ValuesType.VALUES, total);
    return count -> {
      for (int i = 0; i < count; i++) {
        if (numbers != null) {
          numbers[i] = nextNumber(reader);
        } else {
          objects[i] = type.ofBytes().apply(reader.readBytes().getBytes());
        }
      }
      return inOrder();
    };
  }

  private int[] inOrder() {
    vector.setEntries(numbers, objects);
    return IN_ORDER;
  }

  private int[] shared(int count) {
    int last = dictionarySize - 1;
    int signs = 0;
    for (int i = 0; i < count; i++) {
      signs |= indexes[i] | (last - indexes[i]);
    }
    if (signs < 0) {
      throw new IndexOutOfBoundsException("a value is not in its dictionary");
    }
    vector.setDictionary(entryNumbers, entries);
    return indexes;
  }

  private int[] lookUp(int count) {
    for (int i = 0; i < count; i++) {
      dictionary.position(entryOffsets[indexes[i]]);
      if (numbers != null) {
        numbers[i] = isWide() ? dictionary.getLong() : dictionary.getInt();
      } else {
        objects[i] = nextObject(dictionary);
      }
    }
    return inOrder();
  }

  private boolean isWide() {
    return physical == Type.INT64 || physical == Type.DOUBLE;
  }

  /** Fills the numbers, or the objects if there are none. */
  private void plain(ByteBuffer page, long[] intoNumbers, Object[] intoObjects, int count) {
    if (intoNumbers == null) {
      for (int i = 0; i < count; i++) {
        intoObjects[i] = nextObject(page);
      }
    } else if (isWide()) {
      page.asLongBuffer().get(intoNumbers, 0, count);
      page.position(page.position() + count * Long.BYTES);
    } else {
      for (int i = 0; i < count; i++) {
        intoNumbers[i] = page.getInt();
      }
    }
  }

  private Object nextObject(ByteBuffer page) {
    byte[] bytes = new byte[Objects.checkIndex(nextLength(page), page.remaining() + 1)];
    page.get(bytes);
    longestValue = Math.max(longestValue, bytes.length);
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

  private long nextNumber(ValuesReader reader) {
    return switch (physical) {
      case BOOLEAN -> reader.readBoolean() ? 1 : 0;
      case INT32 -> reader.readInteger();
      case FLOAT -> Float.floatToRawIntBits(reader.readFloat());
      case DOUBLE -> Double.doubleToRawLongBits(reader.readDouble());
      default -> reader.readLong();
    };
  }
}
