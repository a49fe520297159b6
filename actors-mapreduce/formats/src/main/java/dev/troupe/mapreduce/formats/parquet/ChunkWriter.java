package dev.troupe.mapreduce.formats.parquet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageWriter;
import org.apache.parquet.column.statistics.SizeStatistics;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.column.statistics.geospatial.GeospatialStatistics;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/**
 * Compresses the pages that the library has encoded for one leaf, and keeps them until their row
 * group ends.
 */
final class ChunkWriter implements PageWriter {
  private static final int LONGEST_STATISTICS = 256;

  /** Floats may be NaN, and the library would order our wide decimals as unsigned bytes. */
  private static final Set<Type> WITH_BOUNDS =
      EnumSet.of(Type.BOOLEAN, Type.INT32, Type.INT64, Type.BYTE_ARRAY);

  private final ColumnMetaData chunk;
  private final Statistics<?> statistics;
  private final List<byte[]> pieces = new ArrayList<>();
  private long dictionaryBytes;

  ChunkWriter(ColumnDescriptor column, Type type, CompressionCodec codec) {
    chunk =
        new ColumnMetaData(type, new ArrayList<>(), List.of(column.getPath()), codec, 0, 0, 0, 0);
    statistics = Statistics.createStats(column.getPrimitiveType());
  }

  @Override
  public void writePage(
      BytesInput page,
      int values,
      int rows,
      Statistics<?> ofPage,
      SizeStatistics sizes,
      GeospatialStatistics places,
      Encoding repetitions,
      Encoding definitions,
      Encoding encoding)
      throws IOException {
    writePage(page, values, rows, ofPage, repetitions, definitions, encoding);
  }

  @Override
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The interface demands it.
  public void writePage(
      BytesInput page,
      int values,
      Statistics<?> ofPage,
      Encoding repetitions,
      Encoding definitions,
      Encoding encoding)
      throws IOException {
    writePage(page, values, -1, ofPage, repetitions, definitions, encoding);
  }

  @Override
  public void writePage(
      BytesInput page,
      int values,
      int rows,
      Statistics<?> ofPage,
      Encoding repetitions,
      Encoding definitions,
      Encoding encoding)
      throws IOException {
    DataPageHeader header =
        new DataPageHeader(values, used(encoding), used(definitions), used(repetitions));
    pieces.addAll(
        packed(new PageHeader().setType(PageType.DATA_PAGE).setData_page_header(header), page));
    chunk.num_values += values;
    statistics.mergeStatistics(ofPage);
  }

  @Override
  public void writePageV2(
      int rows,
      int nulls,
      int values,
      BytesInput repetitions,
      BytesInput definitions,
      Encoding encoding,
      BytesInput page,
      Statistics<?> ofPage) {
    throw new UnsupportedOperationException(
        "the files have pages of version 1, which every reader knows");
  }

  @Override
  public void writeDictionaryPage(DictionaryPage page) throws IOException {
    DictionaryPageHeader header =
        new DictionaryPageHeader(page.getDictionarySize(), used(page.getEncoding()));
    long before = chunk.total_compressed_size;
    pieces.addAll(
        0,
        packed(
            new PageHeader().setType(PageType.DICTIONARY_PAGE).setDictionary_page_header(header),
            page.getBytes()));
    dictionaryBytes = chunk.total_compressed_size - before;
  }

  private org.apache.parquet.format.Encoding used(Encoding encoding) {
    var stored = org.apache.parquet.format.Encoding.valueOf(encoding.name());
    if (!chunk.encodings.contains(stored)) {
      chunk.encodings.add(stored);
    }
    return stored;
  }

  private List<byte[]> packed(PageHeader header, BytesInput page) throws IOException {
    int size = Math.toIntExact(page.size());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(size);
    page.writeAllTo(bytes);
    byte[] packed = Compression.pack(chunk.codec, bytes.toByteArray());
    CRC32 sum = new CRC32();
    sum.update(packed);
    bytes.reset();
    Util.writePageHeader(
        header
            .setUncompressed_page_size(size)
            .setCompressed_page_size(packed.length)
            .setCrc((int) sum.getValue()),
        bytes);
    chunk.total_uncompressed_size += bytes.size() + size;
    chunk.total_compressed_size += bytes.size() + packed.length;
    return List.of(bytes.toByteArray(), packed);
  }

  /** Writes the pages at this offset of the file, and describes them. */
  ColumnMetaData writeTo(OutputStream out, long offset) throws IOException {
    for (byte[] piece : pieces) {
      out.write(piece);
    }
    if (dictionaryBytes > 0) {
      chunk.setDictionary_page_offset(offset);
    }
    var stored = new org.apache.parquet.format.Statistics().setNull_count(statistics.getNumNulls());
    if (WITH_BOUNDS.contains(chunk.type)
        && statistics.hasNonNullValue()
        && statistics.isSmallerThan(LONGEST_STATISTICS)) {
      stored.setMin_value(statistics.getMinBytes()).setMax_value(statistics.getMaxBytes());
    }
    return chunk.setData_page_offset(offset + dictionaryBytes).setStatistics(stored);
  }

  @Override
  public long getMemSize() {
    return chunk.total_compressed_size;
  }

  @Override
  public long allocatedSize() {
    return getMemSize();
  }

  @Override
  public String memUsageString(String prefix) {
    return prefix + " " + getMemSize() + " bytes";
  }
}
