package dev.troupe.mapreduce.formats.parquet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Compresses the encoded pages of one leaf, and keeps them until their row group ends. */
final class ChunkWriter {
  private final ColumnMetaData chunk;
  private final List<byte[]> pieces = new ArrayList<>();
  private long dictionaryBytes;

  ChunkWriter(List<String> path, Type type, CompressionCodec codec) {
    chunk = new ColumnMetaData(type, new ArrayList<>(), path, codec, 0, 0, 0, 0);
  }

  /** Adds a page of version 1, which every reader knows. */
  void addPage(
      BytesInput page, int values, Encoding encoding, Encoding definitions, Encoding repetitions)
      throws IOException {
    DataPageHeader header =
        new DataPageHeader(values, used(encoding), used(definitions), used(repetitions));
    pieces.addAll(
        packed(new PageHeader().setType(PageType.DATA_PAGE).setData_page_header(header), page));
    chunk.num_values += values;
  }

  void addDictionary(BytesInput page, int entries) throws IOException {
    DictionaryPageHeader header =
        new DictionaryPageHeader(entries, used(Encoding.PLAIN_DICTIONARY));
    long before = chunk.total_compressed_size;
    pieces.addAll(
        0,
        packed(
            new PageHeader().setType(PageType.DICTIONARY_PAGE).setDictionary_page_header(header),
            page));
    dictionaryBytes = chunk.total_compressed_size - before;
  }

  private Encoding used(Encoding encoding) {
    if (!chunk.encodings.contains(encoding)) {
      chunk.encodings.add(encoding);
    }
    return encoding;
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
    return chunk.setData_page_offset(offset + dictionaryBytes);
  }

  long packedBytes() {
    return chunk.total_compressed_size;
  }
}
