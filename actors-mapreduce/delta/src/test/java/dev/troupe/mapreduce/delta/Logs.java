package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
}
