package dev.troupe.mapreduce.formats.metadata;

import com.google.flatbuffers.FlatBufferBuilder;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.arrow.flatbuf.Date;
import org.apache.arrow.flatbuf.DateUnit;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.DictionaryEncoding;
import org.apache.arrow.flatbuf.DictionaryKind;
import org.apache.arrow.flatbuf.Endianness;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FixedSizeList;
import org.apache.arrow.flatbuf.FloatingPoint;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.KeyValue;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flatbuf.MetadataVersion;
import org.apache.arrow.flatbuf.Precision;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.Time;
import org.apache.arrow.flatbuf.TimeUnit;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;

/**
 * Makes the note that {@link ArrowSchema} reads. An old file's note will not do for a new one:
 * readers match its fields by position, and it has that file's own notes within it.
 */
final class ArrowSchemaWriter {
  private static final int ALIGNMENT = 8;
  private static final int DECIMAL_BITS = 128;

  private final FlatBufferBuilder out = new FlatBufferBuilder();
  private final Map<String, ArrowField> old;
  private final short unit;
  private long dictionaries;

  /** A constant of {@link Type}, and the offset of its table. */
  private record Written(byte type, int offset) {}

  ArrowSchemaWriter(Map<String, ArrowField> old, boolean nanos) {
    this.old = old;
    unit = nanos ? TimeUnit.NANOSECOND : TimeUnit.MICROSECOND;
  }

  /** Takes the columns as the file stores them, and its other notes. */
  String note(List<Column> columns, Map<String, String> notes) {
    int fields =
        out.createVectorOfTables(
            columns.stream().mapToInt(column -> field(column.name(), column)).toArray());
    int schema = Schema.createSchema(out, Endianness.Little, fields, metadata(notes), 0);
    out.finish(Message.createMessage(out, MetadataVersion.V5, MessageHeader.Schema, schema, 0, 0));
    byte[] message = out.sizedByteArray();
    int padded = (message.length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    ByteBuffer framed = ByteBuffer.allocate(ALIGNMENT + padded).order(ByteOrder.LITTLE_ENDIAN);
    framed.putInt(ArrowSchema.CONTINUATION).putInt(padded).put(message);
    return Base64.getEncoder().encodeToString(framed.array());
  }

  private int field(String path, Column column) {
    int[] children =
        IntStream.range(0, column.children().size()).map(i -> child(path, column, i)).toArray();
    if (column.kind() == Kind.MAP) {
      Column entries = Column.of("key_value", Kind.RECORD).with("key_value", false);
      children = new int[] {field(entries, ArrowField.PLAIN, children)};
    }
    return field(column, old.getOrDefault(path, ArrowField.PLAIN), children);
  }

  /** The parts of a list or a map get the names that they have in Parquet. */
  private int child(String path, Column outer, int index) {
    Column child = outer.child(index);
    return field(
        ArrowField.path(path, outer.kind() == Kind.RECORD, child.name(), index),
        switch (outer.kind()) {
          case LIST -> child.with(Meaning.ELEMENT, child.optional());
          case MAP ->
              child.with(index == 0 ? Meaning.KEY : Meaning.VALUE, index > 0 && child.optional());
          default -> child;
        });
  }

  private int field(Column column, ArrowField like, int[] children) {
    Written type = type(column, like);
    int dictionary =
        like.indexBits() == 0
            ? 0
            : DictionaryEncoding.createDictionaryEncoding(
                out,
                dictionaries++,
                Int.createInt(out, like.indexBits(), like.signed()),
                like.ordered(),
                DictionaryKind.DenseArray);
    return Field.createField(
        out,
        out.createString(column.name()),
        column.optional(),
        type.type(),
        type.offset(),
        dictionary,
        out.createVectorOfTables(children),
        metadata(like.metadata()));
  }

  private Written type(Column column, ArrowField like) {
    return switch (column.kind()) {
      case BOOLEAN -> bare(Type.Bool);
      case INT -> new Written(Type.Int, Int.createInt(out, Integer.SIZE, true));
      case LONG -> new Written(Type.Int, Int.createInt(out, Long.SIZE, true));
      case FLOAT -> fraction(Precision.SINGLE);
      case DOUBLE -> fraction(Precision.DOUBLE);
      case DECIMAL ->
          new Written(
              Type.Decimal,
              Decimal.createDecimal(
                  out,
                  column.precision(),
                  column.scale(),
                  like.type() == Type.Decimal ? like.size() : DECIMAL_BITS));
      case STRING, UNKNOWN -> layout(like, Type.Utf8, Type.LargeUtf8, Type.Utf8View);
      case BYTES -> layout(like, Type.Binary, Type.LargeBinary, Type.BinaryView);
      case DATE -> new Written(Type.Date, Date.createDate(out, DateUnit.DAY));
      case TIME -> new Written(Type.Time, Time.createTime(out, unit, Long.SIZE));
      case DATE_TIME -> timestamp(0);
      case INSTANT -> timestamp(out.createString(like.zone().isEmpty() ? "UTC" : like.zone()));
      case LIST ->
          like.type() == Type.FixedSizeList
              ? new Written(like.type(), FixedSizeList.createFixedSizeList(out, like.size()))
              : layout(like, Type.List, Type.LargeList, Type.ListView, Type.LargeListView);
      case MAP -> bare(Type.Map);
      case RECORD -> bare(Type.Struct_);
    };
  }

  private Written fraction(short precision) {
    return new Written(Type.FloatingPoint, FloatingPoint.createFloatingPoint(out, precision));
  }

  private Written timestamp(int zone) {
    return new Written(Type.Timestamp, Timestamp.createTimestamp(out, unit, zone));
  }

  private Written layout(ArrowField like, byte usual, Byte... others) {
    return bare(Set.of(others).contains(like.type()) ? like.type() : usual);
  }

  private Written bare(byte type) {
    out.startTable(0);
    return new Written(type, out.endTable());
  }

  private int metadata(Map<String, String> notes) {
    return notes.isEmpty()
        ? 0
        : out.createVectorOfTables(
            notes.entrySet().stream()
                .mapToInt(
                    note ->
                        KeyValue.createKeyValue(
                            out,
                            out.createString(note.getKey()),
                            out.createString(note.getValue())))
                .toArray());
  }
}
