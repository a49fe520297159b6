package dev.troupe.mapreduce.formats.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.task.table.Column;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.Test;

/** A category keeps its dictionary, without which polars does not read it. */
class CategoriesTest {
  @Test
  void neitherManyValuesNorMissingOnesEndADictionary() throws IOException {
    List<Column> columns =
        Stream.of("many", "none", "text").map(name -> Column.of(name, Column.Kind.STRING)).toList();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (ParquetWriter writer = (ParquetWriter) ParquetFormat.writer(columns, out)) {
      writer.categoriesIn(name -> !name.equals("text"));
      for (int n = 0; n < 30_000; n++) {
        writer.write(new Object[] {"value " + n, null, "value " + n});
      }
    }

    byte[] file = out.toByteArray();
    int length = PlainEncoding.intAt(file, file.length - 8);
    List<ColumnChunk> chunks =
        Util.readFileMetaData(new ByteArrayInputStream(file, file.length - 8 - length, length))
            .row_groups
            .get(0)
            .columns;
    assertThat(chunks)
        .map(chunk -> chunk.meta_data.encodings.contains(Encoding.PLAIN))
        .containsExactly(false, false, true);
    assertThat(chunks.get(1).meta_data.isSetDictionary_page_offset()).isTrue();
  }
}
