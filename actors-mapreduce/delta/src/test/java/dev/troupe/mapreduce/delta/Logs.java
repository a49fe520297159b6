package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the files of tables as another writer would. JSON is written with single quotes. */
final class Logs {
  static final Column ID = Column.of("id", Column.Kind.LONG);
  static final String OLDEST = protocol(1, 2, "");

  private Logs() {}

  static String json(String text) {
    return text.replace('\'', '"');
  }

  static String protocol(int reader, int writer, String more) {
    return json(
        "{'protocol':{'minReaderVersion':%s,'minWriterVersion':%s%s}}"
            .formatted(reader, writer, more));
  }

  /** A type is a name, or the rest of the field's JSON behind a colon. */
  static String field(String nameAndType) {
    String[] parts = nameAndType.split(" ", 2);
    return parts[1].startsWith(":")
        ? "{'name':'%s','type'%s}".formatted(parts[0], parts[1])
        : "{'name':'%s','type':'%s','nullable':true,'metadata':{}}".formatted(parts[0], parts[1]);
  }

  static String metadata(String partitions, String properties, String... fields) {
    String schema =
        Stream.of(fields)
            .map(Logs::field)
            .collect(Collectors.joining(",", "{'type':'struct','fields':[", "]}"));
    return json(
        "{'metaData':{'id':'t','format':{'provider':'parquet','options':{}},'schemaString':%s,'partitionColumns':[%s],'configuration':{%s}}}"
            .formatted(PlainText.json(json(schema)), partitions, properties));
  }

  static String add(String uri, long size, String partition) {
    return json(
        "{'add':{'path':'%s','size':%s,'partitionValues':{%s},'modificationTime':0,'dataChange':true}}"
            .formatted(uri, size, partition));
  }

  static String remove(String uri) {
    return json("{'remove':{'path':'%s','dataChange':true}}".formatted(uri));
  }

  static byte[] parquet(List<Column> columns, Object... row) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (RowWriter out = ParquetFormat.writer(columns, bytes)) {
      out.write(row);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static Map<String, String> parameters(String... parameters) {
    return Stream.of(parameters)
        .map(one -> one.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  /** A field of a table with column mapping. A type is a name, or JSON. */
  static String mapped(String name, String type, String stored, int id) {
    return "%s :%s,'nullable':true,'metadata':{'delta.columnMapping.physicalName':'%s','delta.columnMapping.id':%s}"
        .formatted(name, type.startsWith("{") ? type : "'" + type + "'", stored, id);
  }

  /** The bitmap of a deletion vector, as the portable format has one small bucket of rows. */
  static byte[] bitmap(int... rows) {
    ByteBuffer bytes = ByteBuffer.allocate(32 + 2 * rows.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.putInt(1_681_511_377).putLong(1).putInt(0);
    bytes
        .putInt(12_346)
        .putInt(1)
        .putShort((short) 0)
        .putShort((short) (rows.length - 1))
        .putInt(16);
    IntStream.of(rows).forEach(row -> bytes.putShort((short) row));
    return bytes.array();
  }

  static String z85(byte[] bytes) {
    String letters =
        "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#";
    ByteBuffer padded = ByteBuffer.wrap(Arrays.copyOf(bytes, (bytes.length + 3) / 4 * 4));
    StringBuilder text = new StringBuilder();
    while (padded.hasRemaining()) {
      long number = Integer.toUnsignedLong(padded.getInt());
      for (long unit = 85L * 85 * 85 * 85; unit > 0; unit /= 85) {
        text.append(letters.charAt((int) (number / unit % 85)));
      }
    }
    return text.toString();
  }

  /** An add or a remove with a deletion vector of these rows. */
  static String withVector(String action, String type, String text, int... rows) {
    return action.substring(0, action.length() - 2)
        + json(
            ",'deletionVector':{'storageType':'%s','pathOrInlineDv':'%s',%s'sizeInBytes':%s,'cardinality':%s}}}"
                .formatted(
                    type,
                    text,
                    type.equals("i") ? "" : "'offset':1,",
                    bitmap(rows).length,
                    rows.length));
  }

  static String without(String action, int... rows) {
    return withVector(action, "i", z85(bitmap(rows)), rows);
  }
}
