package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.jobs.Same;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records go through each format and the shuffle, and what does not fit is named. */
class TablesTest {
  enum Size {
    SMALL,
    VERY_LARGE
  }

  record Item(Size size, List<Optional<Integer>> counts) {}

  record All(
      long id,
      @Decimal(scale = 2) BigDecimal total,
      LocalDate day,
      Instant at,
      LocalDateTime local,
      LocalTime time,
      float share,
      double weight,
      boolean paid,
      byte[] raw,
      List<Item> items,
      Optional<Item> best,
      Map<String, Long> tags,
      Optional<String> note) {}

  record Order(long orderId, BigDecimal total, LocalDate day, Optional<String> note) {}

  record Keyed(Optional<BigDecimal> key, String name) {}

  static class AllRows extends TableJobs.Copy<All> {}

  static class Orders extends TableJobs.Copy<Order> {}

  static class Pairs implements Job, Join<Keyed, Keyed, String> {
    @Override
    public void define(JobBuilder job) {
      job.join(Pairs.class, "key", "key").reducers(1);
    }

    @Override
    public void join(Iterable<Keyed> left, List<Keyed> right, Output<String> out) {
      StringBuilder names = new StringBuilder();
      left.forEach(row -> names.append(row.name()));
      right.forEach(row -> names.append('+').append(row.name()));
      out.emit(names.toString());
    }
  }

  private static final String ROW =
      json(
          "{'id':%s,'total':-12.51,'day':'1969-12-31','at':'1969-12-31T23:59:59.000001Z',"
              + "'local':'2026-12-01T08:00:00','time':'08:30:00','share':0.1,'weight':1.23456789E7,"
              + "'paid':true,'raw':'AP8=',%s}");
  private static final List<String> ROWS =
      List.of(
          ROW.formatted(1, json("'items':[],'best':null,'tags':{},'note':null")),
          ROW.formatted(
              2,
              json(
                  "'items':[{'size':'SMALL','counts':[1,null]},{'size':'SMALL','counts':[]}],"
                      + "'best':{'size':'VERY_LARGE','counts':[null]},'tags':{'a':1,'b':2},"
                      + "'note':'Lee, \\'Ann\\'\\n50%/a=b'")));

  private final TableJobs jobs;

  TablesTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "parquet,snappy,''",
    "parquet,zstd,'day,note'",
    "parquet,gzip,''",
    "parquet,lz4,''",
    "csv,gzip,''",
    "json-lines,none,at"
  })
  void everyTypeSurvivesTheShuffleAndEachFormat(String kind, String compression, String folders)
      throws Exception {
    Job shuffled = job -> job.mapper(AllRows.class).reducer(Same.class).reducers(3);
    Path table =
        jobs.run(
            shuffled,
            jobs.file("in", String.join("\n", ROWS)),
            "output.kind=" + kind,
            "output.compression=" + compression,
            "output.folders-by=" + folders);

    assertThat(lines(jobs.run(new AllRows(), table))).containsExactlyInAnyOrderElementsOf(ROWS);
  }

  @Test
  void filesMayDifferAndFoldersAreColumns() throws Exception {
    jobs.file("in/day=2026-12-01/a", "Total;Order ID;other\r\n1.234,50;1;x\r\n");
    jobs.file("in/day=2026-12-02/b", json("{'order_id':2.0,'total':3,'note':'n'}"));

    assertThat(
            lines(
                jobs.run(
                    new Orders(),
                    jobs.folder().resolve("in"),
                    "input.decimal=comma",
                    "output.kind=csv")))
        .containsExactly(
            "orderId,total,day,note",
            "1,1234.50,2026-12-01,",
            "orderId,total,day,note",
            "2,3,2026-12-02,n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1;1,5;2026-12-01|total|input.decimal",
        "1;1.500;2026-12-01|total|input.decimal",
        "1;1;01/02/2026|day|input.date-format",
        "1;1;2026-02-30|day|no date",
        "1;1;2026-12-01T00:00Z|day|input.time-zone",
        "1;1;2026-12-01 10:00|day|does not fit",
        "1.5;1;2026-12-01|orderId|does not fit",
        "9223372036854775808;1;2026-12-01|orderId|does not fit",
        ";1;2026-12-01|orderId|Optional"
      })
  void aValueThatDoesNotFitIsNamed(String row, String column, String advice) throws Exception {
    Path file = jobs.file("in.csv", "orderId;total;day\n1;1;2026-12-01\n" + row);

    assertThatThrownBy(() -> jobs.run(new Orders(), file))
        .hasMessageContainingAll("in.csv", "line 3", "column " + column, advice);
    assertThat(lines(jobs.run(new Orders(), file, "job.skip-bad-records=true"))).hasSize(1);
  }

  @Test
  void aMissingColumnIsNotSkipped() throws Exception {
    Path table = jobs.convert(jobs.file("in", "orderId,total\n1,2\n"), "output.kind=parquet");

    assertThatThrownBy(() -> jobs.run(new Orders(), table, "job.skip-bad-records=true"))
        .hasMessageContainingAll("part-m-00000.parquet", "row 1", "column day", "[orderId, total]");
  }

  @Test
  void aBadFirstLineDoesNotMakeCsvOfJson() throws Exception {
    Path file = jobs.file("in", "# exported, today\n" + ROWS.get(0));

    assertThat(lines(jobs.run(new AllRows(), file, "job.skip-bad-records=true")))
        .containsExactly(ROWS.get(0));
  }

  @Test
  void noStepOfAChainReadsATableAsText() throws Exception {
    Chain twice =
        steps -> steps.run(new WordCount(), steps.run(new WordCount(), steps.inputs(), Map.of()));
    String input = jobs.file("in", "word").toString();

    assertThatThrownBy(
            () ->
                LocalRunner.run(
                    twice, List.of(input), input + "-out", Map.of("output.kind", "csv")))
        .hasMessageContaining("as text");
  }

  @Test
  void parquetRoundsNothing() throws Exception {
    Path file = jobs.file("in", ROWS.get(0).replace("12.51", "12.515"));

    assertThatThrownBy(() -> jobs.run(new AllRows(), file, "output.kind=parquet"))
        .hasMessageContainingAll("column total", "12.515", "@Decimal");
  }

  @Test
  void aJoinMatchesEqualValuesAndNoMissingKey() throws Exception {
    Path left = jobs.file("left", "key,name\n1.50,a\n,b\n-2,c\n1.5,d\n-2.5,e\n");
    Path right = jobs.file("right", "key,name\n1.5,x\n,y\n10,z\n1.500,w\n");

    assertThat(lines(jobs.run(new Pairs(), List.of(left, right))))
        .containsExactly("+y", "b", "e", "c", "ad+x+w", "+z");
  }

  @Test
  void convertFindsTypesThatFitAllFiles() throws Exception {
    jobs.file("in/a", "zip,total,day\n10115,1,01/02/2026\n");
    jobs.file("in/b", "zip,total,more\n01067,-2.25,true\n");
    Path table =
        jobs.convert(
            jobs.folder().resolve("in"), "output.kind=parquet", "input.date-format=d/M/yyyy");

    assertThat(lines(jobs.convert(table, "output.kind=json-lines")))
        .containsExactly(
            json("{'zip':'10115','total':1,'day':'2026-02-01','more':null}"),
            json("{'zip':'01067','total':-2.25,'day':null,'more':true}"));
  }

  @Test
  void aProgramGetsEachRowOfEachSplitAndNoHeader() throws Exception {
    Path file = jobs.file("in", "a,b\n" + "1,\"x,y\"\n".repeat(9));
    Path output =
        jobs.run(
            new StreamingJob(),
            file,
            "stream.mapper=cat",
            "stream.reducer=cat",
            "input.kind=table",
            "output.kind=json-lines",
            "csv.multiline=false",
            "job.split-bytes=30");

    assertThat(lines(output)).hasSize(9).containsOnly(json("{'a':'1','b':'x,y'}"));
  }

  @Test
  void decimalsKeepTheirOrderAsKeysAndTheirScaleAsValues() {
    Random random = new Random(1);
    Codec<Object> keys = Codecs.ofKey(BigDecimal.class);
    Codec<Object> values = Codecs.of(BigDecimal.class);
    BigDecimal last = BigDecimal.ZERO;
    for (int i = 0; i < 3_000; i++) {
      BigDecimal next =
          new BigDecimal(
              new BigInteger(1 << random.nextInt(8), random)
                  .multiply(BigInteger.valueOf(random.nextInt(21) - 10L)),
              random.nextInt(5) - 2);
      assertThat(Integer.signum(Arrays.compareUnsigned(bytes(keys, last), bytes(keys, next))))
          .isEqualTo(last.compareTo(next));
      assertThat((BigDecimal) keys.read(new ByteSource(bytes(keys, next))))
          .isEqualByComparingTo(next);
      assertThat(values.read(new ByteSource(bytes(values, next)))).isEqualTo(next);
      last = next;
    }
  }

  private static byte[] bytes(Codec<Object> codec, Object value) {
    ByteSink out = new ByteSink(100);
    codec.write(value, out);
    return out.toBytes();
  }
}
