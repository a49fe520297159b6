package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.formats.metadata.ParquetMetadata;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import shaded.parquet.org.apache.thrift.TException;
import shaded.parquet.org.apache.thrift.protocol.TCompactProtocol;
import shaded.parquet.org.apache.thrift.protocol.TField;
import shaded.parquet.org.apache.thrift.protocol.TProtocol;
import shaded.parquet.org.apache.thrift.protocol.TProtocolUtil;
import shaded.parquet.org.apache.thrift.transport.TIOStreamTransport;

/**
 * A file's schema and metadata, and the row groups of one split. A node parses it too, so all sizes
 * are bounded, and the other row groups are not kept.
 */
final class Footer {
  static final String MARK = "PAR1";

  private static final byte END_OF_STRUCT = 0;
  private static final int TRAILER = 8;
  private static final int LONGEST = 64 << 20;
  private static final int LONGEST_STRING = 16 << 20;
  private static final int LONGEST_LIST = 200_000;

  /** Early writers left the dictionary's header out of a chunk's length. */
  private static final int SLACK = 100;

  /**
   * The pages of one leaf in one row group.
   *
   * @param statistics null if there are none, or nobody needs them
   */
  record Chunk(
      Range range,
      CompressionCodec codec,
      long values,
      long unpackedBytes,
      Statistics statistics) {}

  record Group(long firstRow, long rows, List<Chunk> chunks) {}

  private final Split split;
  private final boolean filtered;
  private final boolean keepsStatistics;
  private final long dataEnd;
  private final SchemaNode schema;
  private final List<SchemaElement> elements = new ArrayList<>();
  private final List<Group> groups = new ArrayList<>();
  private final Map<String, String> notes = new HashMap<>();
  private final BitSet withTypeOrder = new BitSet();
  private String writer = "";
  private long rows;
  private long declaredRows;
  private int skippedGroups;

  Footer(RandomInput file, Split split, InputFilter filter, ColumnMapping mapping)
      throws IOException {
    this(file, split, filter, mapping, !filter.terms().isEmpty());
  }

  /** Keeps all row groups, with their statistics. */
  static Footer withStatistics(RandomInput file, ColumnMapping mapping) throws IOException {
    return new Footer(file, FileList.whole("", file.length()), InputFilter.NONE, mapping, true);
  }

  private Footer(
      RandomInput file,
      Split split,
      InputFilter filter,
      ColumnMapping mapping,
      boolean keepsStatistics)
      throws IOException {
    this.split = split;
    this.keepsStatistics = keepsStatistics;
    filtered = !filter.terms().isEmpty();
    Range range = range(file);
    dataEnd = range.start();
    try {
      read(thrift(new BufferedInputStream(file.stream(range))));
    } catch (TException e) {
      throw new IOException("its footer is damaged", e);
    }
    if (elements.isEmpty() || (declaredRows != 0 && declaredRows != rows)) {
      throw new IOException("its footer is damaged");
    }
    schema = MappedSchema.forReading(SchemaNode.root(elements), mapping);
    if (filtered && !groups.isEmpty()) {
      skip(new GroupFilter(this, filter, split.path()));
    }
  }

  /** A sample lies as far into the groups that are left as it does into the file. */
  private void skip(GroupFilter filter) {
    List<Group> left = groups.stream().filter(filter::mayMatch).toList();
    skippedGroups = groups.size() - left.size();
    groups.clear();
    if (split.length() > 0) {
      groups.addAll(left);
    } else if (!left.isEmpty()) {
      groups.add(left.get((int) (split.start() * left.size() / split.fileLength())));
    }
  }

  static TProtocol thrift(InputStream in) throws TException {
    return new TCompactProtocol(new TIOStreamTransport(in), LONGEST_STRING, LONGEST_LIST);
  }

  /** From the footer's beginning to the file's end. */
  static Range range(RandomInput file) throws IOException {
    byte[] trailer = file.bytes(new Range(file.length() - TRAILER, file.length()));
    String mark = new String(trailer, Integer.BYTES, MARK.length(), UTF_8);
    if (!mark.equals(MARK)) {
      throw new IOException(
          mark.equals("PARE")
              ? "it is encrypted"
              : "it has no footer, so it is cut short or damaged");
    }
    int length = ByteBuffer.wrap(trailer).order(ByteOrder.LITTLE_ENDIAN).getInt();
    if (length < 0 || length > Math.min(LONGEST, file.length() - TRAILER)) {
      throw new IOException("its footer is damaged, or longer than 64 MiB");
    }
    return new Range(file.length() - TRAILER - length, file.length());
  }

  private void read(TProtocol in) throws TException, IOException {
    declaredRows = -1;
    in.readStructBegin();
    for (TField field = in.readFieldBegin();
        field.type != END_OF_STRUCT;
        field = in.readFieldBegin()) {
      FileMetaData._Fields known = FileMetaData._Fields.findByThriftId(field.id);
      if (known == FileMetaData._Fields.SCHEMA) {
        for (int left = in.readListBegin().size; left > 0; left--) {
          SchemaElement element = new SchemaElement();
          element.read(in);
          elements.add(element);
        }
      } else if (known == FileMetaData._Fields.ROW_GROUPS) {
        for (int left = in.readListBegin().size; left > 0; left--) {
          RowGroup group = new RowGroup();
          group.read(in);
          add(group);
        }
      } else if (known == FileMetaData._Fields.NUM_ROWS) {
        declaredRows = in.readI64();
      } else if (known == FileMetaData._Fields.KEY_VALUE_METADATA) {
        readNotes(in);
      } else if (known == FileMetaData._Fields.CREATED_BY) {
        writer = in.readString();
      } else if (known == FileMetaData._Fields.COLUMN_ORDERS && filtered) {
        readOrders(in);
      } else {
        TProtocolUtil.skip(in, field.type, SchemaNode.DEEPEST);
      }
    }
  }

  private void readOrders(TProtocol in) throws TException {
    int count = in.readListBegin().size;
    for (int leaf = 0; leaf < count; leaf++) {
      ColumnOrder order = new ColumnOrder();
      order.read(in);
      withTypeOrder.set(leaf, order.isSetTYPE_ORDER());
    }
  }

  private void readNotes(TProtocol in) throws TException {
    for (int left = in.readListBegin().size; left > 0; left--) {
      KeyValue note = new KeyValue();
      note.read(in);
      if (ParquetMetadata.isKnown(note.key)) {
        notes.put(note.key, note.isSetValue() ? note.value : "");
      }
    }
  }

  private void add(RowGroup group) throws IOException {
    if (group.num_rows <= 0) {
      return;
    }
    List<Chunk> chunks = new ArrayList<>();
    long start = dataEnd;
    long end = 0;
    for (ColumnChunk column : group.columns) {
      Chunk chunk = chunk(column);
      chunks.add(chunk);
      start = Math.min(start, chunk.range().start());
      end = Math.max(end, chunk.range().end());
    }
    long middle = (start + end) / 2;
    // A split of no bytes is a sample, and takes the group in which it lies.
    if (split.length() == 0
        ? (filtered ? split.start() < split.fileLength() : groups.isEmpty() && split.start() < end)
        : split.start() <= middle && middle < split.end()) {
      groups.add(new Group(rows, group.num_rows, chunks));
    }
    rows += group.num_rows;
  }

  private Chunk chunk(ColumnChunk column) throws IOException {
    if (column.isSetCrypto_metadata()) {
      throw new IOException("it is encrypted");
    } else if (column.isSetFile_path() && !column.file_path.isEmpty()) {
      throw new IOException("it only describes other files, such as " + column.file_path);
    }
    ColumnMetaData chunk = column.meta_data;
    long start =
        chunk.dictionary_page_offset > 0
            ? Math.min(chunk.dictionary_page_offset, chunk.data_page_offset)
            : chunk.data_page_offset;
    if (start < MARK.length()
        || chunk.total_compressed_size < 0
        || chunk.total_compressed_size > dataEnd - start) {
      throw new IOException(
          "it is damaged: the column " + chunk.path_in_schema + " lies outside it");
    }
    return new Chunk(
        new Range(start, Math.min(dataEnd, start + chunk.total_compressed_size + SLACK)),
        chunk.codec,
        chunk.num_values,
        chunk.total_uncompressed_size,
        keepsStatistics ? chunk.statistics : null);
  }

  SchemaNode schema() {
    return schema;
  }

  ParquetMetadata metadata() {
    return new ParquetMetadata(writer, notes);
  }

  /** Of the whole file. */
  long rows() {
    return rows;
  }

  /** Those of the split in which a row may pass the filter. */
  List<Group> groups() {
    return groups;
  }

  int skippedGroups() {
    return skippedGroups;
  }

  /** Whether the writer says that the leaf's bounds are in the order of its logical type. */
  boolean hasTypeOrder(SchemaNode leaf) {
    return withTypeOrder.get(leaf.index());
  }
}
