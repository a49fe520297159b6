package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.batch.ColumnVector;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;

/**
 * A cursor over one leaf's values and their levels. It holds one page, and one decoded batch of it.
 * A column that is not nested is read by whole batches instead.
 */
final class LeafReader implements Supplier<Object> {
  static final int LARGEST_BATCH = RowBatch.MAX_ROWS;

  private final SchemaNode leaf;
  private final int heapShare;
  private final Decoders decoders;
  private final PageBuffer dataPage;
  private final PageBuffer dictionaryPage;
  private final int[] repetitions = new int[LARGEST_BATCH];
  private final int[] definitions = new int[LARGEST_BATCH];
  private final ColumnVector batch;

  /** Of a batch with missing values. */
  private final int[] codes = new int[LARGEST_BATCH];

  /** Whether all {@link #definitions} say that a value is present. */
  private boolean areAllFull;

  private int at;
  private int size;

  private Pages pages;
  private long leftInChunk;
  private int batchSize;

  private ByteBuffer page;
  private Encoding encoding;
  private int leftInPage;
  private Decoders.Numbers repetitionLevels;
  private Decoders.Numbers definitionLevels;

  /** Null until the page's first value, since a page without any may lack its encoding's header. */
  private Decoders.Values values;

  LeafReader(SchemaNode leaf, StoredType type, int heapShare) {
    this.leaf = leaf;
    this.heapShare = heapShare;
    decoders = new Decoders(leaf, type, heapShare);
    batch = decoders.vector();
    dataPage = new PageBuffer(heapShare / 2);
    dictionaryPage = new PageBuffer(heapShare / 2);
  }

  void begin(RandomInput file, Footer.Group group, PageBuffer packedPages) {
    Footer.Chunk chunk = group.chunks().get(leaf.index());
    pages = new Pages(file, chunk, packedPages);
    leftInChunk = chunk.values();
    long valueBytes = 1 + chunk.unpackedBytes() / Math.max(1, chunk.values());
    batchSize = (int) Math.max(1, Math.min(LARGEST_BATCH, heapShare / 8 / valueBytes));
  }

  boolean isAtEnd() {
    return at == size && leftInChunk == 0;
  }

  /** Of the next value; 0 at the end of the row group. */
  int repetition() {
    return isAtEnd() ? 0 : repetitions[index()];
  }

  int definition() {
    return definitions[index()];
  }

  /** Takes the next value, which is null if it is missing at any level. */
  @Override
  public Object get() {
    Object value = batch.value(index());
    at++;
    return value;
  }

  private int index() {
    if (at == size) {
      decode(available());
      at = 0;
    }
    return at;
  }

  ColumnVector vector() {
    return batch;
  }

  /** How many values the next batch can have; at least one. */
  int available() {
    try {
      while (leftInPage == 0) {
        nextPage();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // A dictionary's entry is stored once, but each row's record may make a copy of it.
    int fitting = Math.max(1, heapShare / (1 + decoders.longestValue()));
    return Math.min(Math.min(batchSize, fitting), leftInPage);
  }

  /** Takes so many of the {@link #available} values into the vector. */
  void decode(int count) {
    size = count;
    at = count;
    int present = decodeLevels();
    int[] ofPresent = present == 0 ? codes : values().read(present);
    if (present == count) {
      batch.setCodes(ofPresent);
    } else {
      for (int i = 0, next = 0; i < count; i++) {
        codes[i] = definitions[i] == leaf.definition() ? ofPresent[next++] : ColumnVector.MISSING;
      }
      batch.setCodes(codes);
    }
    leftInPage -= count;
    leftInChunk -= count;
  }

  private Decoders.Values values() {
    try {
      if (values == null) {
        values = decoders.values(page, encoding, leftInPage);
      }
      return values;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns how many values of the batch are present. */
  private int decodeLevels() {
    if (leaf.repetition() > 0) {
      repetitionLevels.read(repetitions, size);
    }
    int full = leaf.definition();
    if (full == 0) {
      return size;
    } else if (definitionLevels.skips(full, size)) {
      if (!areAllFull) {
        Arrays.fill(definitions, full);
        areAllFull = true;
      }
      return size;
    }
    areAllFull = false;
    definitionLevels.read(definitions, size);
    int present = 0;
    for (int i = 0; i < size; i++) {
      present += definitions[i] == full ? 1 : 0;
    }
    return present;
  }

  private void nextPage() throws IOException {
    PageHeader header = pages.next();
    values = null;
    if (header.type == PageType.DICTIONARY_PAGE) {
      decoders.setDictionary(
          pages.content(dictionaryPage), header.dictionary_page_header.num_values);
    } else if (header.type == PageType.DATA_PAGE) {
      DataPageHeader data = header.data_page_header;
      beginPage(data.num_values, data.encoding);
      repetitionLevels = decoders.levels(page, data.repetition_level_encoding, true, leftInPage);
      definitionLevels = decoders.levels(page, data.definition_level_encoding, false, leftInPage);
    } else if (header.type == PageType.DATA_PAGE_V2) {
      DataPageHeaderV2 data = header.data_page_header_v2;
      beginPage(data.num_values, data.encoding);
      repetitionLevels =
          RunDecoder.take(
              page, data.repetition_levels_byte_length, Decoders.width(leaf.repetition()));
      definitionLevels =
          RunDecoder.take(
              page, data.definition_levels_byte_length, Decoders.width(leaf.definition()));
    }
  }

  private void beginPage(int count, Encoding ofValues) throws IOException {
    if (count < 0 || count > leftInChunk) {
      throw new IOException(
          "it is damaged: the column " + leaf.name() + " has a wrong number of values");
    }
    leftInPage = count;
    encoding = ofValues;
    page = pages.content(dataPage);
  }
}
