package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.formats.metadata.Meaning;
import dev.troupe.mapreduce.formats.metadata.TextTimes;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Constraints;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.TypeDefinedOrder;
import org.apache.parquet.format.Util;

/**
 * Writes a file of Parquet. All sizes follow from the schema and the rows, so the bytes never
 * depend on the heap.
 */
final class ParquetWriter implements RowWriter {
  private static final int GROUP_BYTES = 32 << 20;
  private static final int GROUP_ROWS = 1 << 20;
  private static final int ROWS_BETWEEN_CHECKS = 16;

  private static final int PAGE_ROWS = 20_000;
  private static final int MAX_ROWS_BETWEEN_PAGE_CHECKS = 100;

  /** For the open pages of all columns. A dictionary takes ten times its size in the heap. */
  private static final int ALL_PAGES = 2 << 20;

  private final List<Column> columns;
  private final CompressionCodec codec;
  private final boolean nanos;
  private final OutputStream out;
  private final FileMetaData footer;
  private final SchemaNode schema;
  private final LeafWriter[] leaves;
  private final int pageBytes;
  private final Shredder[] shredders;
  private long position = Footer.MARK.length();
  private int rows;
  private int nextPageCheck;
  private boolean allBounds;
  private Predicate<String> hasCategory = column -> false;

  /** Stays true after a row that has failed. */
  private boolean withinRow;

  ParquetWriter(
      List<Column> columns,
      CompressionCodec codec,
      boolean nanos,
      boolean textTimes,
      ColumnMapping mapping,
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
    // That note goes by names, and a table with a mapping has such times as strings anyway.
    if (textTimes && mapping.isNone()) {
      TextTimes.note(columns).ifPresent(text -> note(TextTimes.KEY, text));
    }
    Map<String, Integer> lengths = Constraints.lengthsIn(columns);
    if (!lengths.isEmpty()) {
      note(Constraints.NOTE, PlainText.json(lengths));
    }
    schema = SchemaNode.root(footer.schema);
    MappedSchema.store(schema, mapping);
    footer.setColumn_orders(
        schema.leaves().map(leaf -> ColumnOrder.TYPE_ORDER(new TypeDefinedOrder())).toList());
    leaves = new LeafWriter[footer.column_orders.size()];
    pageBytes = Math.max(1 << 10, Math.min(128 << 10, ALL_PAGES / Math.max(1, leaves.length)));
    shredders = new Shredder[columns.size()];
    out.write(Footer.MARK.getBytes(UTF_8));
  }

  /** As a reader sees them who knows no notes. */
  List<Column> storedColumns() {
    return schema.children().stream()
        .map(node -> Assembly.describe(node, Meaning.AS_STORED))
        .toList();
  }

  void note(String key, String text) {
    footer.addToKey_value_metadata(new KeyValue(key).setValue(text));
  }

  /**
   * A log of Delta Lake needs more bounds than other files have, whose bytes must stay the same.
   */
  void boundAllTypes() {
    allBounds = true;
  }

  /** Tells the columns whose leaves always get a dictionary. */
  void categoriesIn(Predicate<String> columnNames) {
    hasCategory = columnNames;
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
    if (++rows >= nextPageCheck) {
      endFullPages();
    }
    withinRow = false;
    if (rows % ROWS_BETWEEN_CHECKS == 0 && isFull()) {
      endGroup();
    }
  }

  /**
   * Ends the pages that are nine tenths full, and looks again halfway to where the next one would
   * be full. This rule decides a file's bytes, on which all attempts must agree.
   */
  private void endFullPages() throws IOException {
    long wait = MAX_ROWS_BETWEEN_PAGE_CHECKS;
    for (LeafWriter leaf : leaves) {
      long bytes = leaf.pageBytes();
      int inPage = rows - leaf.firstRow();
      long space = pageBytes - bytes;
      if (space <= pageBytes / 10 || inPage >= PAGE_ROWS) {
        leaf.endPage(rows);
        space = pageBytes;
      } else {
        wait = Math.min(wait, PAGE_ROWS - inPage);
      }
      long rowsToFill = bytes == 0 ? MAX_ROWS_BETWEEN_PAGE_CHECKS : inPage * space / bytes;
      wait = Math.min(wait, Math.max(1, rowsToFill / 2));
    }
    nextPageCheck = rows + (int) wait;
  }

  private boolean isFull() {
    long bytes = 0;
    for (LeafWriter leaf : leaves) {
      bytes += leaf.packedBytes();
    }
    return rows >= GROUP_ROWS || bytes >= GROUP_BYTES;
  }

  private void beginGroup() {
    schema.children().forEach(column -> beginLeaves(column, List.of()));
    Arrays.setAll(
        shredders, i -> new Shredder(columns.get(i), schema.children().get(i), leaves, nanos));
    nextPageCheck = 1;
  }

  private void beginLeaves(SchemaNode node, List<String> above) {
    List<String> path = Stream.concat(above.stream(), Stream.of(node.storedName())).toList();
    if (node.isLeaf()) {
      leaves[node.index()] =
          new LeafWriter(
              node,
              new ChunkWriter(path, node.element().type, codec),
              pageBytes,
              allBounds,
              hasCategory.test(path.get(0)));
    }
    node.children().forEach(child -> beginLeaves(child, path));
  }

  private void endGroup() throws IOException {
    RowGroup group = new RowGroup(new ArrayList<>(), 0, rows);
    for (LeafWriter leaf : leaves) {
      ColumnMetaData chunk = leaf.writeTo(out, position, rows);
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
