package dev.troupe.mapreduce.formats.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.table.Column;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageWriter;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageType;

/** Writes flat columns with the library's encoders, which know more encodings than ours. */
final class LibraryFile {
  private final ByteArrayOutputStream dictionary = new ByteArrayOutputStream();
  private final ByteArrayOutputStream pages = new ByteArrayOutputStream();

  private LibraryFile() {}

  /** The rows have stored values: numbers for dates and decimals, and bytes for strings. */
  static byte[] of(
      List<Column> columns, List<Object[]> rows, int groupRows, ParquetProperties properties)
      throws IOException {
    LibraryLog.quiet();
    FileMetaData footer =
        new FileMetaData(1, OutputSchema.of(columns, false, false), rows.size(), new ArrayList<>());
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes(Footer.MARK.getBytes(UTF_8));
    for (int from = 0; from < rows.size(); from += groupRows) {
      List<Object[]> ofGroup = rows.subList(from, Math.min(rows.size(), from + groupRows));
      RowGroup group = new RowGroup(new ArrayList<>(), 0, ofGroup.size());
      for (int i = 0; i < columns.size(); i++) {
        SchemaElement leaf = footer.schema.get(i + 1);
        long start = file.size();
        new LibraryFile().writeChunk(leaf, ofGroup, i, properties, file);
        long size = file.size() - start;
        group.addToColumns(
            new ColumnChunk(0)
                .setMeta_data(
                    new ColumnMetaData(
                        leaf.type,
                        List.of(),
                        List.of(leaf.name),
                        CompressionCodec.UNCOMPRESSED,
                        ofGroup.size(),
                        size,
                        size,
                        start)));
      }
      footer.addToRow_groups(group);
    }
    int end = file.size();
    Util.writeFileMetaData(footer, file);
    BytesUtils.writeIntLittleEndian(file, file.size() - end);
    file.writeBytes(Footer.MARK.getBytes(UTF_8));
    return file.toByteArray();
  }

  private void writeChunk(
      SchemaElement leaf,
      List<Object[]> rows,
      int index,
      ParquetProperties properties,
      ByteArrayOutputStream file)
      throws IOException {
    MessageType schema = new MessageType("schema", LibrarySchema.primitive(leaf));
    ColumnDescriptor column = schema.getColumns().get(0);
    PageWriter taker =
        (PageWriter)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PageWriter.class},
                (proxy, method, arguments) -> take(method.getName(), arguments));
    ColumnWriteStore store = properties.newColumnWriteStore(schema, path -> taker);
    for (Object[] row : rows) {
      write(row[index], store.getColumnWriter(column), column.getMaxDefinitionLevel());
      store.endRecord();
    }
    store.close();
    dictionary.writeTo(file);
    pages.writeTo(file);
  }

  private static void write(Object value, ColumnWriter out, int level) {
    if (value == null) {
      out.writeNull(0, 0);
    } else if (value instanceof Long number) {
      out.write(number.longValue(), 0, level);
    } else if (value instanceof Integer number) {
      out.write(number.intValue(), 0, level);
    } else if (value instanceof Double number) {
      out.write(number.doubleValue(), 0, level);
    } else if (value instanceof Float number) {
      out.write(number.floatValue(), 0, level);
    } else if (value instanceof Boolean truth) {
      out.write(truth.booleanValue(), 0, level);
    } else {
      out.write(Binary.fromConstantByteArray((byte[]) value), 0, level);
    }
  }

  /** Stands for all overloads of the library's {@link PageWriter}. */
  private Object take(String method, Object[] with) throws IOException {
    PageHeader header = new PageHeader();
    if (method.equals("writeDictionaryPage")) {
      DictionaryPage page = (DictionaryPage) with[0];
      header.setDictionary_page_header(
          new DictionaryPageHeader(page.getDictionarySize(), Encoding.PLAIN));
      add(header.setType(PageType.DICTIONARY_PAGE), page.getBytes(), dictionary);
    } else if (method.equals("writePage")) {
      header.setData_page_header(
          new DataPageHeader(
              (int) with[1], stored(with[with.length - 1]), Encoding.RLE, Encoding.RLE));
      add(header.setType(PageType.DATA_PAGE), (BytesInput) with[0], pages);
    } else if (method.equals("writePageV2")) {
      BytesInput levels = (BytesInput) with[4];
      header.setData_page_header_v2(
          new DataPageHeaderV2(
              (int) with[2],
              (int) with[1],
              (int) with[0],
              stored(with[5]),
              (int) levels.size(),
              0));
      add(
          header.setType(PageType.DATA_PAGE_V2),
          BytesInput.concat(levels, (BytesInput) with[6]),
          pages);
    }
    return 0L;
  }

  private static Encoding stored(Object encoding) {
    return Encoding.valueOf(encoding.toString());
  }

  private static void add(PageHeader header, BytesInput page, ByteArrayOutputStream out)
      throws IOException {
    int size = (int) page.size();
    Util.writePageHeader(header.setCompressed_page_size(size).setUncompressed_page_size(size), out);
    page.writeAllTo(out);
  }
}
