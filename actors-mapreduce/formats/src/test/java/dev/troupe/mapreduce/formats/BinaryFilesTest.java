package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.LocalFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.child.WarmUp;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.util.TimePeriod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parquet and Avro in splits, in bundles, and damaged. */
class BinaryFilesTest {
  record Sale(long id, Optional<LocalDate> day, List<BigDecimal> prices) {}

  record Id(long id) {}

  static class Sales extends TableJobs.Copy<Sale> {}

  static class Ids extends TableJobs.Copy<Id> {}

  static class SumOfIds implements Mapper<Long, Id, Boolean, Long> {
    @Override
    public void map(Long position, Id row, Context<Boolean, Long> context) {
      context.emit(position == row.id(), row.id());
    }
  }

  private static final Schema SCHEMA =
      new Schema.Parser()
          .parse(
              """
      {"type": "record", "name": "Sale", "fields": [
        {"name": "id", "type": "int"},
        {"name": "other", "type": {"type": "map", "values": "string"}},
        {"name": "day", "type": ["null", {"type": "int", "logicalType": "date"}]},
        {"name": "prices", "type": {"type": "array", "items":
          {"type": "bytes", "logicalType": "decimal", "precision": 4, "scale": 2}}}]}
      """);

  private final TableJobs jobs;

  BinaryFilesTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  static Path avro(Path file, String codec, int rows) throws IOException {
    try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>())) {
      out.setCodec(CodecFactory.fromString(codec))
          .setSyncInterval(4 * rows)
          .create(SCHEMA, Files.newOutputStream(file), "a sync marker 16".getBytes(UTF_8));
      for (int id = 0; id < rows; id++) {
        out.append(
            new GenericRecordBuilder(SCHEMA)
                .set("id", id)
                .set("other", Map.of("a", "b"))
                .set("day", id % 3 == 0 ? null : 1)
                .set("prices", List.of(ByteBuffer.wrap(new byte[] {-5})))
                .build());
      }
    }
    return file;
  }

  private static List<String> expected(int rows) {
    return IntStream.range(0, rows)
        .mapToObj(
            id ->
                json(
                    "{'id':%s,'day':%s,'prices':[-0.05]}"
                        .formatted(id, id % 3 == 0 ? "null" : "'1970-01-02'")))
        .toList();
  }

  private Path sales(String format, int rows) throws Exception {
    Path avro = avro(jobs.folder().resolve("sales.avro"), "null", rows);
    return format.equals("avro") ? avro : files(jobs.convert(avro, "output.kind=parquet")).get(0);
  }

  @ParameterizedTest
  @CsvSource({"null,15", "deflate,200", "zstandard,300", "bzip2,9999"})
  void eachRowOfAvroIsInOneSplit(String codec, int splitBytes) throws Exception {
    Path file = avro(jobs.folder().resolve("sales"), codec, 20);

    assertThat(lines(jobs.run(new Sales(), file, "job.split-bytes=" + splitBytes)))
        .isEqualTo(expected(20));
  }

  @Test
  @Tag("slow")
  void eachRowGroupIsInOneSplitWhichHasOnlyItsColumns() throws Exception {
    Path file = jobs.folder().resolve("large");
    Job sum = job -> job.mapper(SumOfIds.class).combiner(Sum.class).reducer(Sum.class);
    JobSpec spec = JobBuilder.describe(sum, List.of("/in"), "/out", Map.of(), Optional.empty());
    long rows = 40_000;
    Random random = new Random(1);
    try (RowWriter out =
        BinaryFormat.named(BinaryFormat.PARQUET)
            .writer(
                spec,
                List.of(Column.of("id", Column.Kind.LONG), Column.of("noise", Column.Kind.BYTES)),
                Files.newOutputStream(file))) {
      for (long id = 0; id < rows; id++) {
        byte[] noise = new byte[1_000];
        random.nextBytes(noise);
        out.write(new Object[] {id, noise});
      }
    }
    Split all = FileList.whole(file.toString(), Files.size(file));
    Path fetched = jobs.folder().resolve("fetched");
    LocalFiles.copy(spec, all, LocalFiles.head(all), fetched);

    assertThat(Files.size(fetched)).isLessThan(10 * rows);
    assertThat(lines(jobs.run(sum, file, "job.split-bytes=5000000")))
        .containsExactly("true\t" + rows * (rows - 1) / 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"avro", "parquet"})
  void smallFilesShareATaskAndCanBeSampled(String format) throws Exception {
    Path file = sales(format, 20);
    Job sorted =
        job ->
            job.mapper(Ids.class)
                .reducer(Same.class)
                .partitioner(RangePartitioner.class)
                .parameter("input.repeat-files", "true")
                .reducers(2);

    assertThat(files(jobs.run(sorted, Collections.nCopies(17, file))))
        .hasSize(2)
        .allSatisfy(part -> assertThat(lines(part)).hasSize(170));
  }

  @ParameterizedTest
  @ValueSource(strings = {"avro", "parquet"})
  void aFileThatIsCutShortFailsByName(String format) throws Exception {
    Path file = sales(format, 700);
    assertThat(lines(jobs.run(new Sales(), file))).isEqualTo(expected(700));
    byte[] whole = Files.readAllBytes(file);
    for (int length : List.of(0, 3, 4, 30, whole.length / 2, whole.length - 1)) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThatThrownBy(
              () -> jobs.run(new Ids(), file, "job.split-bytes=3000", "job.skip-bad-records=true"))
          .hasMessageContainingAll(file.toString(), "cut short");
    }
  }

  @Test
  void avrosDurationAndBigDecimalAreNoBytes() throws Exception {
    Schema schema =
        new Schema.Parser()
            .parse(
                """
        {"type": "record", "name": "Loan", "fields": [
          {"name": "term", "type": {"type": "fixed", "name": "Term", "size": 12, "logicalType": "duration"}},
          {"name": "rate", "type": {"type": "bytes", "logicalType": "big-decimal"}}]}
        """);
    GenericData data = new GenericData();
    data.addLogicalTypeConversion(new Conversions.DurationConversion());
    data.addLogicalTypeConversion(new Conversions.BigDecimalConversion());
    Path file = jobs.folder().resolve("loans");
    try (DataFileWriter<Object> out =
        new DataFileWriter<>(new GenericDatumWriter<>(schema, data))) {
      out.create(schema, file.toFile())
          .append(
              new GenericRecordBuilder(schema)
                  .set("term", TimePeriod.of(1, 2, 3_000))
                  .set("rate", new BigDecimal("-1.250"))
                  .build());
    }

    assertThat(lines(jobs.convert(file, "output.kind=csv")))
        .containsExactly("term,rate", "P1M2DT3S,-1.250");
  }

  @Test
  void theTrainingRuns() throws Exception {
    WarmUp.tables();
  }

  @Test
  void damagedPagesFailByNameOrDoNotMatter() throws Exception {
    Path file = sales("parquet", 100);
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(1);
    int failures = 0;
    for (int i = 0; i < 40; i++) {
      byte[] damaged = whole.clone();
      damaged[4 + random.nextInt(whole.length / 2)] ^= (byte) (1 << random.nextInt(8));
      try {
        assertThat(lines(jobs.run(new Sales(), Files.write(file, damaged))))
            .isEqualTo(expected(100));
      } catch (TaskFailure e) {
        assertThat(e.fault().kind()).isEqualTo(Fault.Kind.BAD_INPUT);
        assertThat(e).hasMessageContaining(file.toString());
        failures++;
      }
    }
    assertThat(failures).isGreaterThan(20);
  }
}
