package dev.troupe.mapreduce.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Condition;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Declared steps on the columns of Avro, whose blocks here are longer than a batch. */
class AvroBatchesTest {
  private static final int ROWS = 5_000;
  private static final Schema SCHEMA =
      new Schema.Parser()
          .parse(
              """
              {"type": "record", "name": "Sale", "fields": [
                {"name": "id", "type": "int"},
                {"name": "tags", "type": {"type": "array", "items": "string"}},
                {"name": "shop", "type": ["null", "string"]},
                {"name": "code", "type": ["string", "long"]}]}
              """);

  record Sale(long id, Optional<String> shop) {}

  record Sum(Optional<String> shop, long ids) {}

  record Strict(long id, String shop) {}

  record Coded(String code) {}

  @TempDir Path folder;

  @BeforeEach
  void writeInput() throws Exception {
    try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>())) {
      out.setSyncInterval(9_000).create(SCHEMA, folder.resolve("in.avro").toFile());
      for (int id = 0; id < ROWS; id++) {
        out.append(
            new GenericRecordBuilder(SCHEMA)
                .set("id", id)
                .set("tags", List.of("t"))
                .set("shop", id == 2_777 || id == ROWS - 1 ? null : "s" + id % 2)
                .set("code", id % 2 == 0 ? String.valueOf(id % 7) : (Object) (long) (id % 7))
                .build());
      }
    }
  }

  private List<String> run(Pipeline pipeline) throws Exception {
    LocalRunner.run(pipeline, List.of(folder + "/in.avro"), folder + "/out", Map.of());
    return Files.readAllLines(folder.resolve("out/part-r-00000.csv"));
  }

  @Test
  void everyRowCountsOnce() throws Exception {
    Pipeline sums =
        in ->
            in.read(Sale.class)
                .where(Sale::id, Condition.atLeast(1_000L))
                .groupBy(Sale::shop)
                .aggregate(Sum.class, Aggregate.sum(Sale::id))
                .write(OutputKind.CSV);

    assertThat(run(sums))
        .containsExactlyInAnyOrder("shop,ids", ",7776", "s0,5998000", "s1,5992224");
  }

  @Test
  void aMissingValueIsReportedWithItsRow() {
    Pipeline strict =
        in -> in.read(Strict.class).aggregate(Aggregate.count()).write(OutputKind.CSV);

    assertThatThrownBy(() -> run(strict))
        .hasMessageContaining("row 2778")
        .hasMessageContaining("the value is missing");
  }

  @Test
  void aUnionOfTwoTypesIsText() throws Exception {
    Pipeline codes =
        in ->
            in.read(Coded.class)
                .aggregate(Aggregate.countDistinct(Coded::code))
                .write(OutputKind.CSV);

    assertThat(run(codes)).containsExactly("value", "7");
  }
}
