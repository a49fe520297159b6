package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.plain.BooleanPlainValuesWriter;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridValuesWriter;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.Type;

/**
 * Encodes one leaf of a row group. It gathers a page's values in the plain encoding, and leaves
 * bounds and dictionary to the page's end, where they take one short loop each.
 */
final class LeafWriter {
  private static final int FIRST_LEVEL_BYTES = 64;

  private final Type type;
  private final ChunkWriter chunk;
  private final ChunkBounds bounds;

  // Null where the schema allows only the level 0.
  private final ValuesWriter repetitions;
  private final ValuesWriter definitions;

  /** Null unless the values are booleans, which take a bit each. */
  private final ValuesWriter bits;

  /** Null for a type that has none. */
  private final DictionaryEncoder dictionary;

  private final ByteSink plain = new ByteSink(Integer.MAX_VALUE - 8);
  private int values;
  private int missing;
  private long missingInChunk;
  private int firstRow;

  LeafWriter(
      SchemaNode leaf, ChunkWriter chunk, int pageBytes, boolean allBounds, boolean category) {
    this.chunk = chunk;
    type = leaf.element().type;
    bounds = new ChunkBounds(leaf.element(), allBounds);
    repetitions = levels(leaf.repetition(), pageBytes);
    definitions = levels(leaf.definition(), pageBytes);
    bits = type == Type.BOOLEAN ? new BooleanPlainValuesWriter() : null;
    dictionary =
        type == Type.BOOLEAN || type == Type.FIXED_LEN_BYTE_ARRAY
            ? null
            : new DictionaryEncoder(type, pageBytes, category);
  }

  private static ValuesWriter levels(int highest, int pageBytes) {
    return highest == 0
        ? null
        : new RunLengthBitPackingHybridValuesWriter(
            Decoders.width(highest),
            FIRST_LEVEL_BYTES,
            pageBytes,
            HeapByteBufferAllocator.getInstance());
  }

  /** Comes before each value. */
  void writeLevels(int repetition, int definition) {
    values++;
    if (definitions != null) {
      definitions.writeInteger(definition);
      if (repetitions != null) {
        repetitions.writeInteger(repetition);
      }
    }
  }

  void writeMissing() {
    missing++;
  }

  void writeBoolean(boolean value) {
    bits.writeBoolean(value);
    bounds.add(value ? 1 : 0, value ? 1 : 0);
  }

  void writeInt(int value) {
    int at = plain.reserve(Integer.BYTES);
    PlainEncoding.INT.set(plain.array(), at, value);
  }

  void writeLong(long value) {
    int at = plain.reserve(Long.BYTES);
    PlainEncoding.LONG.set(plain.array(), at, value);
  }

  void writeBytes(byte[] value) {
    if (type == Type.BYTE_ARRAY) {
      writeInt(value.length);
    }
    plain.put(value, 0, value.length);
  }

  /** Of the open page, without a dictionary. */
  long pageBytes() {
    return plain.length() + size(repetitions) + size(definitions) + size(bits);
  }

  private static long size(ValuesWriter part) {
    return part == null ? 0 : part.getBufferedSize();
  }

  /** Of the pages that have ended, and of a category's dictionary. */
  long packedBytes() {
    return chunk.packedBytes() + (dictionary == null ? 0 : dictionary.unboundedBytes());
  }

  /** The open page's first row within the group. */
  int firstRow() {
    return firstRow;
  }

  void endPage(int nextRow) throws IOException {
    bounds.addAll(plain);
    BytesInput indexes = dictionary == null ? null : dictionary.encode(plain, values - missing);
    chunk.addPage(
        BytesInput.concat(
            bytes(repetitions),
            bytes(definitions),
            bytes(bits),
            indexes != null ? indexes : BytesInput.from(plain.array(), 0, plain.length())),
        values,
        indexes != null ? Encoding.PLAIN_DICTIONARY : Encoding.PLAIN,
        definitions == null ? Encoding.BIT_PACKED : Encoding.RLE,
        repetitions == null ? Encoding.BIT_PACKED : Encoding.RLE);
    for (ValuesWriter part : new ValuesWriter[] {repetitions, definitions, bits}) {
      if (part != null) {
        part.reset();
      }
    }
    plain.clear();
    missingInChunk += missing;
    values = 0;
    missing = 0;
    firstRow = nextRow;
  }

  private static BytesInput bytes(ValuesWriter part) {
    return part == null ? BytesInput.empty() : part.getBytes();
  }

  /** Writes the chunk at this offset of the file, and describes it. */
  ColumnMetaData writeTo(OutputStream out, long offset, int rows) throws IOException {
    if (rows > firstRow) {
      endPage(rows);
    }
    if (dictionary != null && dictionary.isUsed()) {
      chunk.addDictionary(dictionary.usedBytes(), dictionary.usedEntries());
    }
    return chunk.writeTo(out, offset).setStatistics(bounds.stored().setNull_count(missingInChunk));
  }
}
