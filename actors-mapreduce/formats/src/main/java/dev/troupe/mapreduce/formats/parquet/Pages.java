package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.packing.ArrayInput;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import shaded.parquet.org.apache.thrift.TException;

/** Goes through the pages of a column chunk, and verifies the checksums that they have. */
final class Pages {
  private static final int USUAL_HEADER = 512;

  private final RandomInput file;
  private final Footer.Chunk chunk;
  private final PageBuffer packedPages;
  private PageHeader header;

  /** Behind the current page. */
  private long position;

  Pages(RandomInput file, Footer.Chunk chunk, PageBuffer packedPages) {
    this.file = file;
    this.chunk = chunk;
    this.packedPages = packedPages;
    position = chunk.range().start();
  }

  PageHeader next() throws IOException {
    InputStream in =
        new BufferedInputStream(
            file.stream(new Range(position, chunk.range().end())), USUAL_HEADER);
    header = new PageHeader();
    try {
      header.read(
          Footer.thrift(
              new ArrayInput() {
                @Override
                protected int fill(byte[] bytes, int offset, int length) throws IOException {
                  int count = in.read(bytes, offset, length);
                  position += Math.max(0, count);
                  return count;
                }
              }));
    } catch (TException e) {
      throw new IOException("it is damaged: a page's header makes no sense at byte " + position, e);
    }
    position += header.compressed_page_size;
    if (header.compressed_page_size < 0 || position > chunk.range().end()) {
      throw new EOFException("a page reaches beyond its column");
    }
    return header;
  }

  /** The current page, unpacked. */
  ByteBuffer content(PageBuffer space) throws IOException {
    ByteBuffer packed = packedPages.take(header.compressed_page_size);
    PageBuffer.fill(packed, file.stream(new Range(position - packed.capacity(), position)));
    if (header.isSetCrc()) {
      CRC32 sum = new CRC32();
      sum.update(packed.rewind());
      if ((int) sum.getValue() != header.crc) {
        throw new IOException(
            "it is damaged: the page before byte " + position + " has a wrong checksum");
      }
    }
    DataPageHeaderV2 second = header.data_page_header_v2;
    // In version 2 the levels are never compressed.
    int levels =
        second == null
            ? 0
            : second.repetition_levels_byte_length + second.definition_levels_byte_length;
    ByteBuffer page = space.take(header.uncompressed_page_size).put(packed.slice(0, levels));
    Compression.unpack(
        second == null || second.is_compressed ? chunk.codec() : CompressionCodec.UNCOMPRESSED,
        packed.position(levels),
        page);
    return page.rewind();
  }
}
