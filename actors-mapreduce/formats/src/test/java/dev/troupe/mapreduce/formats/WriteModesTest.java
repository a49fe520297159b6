package dev.troupe.mapreduce.formats;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.pipeline.Aggregate;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.testing.LoneNode;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs, pipelines and conversions write to tables that exist, on a node. */
@Tag("slow")
@Tag("cluster")
class WriteModesTest {
  private static final String APPEND = "output.mode=append";
  private static final String DAYS = "output.mode=replace-folders";
  private static final String ALL = "output.mode=replace-all";
  private static final String BY_DAY = "output.folders-by=day";
  private static final String HEADER = "day,shop,total\n";

  record Sale(int day, String shop, long total) {}

  record Inner(int number, Optional<String> note) {}

  record Everything(
      boolean flag,
      float small,
      double wide,
      BigDecimal usual,
      @Decimal(scale = 2) BigDecimal money,
      byte[] bytes,
      DayOfWeek constant,
      LocalDate date,
      LocalTime time,
      LocalDateTime local,
      Instant instant,
      List<Inner> list,
      Map<String, Long> map,
      Inner inner) {}

  static final class Sales implements Mapper<Long, Sale, Sale, Nothing> {
    @Override
    public void map(Long position, Sale sale, Context<Sale, Nothing> context) {
      context.emit(sale, Nothing.NOTHING);
    }
  }

  static final class AllTypes implements Mapper<Long, String, Everything, Nothing> {
    @Override
    public void map(Long position, String line, Context<Everything, Nothing> context) {
      Inner inner = new Inner(1, Optional.empty());
      LocalDate day = LocalDate.EPOCH;
      context.emit(
          new Everything(
              true,
              1,
              2,
              BigDecimal.ONE,
              BigDecimal.TEN,
              new byte[1],
              DayOfWeek.MONDAY,
              day,
              LocalTime.NOON,
              day.atStartOfDay(),
              Instant.EPOCH,
              List.of(inner),
              Map.of("a", 1L),
              inner),
          Nothing.NOTHING);
    }
  }

  private static final Job COPY =
      job -> job.input(InputKind.TABLE).mapper(Sales.class).mapOnly().output(OutputKind.PARQUET);

  private static TroupeCluster cluster;
  private static MapReduceNode jobs;
  private static Gfs gfs;
  private static JobFiles files;
  private static int names;

  @BeforeAll
  static void start() {
    cluster = TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start();
    jobs = cluster.on("n1", MapReduceNode::get);
    gfs = cluster.on("n1", GfsNode::get).client();
    files = cluster.on("n1", system -> new GfsJobFiles(gfs, system));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Map<String, String> parameters(String... pairs) {
    Map<String, String> all = new TreeMap<>();
    for (String pair : pairs) {
      all.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }
    return all;
  }

  private static String input(String text) {
    String path = "/in/" + ++names + ".csv";
    await(files.write(path, text.getBytes(UTF_8)));
    return path;
  }

  private static JobStatus run(Job job, String input, String table, String... pairs) {
    JobStatus begun = await(jobs.submit(job, List.of(input), table, parameters(pairs)));
    JobStatus ended = await(jobs.client().whenEnded(begun.job()));
    assertThat(ended.error()).isEmpty();
    return ended;
  }

  private static JobStatus runChain(Chain chain, String input, String table, String... pairs) {
    JobStatus ended = await(jobs.run(chain, List.of(input), table, parameters(pairs)));
    assertThat(ended.error()).isEmpty();
    return ended;
  }

  private static JobStatus convert(String input, String table, String... pairs) {
    Map<String, String> all = parameters(pairs);
    all.putIfAbsent("output.kind", "parquet");
    return runChain(
        new Convert(),
        input,
        table,
        all.entrySet().stream().map(Object::toString).toArray(String[]::new));
  }

  private static List<String> paths(String table) {
    return await(files.inputs(List.of(table))).stream().map(JobFiles.InputFile::path).toList();
  }

  private static List<String> rows(String table) {
    String copy = "/copies/" + ++names;
    run(
        job -> {
          COPY.define(job);
          job.output(OutputKind.CSV);
        },
        table,
        copy);
    return paths(copy).stream()
        .flatMap(path -> await(gfs.readString(path)).lines().skip(1))
        .sorted()
        .toList();
  }

  /** No job may have been accepted for it. */
  private static void refusedAtOnce(Runnable run, String... words) {
    long before = lastStart();
    assertThatThrownBy(run::run).hasMessageContainingAll(words);
    assertThat(lastStart()).isEqualTo(before);
  }

  /**
   * When the latest job with tasks was accepted. A chain that is refused before its first step is
   * listed, without tasks.
   */
  private static long lastStart() {
    return await(jobs.client().list()).stream()
        .filter(job -> job.maps().total() > 0)
        .mapToLong(JobStatus::acceptedMillis)
        .max()
        .orElse(0);
  }

  @Test
  void aJobAppendsReplacesDaysAndReplacesAll() {
    run(COPY, input(HEADER + "1,a,1\n2,a,2\n"), "/jobs", APPEND, BY_DAY);
    run(COPY, input(HEADER + "2,b,3\n3,b,4\n"), "/jobs", APPEND, BY_DAY);
    run(COPY, input(HEADER), "/jobs", DAYS, BY_DAY);
    assertThat(rows("/jobs")).containsExactly("1,a,1", "2,a,2", "2,b,3", "3,b,4");

    run(COPY, input(HEADER + "2,c,5\n4,c,6\n"), "/jobs", DAYS, BY_DAY);
    assertThat(rows("/jobs")).containsExactly("1,a,1", "2,c,5", "3,b,4", "4,c,6");
    await(gfs.undelete("/jobs/day=2", "/back/day=2"));
    assertThat(rows("/back")).containsExactly("2,a,2", "2,b,3");

    run(COPY, input(HEADER + "9,d,7\n"), "/jobs", ALL);
    assertThat(rows("/jobs")).containsExactly("9,d,7");
  }

  @Test
  void everyTypeFitsTheFileThatItHasWritten() {
    Job job = own -> own.mapper(AllTypes.class).mapOnly().output(OutputKind.PARQUET);
    run(job, input("x"), "/types", APPEND);
    run(job, input("x"), "/types", APPEND);
    convert(paths("/types").get(0), "/types", APPEND);
    run(job, input("x"), "/types", APPEND);
    assertThat(paths("/types")).hasSize(4);
  }

  @Test
  void whatDoesNotFitIsRefusedByNameBeforeAnyTask() {
    convert(input("day,shop,total,tax\n1,a,1.5,2\n"), "/fit", BY_DAY);
    String day = input(HEADER + "2,b,3\n");
    refusedAtOnce(
        () -> run(COPY, day, "/fit", APPEND, BY_DAY),
        "its column total is decimal(38,18), and the run's is Long",
        "the run lacks the column tax");
    refusedAtOnce(() -> run(COPY, day, "/fit", APPEND), "it has folders by day");
    refusedAtOnce(() -> run(COPY, day, "/fit", DAYS), "replace-folders needs folders");
    refusedAtOnce(() -> run(COPY, day, paths("/fit").get(0), ALL), "is a file");
    refusedAtOnce(() -> convert(day, "/fit", APPEND, "output.kind=csv"), "it is Parquet");
    refusedAtOnce(() -> convert(day, "/fit", APPEND), "lacks the column tax");
    Pipeline pipeline = in -> in.read(Sale.class).write(OutputKind.PARQUET, "day");
    refusedAtOnce(() -> runChain(pipeline, day, "/fit", DAYS), "lacks the column tax");
    String wider = input("day,shop,total,tax,tip\n2,b,3,4,5\n");
    refusedAtOnce(() -> convert(wider, "/fit", APPEND), "it has no column tip");

    convert(day, "/fit", APPEND, Convert.LIKE + "=/fit");
    convert(wider, "/fit", APPEND, "output.add-columns=true");
    assertThat(paths("/fit")).hasSize(3);
  }

  @Test
  void aTableWithALogIsNotWrittenAsPlainFiles() {
    await(files.write("/logged/.hoodie/hoodie.properties", new byte[1]));
    refusedAtOnce(() -> run(COPY, input(HEADER), "/logged", ALL), "is a table of Hudi");
  }

  @Test
  void oneRunMergesSmallFilesAndKeepsTheKeys() {
    String first = input(HEADER + "1,a,1\n2,a,2\n");
    run(COPY, first, "/small", APPEND, BY_DAY, "job.key=first");
    run(COPY, input(HEADER + "1,b,3\n2,b,4\n"), "/small", APPEND, BY_DAY);
    convert("/small", "/small", ALL);

    assertThat(paths("/small")).hasSize(2).allMatch(path -> path.startsWith("/small/day="));
    assertThat(run(COPY, first, "/small", APPEND, BY_DAY, "job.key=first").error()).isEmpty();
    assertThat(rows("/small")).containsExactly("1,a,1", "1,b,3", "2,a,2", "2,b,4");
    run(COPY, first, "/small", ALL);
    assertThatThrownBy(() -> run(COPY, first, "/small", APPEND, BY_DAY, "job.key=first"))
        .hasMessageContaining("may since have been replaced");
  }

  @Test
  void aRewriteKeepsTheRecordsOfRunsAtAnyDepth() {
    String day = input(HEADER + "1,a,1\n");
    String mark = Unconfirmed.PARAMETER + "=x";
    run(COPY, day, "/deep", APPEND, BY_DAY, mark);
    run(COPY, day, "/deep/day=1", APPEND, "job.key=late");
    for (String mode : List.of(DAYS, ALL)) {
      convert("/deep", "/deep", mode);
      assertThat(run(COPY, day, "/deep", APPEND, BY_DAY, mark).counters())
          .containsKey(TableCommit.REPEATED);
      run(COPY, day, "/deep/day=1", APPEND, "job.key=late");
    }
    assertThat(rows("/deep")).containsExactly("1,a,1", "1,a,1");
  }

  @Test
  void noOutputLooksLikeAPartOfATableWithALog() {
    await(gfs.mkdirs("/lake/_delta_log"));
    String day = input(HEADER + "1,a,1\n");
    refusedAtOnce(() -> run(COPY, day, "/lake/day=1"), "a part of /lake, which is a table");
    refusedAtOnce(() -> run(COPY, day, "/lake/more", APPEND), "a part of /lake,");
    refusedAtOnce(() -> convert(day, "/lake/day=1", APPEND), "a part of /lake,");
    refusedAtOnce(() -> convert(day, "/lake@v0"), "a part of /lake,");
    run(COPY, day, "/lake/_export");
    run(COPY, day, "/other@v0");
  }

  @Test
  void anUnconfirmedAppendIsNotRepeatedThoughItsInputIsGone() {
    String day = input(HEADER + "1,a,1\n");
    String mark = Unconfirmed.PARAMETER + "=x";
    convert(day, "/once", APPEND, mark, "output.type.day=int", "output.type.total=long");
    await(files.delete(day));
    assertThat(run(COPY, day, "/once", APPEND, mark).counters()).containsKey(TableCommit.REPEATED);
    assertThat(convert(day, "/once", APPEND, mark).counters()).containsKey(TableCommit.REPEATED);
    assertThat(rows("/once")).containsExactly("1,a,1");
  }

  @Test
  void aRunReplacesNoFileThatCameAfterItsStart() {
    run(COPY, input(HEADER + "1,a,1\n2,a,2\n"), "/race", BY_DAY);
    Chain overtaken =
        steps -> {
          Steps.Step step = steps.run(COPY, steps.inputs(), Map.of());
          run(COPY, input(HEADER + "2,late,3\n"), "/race", APPEND, BY_DAY);
          return step;
        };
    assertThatThrownBy(() -> runChain(overtaken, "/race", "/race", DAYS, BY_DAY))
        .hasMessageContaining("/race/day=2 has changed since this run began");
    runChain(overtaken, input(HEADER + "1,b,4\n"), "/race", DAYS, BY_DAY);
    assertThat(rows("/race")).containsExactly("1,b,4", "2,a,2", "2,late,3", "2,late,3");
  }

  @Test
  void aDayThatTheTableSpellsOtherwiseIsNotAddedBesideIt() {
    convert(input("shop,total\na,1\n"), "/spelled/day=01", "output.type.total=long");
    assertThatThrownBy(() -> run(COPY, input(HEADER + "1,b,2\n"), "/spelled", DAYS, BY_DAY))
        .hasMessageContaining("the run writes /spelled/day=1, but the table has day=01");
  }

  @Test
  void aPipelineDoesNotJoinTwoVersionsOfATable() {
    run(COPY, input(HEADER + "1,a,1\n"), "/twice", BY_DAY);
    Pipeline shares =
        in -> {
          Table<Sale> sales = in.read(Sale.class);
          return sales
              .filter(sale -> uploads())
              .groupBy(Sale::day)
              .aggregate(Aggregate.count(), (day, count) -> new Sale(day, "", count))
              .join(sales, Sale::day, Sale::day, (all, one) -> one)
              .write(OutputKind.CSV);
        };
    assertThatThrownBy(() -> runChain(shares, "/twice", "/shares", "job.task-state=true"))
        .hasMessageContaining("/twice has changed between two stages");
    // The same upload again changes nothing.
    runChain(shares, "/twice", "/shares", "job.task-state=true");
  }

  private static boolean uploads() {
    await(files.write("/twice/day=1/more.csv", "shop,total\nb,2\n".getBytes(UTF_8)));
    return true;
  }
}
