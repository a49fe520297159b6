package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.formats.metadata.TextTimes;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.TypeDefinedOrder;
import org.apache.parquet.format.Util;
import org.apache.parquet.schema.MessageType;

/**
 * Writes a file of Parquet. All sizes follow from the schema and the rows, so the bytes never
 * depend on the heap.
 */
final class ParquetWriter implements RowWriter {
  private static final int GROUP_BYTES = 32 << 20;
  private static final int GROUP_ROWS = 1 << 20;
  private static final int ROWS_BETWEEN_CHECKS = 16;

  /** For the open pages of all columns. A dictionary takes ten times its size in the heap. */
  private static final int ALL_PAGES = 2 << 20;

  private final List<Column> columns;
  private final CompressionCodec codec;
  private final boolean nanos;
  private final OutputStream out;
  private final FileMetaData footer;
  private final SchemaNode schema;
  private final Map<ColumnDescriptor, ChunkWriter> chunks = new LinkedHashMap<>();
  private final Shredder[] shredders;
  private ColumnWriteStore store;
  private long position = Footer.MARK.length();
  private int rows;

  /** Stays true after a row that has failed. */
  private boolean withinRow;

  ParquetWriter(
      List<Column> columns,
      CompressionCodec codec,
      boolean nanos,
      boolean textTimes,
      OutputStream out)
      throws IOException {
    this.columns = columns;
    this.codec = codec;
    this.nanos = nanos;
    this.out = out;
    // Readers trust statistics only if they can parse the writer's version.
    footer =
        new FileMetaData(1, OutputSchema.of(columns, nanos, textTimes), 0, new ArrayList<>())
            .setCreated_by("troupe version 1.0.0 (build 1)");
    if (textTimes) {
      TextTimes.note(columns)
          .ifPresent(
              note -> footer.addToKey_value_metadata(new KeyValue(TextTimes.KEY).setValue(note)));
    }
    schema = SchemaNode.root(footer.schema);
    footer.setColumn_orders(
        schema.leaves().map(leaf -> ColumnOrder.TYPE_ORDER(new TypeDefinedOrder())).toList());
    shredders = new Shredder[columns.size()];
    out.write(Footer.MARK.getBytes(UTF_8));
  }

  @Override
  public void write(Object[] row) throws IOException {
    if (rows == 0) {
      beginGroup();
    }
    withinRow = true;
    for (int i = 0; i < shredders.length; i++) {
      shredders[i].writeField(row[i], 0);
    }
    store.endRecord();
    withinRow = false;
    if (++rows % ROWS_BETWEEN_CHECKS == 0 && isFull()) {
      endGroup();
    }
  }

  private boolean isFull() {
    long bytes = 0;
    for (ChunkWriter chunk : chunks.values()) {
      bytes += chunk.getMemSize();
    }
    return rows >= GROUP_ROWS || bytes >= GROUP_BYTES;
  }

  private void beginGroup() {
    MessageType message = LibrarySchema.message(schema);
    List<ColumnDescriptor> leaves = message.getColumns();
    schema
        .leaves()
        .forEach(
            leaf ->
                chunks.put(
                    leaves.get(leaf.index()),
                    new ChunkWriter(leaves.get(leaf.index()), leaf.element().type, codec)));
    int page = Math.max(1 << 10, Math.min(128 << 10, ALL_PAGES / leaves.size()));
    store =
        ParquetProperties.builder()
            .withPageSize(page)
            .withDictionaryPageSize(page)
            .withMinRowCountForPageSizeCheck(1)
            .withMaxRowCountForPageSizeCheck(100)
            .withSizeStatisticsEnabled(false)
            .build()
            .newColumnWriteStore(message, chunks::get);
    List<ColumnWriter> writers = leaves.stream().map(store::getColumnWriter).toList();
    Arrays.setAll(
        shredders, i -> new Shredder(columns.get(i), schema.children().get(i), writers, nanos));
  }

  private void endGroup() throws IOException {
    store.close();
    RowGroup group = new RowGroup(new ArrayList<>(), 0, rows);
    for (ChunkWriter writer : chunks.values()) {
      ColumnMetaData chunk = writer.writeTo(out, position);
      group.columns.add(new ColumnChunk(0).setMeta_data(chunk));
      group.total_byte_size += chunk.total_uncompressed_size;
      position += chunk.total_compressed_size;
    }
    footer.row_groups.add(group);
    footer.num_rows += rows;
    rows = 0;
  }

  @Override
  public void close() throws IOException {
    try (out) {
      if (rows > 0 && !withinRow) {
        endGroup();
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      Util.writeFileMetaData(footer, bytes);
      BytesUtils.writeIntLittleEndian(bytes, bytes.size());
      bytes.writeBytes(Footer.MARK.getBytes(UTF_8));
      bytes.writeTo(out);
    }
  }
}
