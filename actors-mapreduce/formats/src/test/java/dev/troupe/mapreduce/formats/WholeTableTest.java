package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static dev.troupe.mapreduce.formats.TableJobs.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job reads all rows of a table and nothing else, or says why not. */
class WholeTableTest {
  private static final String TO_JSON = "output.kind=json-lines";
  private static final String ID = "0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f";

  record Score(Optional<Long> score) {}

  record Required(long score) {}

  record Text(String text) {}

  record Price(@ColumnName("net, in €") long net) {}

  record Order(
      @ColumnName("Order #") long id,
      @ColumnName("Discount %") Optional<Double> discount,
      @ColumnName("a+b, c") Price price) {}

  record Twice(@ColumnName("b") long a, long b) {}

  static class Scores extends TableJobs.Copy<Score> {}

  static class RequiredScores extends TableJobs.Copy<Required> {}

  static class Texts extends TableJobs.Copy<Text> {}

  static class Orders extends TableJobs.Copy<Order> {}

  static class Twins extends TableJobs.Copy<Twice> {}

  static class Matches implements Join<Order, Order, Long> {
    @Override
    public void join(Iterable<Order> left, List<Order> right, Output<Long> out) {
      left.forEach(row -> out.emit(row.id() * right.size()));
    }
  }

  private final TableJobs jobs;

  WholeTableTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  private SortedMap<String, Long> counters(Job job, Path input, String... parameters)
      throws Exception {
    String output = jobs.folder().resolve(UUID.randomUUID().toString()).toString();
    return LocalRunner.run(
        JobBuilder.describe(
            job, List.of(input.toString()), output, map(parameters), Optional.empty()),
        getClass().getClassLoader());
  }

  private static List<String> scores(Long... values) {
    return Arrays.stream(values).map(value -> json("{'score':" + value + "}")).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "_delta_log/00000000000000000000.json,Delta Lake",
    ".hoodie/hoodie.properties,Hudi",
    "metadata/v2.metadata.json,Iceberg",
    "metadata/00001-" + ID + ".gz.metadata.json,Iceberg",
    "manifest/manifest-list-" + ID + "-0,Paimon",
    "_spark_metadata/0,Spark's streaming"
  })
  void aTableWithALogIsRefusedFromAboveAndFromWithin(String log, String format) throws Exception {
    Path file = jobs.file("lake/t/data/day=1/a.csv", "score\n1\n");
    jobs.file("lake/t/" + log, "{}");
    Path link = Files.createSymbolicLink(jobs.folder().resolve("link"), file.getParent());
    Path lake = jobs.folder().resolve("lake");
    for (Path input :
        List.of(lake, lake.resolve("t"), file.getParent(), file, lake.resolve("**/*.csv"), link)) {
      assertThatThrownBy(() -> jobs.run(new Scores(), input))
          .hasMessageContainingAll("lake/t is a table of " + format, "input.ignore-table-log");
    }
    assertThatThrownBy(() -> jobs.convert(lake, TO_JSON)).hasMessageContaining(format);
    assertThat(lines(jobs.run(new Scores(), file, "input.ignore-table-log=true")))
        .isEqualTo(scores(1L));
  }

  @Test
  void theNeighboursOfSuchATableAreRead() throws Exception {
    jobs.file("lake/t/_delta_log/0.json", "{}");
    jobs.file("lake/metadata/report.pdf.metadata.json", "{}");
    Path duck = jobs.file("lake/duck/ducklake-" + ID + ".parquet", "");

    assertThat(lines(jobs.run(new Scores(), jobs.file("lake/u/a", "score\n1\n").getParent())))
        .isEqualTo(scores(1L));
    assertThatThrownBy(() -> jobs.run(new Scores(), duck)).hasMessageContaining("DuckLake");
  }

  @Test
  void aFoldersColumnMayBeginWithAnUnderscore() throws Exception {
    jobs.file("in/_day=1/a", "score\n1\n");
    jobs.file("in/_day=1/_b", "score\n2\n");
    jobs.file("in/_old/a", "score\n3\n");
    Path input = jobs.folder().resolve("in");

    assertThat(lines(jobs.convert(input, TO_JSON))).containsExactly(json("{'score':1,'_day':1}"));
    assertThat(counters(new Scores(), input)).containsEntry(Counters.HIDDEN_FILES, 2L);
  }

  @Test
  void aFolderTellsAnEmptyStringFromNone() throws Exception {
    jobs.file("in/text=/a", "score\n1\n");
    jobs.file("in/text=__HIVE_DEFAULT_PARTITION__/a", "score\n2\n");

    assertThat(lines(jobs.convert(jobs.folder().resolve("in"), TO_JSON)))
        .containsExactly(json("{'score':1,'text':''}"), json("{'score':2,'text':null}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void aBlankLineOfOneColumnIsAMissingValue(String end) throws Exception {
    Path file = jobs.file("in", "score\n1\n\n3\n\n".replace("\n", end));
    Path bare = jobs.file("bare", "\n\n1\n\n".replace("\n", end));

    assertThat(lines(jobs.convert(file, TO_JSON))).isEqualTo(scores(1L, null, 3L, null));
    for (int bytes : new int[] {1, 2, 3, 100}) {
      String[] split = {"csv.multiline=false", "job.split-bytes=" + bytes, "csv.header=true"};
      assertThat(lines(jobs.run(new Scores(), file, split))).isEqualTo(scores(1L, null, 3L, null));
      split[2] = "csv.header=false";
      assertThat(lines(jobs.run(new Scores(), bare, split)))
          .isEqualTo(scores(null, null, 1L, null));
    }
    assertThat(counters(new RequiredScores(), file)).containsEntry(Counters.EMPTY_ROWS, 2L);
  }

  @Test
  void whateverIsPassedOverIsCounted() throws Exception {
    jobs.file("in/a", "title\nscore,b\n1,2\n\n \n");
    jobs.file("in/b", "title\nscore,b\n");
    jobs.file("in/c", json("{'score':1}\n\n"));

    assertThat(counters(new Scores(), jobs.folder().resolve("in"), "csv.skip-lines=1"))
        .containsEntry(Counters.MAP_INPUT_RECORDS, 2L)
        .containsEntry(Counters.BLANK_LINES, 3L)
        .containsEntry(Counters.TITLE_LINES, 2L)
        .containsEntry(Counters.HEADER_ONLY_FILES, 1L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "Sales report,2026-12-01,/city,day,total/Rome,2026-12-01,1#csv.skip-lines",
        "Sales report,2026-12-01/city,country/Rome,Italy#csv.skip-lines",
        "Sales report,December/city,total/Rome,1/Oslo,2#csv.skip-lines",
        ",Sales report,/North,,/city,country,note/Rome,Italy,x#csv.skip-lines",
        "Sales report/city;total/Rome;1#csv.skip-lines",
        "Sales report/total/1/2#csv.skip-lines",
        "Rome,2026-12-01,1.5/Oslo,2026-12-02,2#csv.header=false",
        "1,2,3/4,5,6#csv.header=false",
        "Rome,17#csv.header=false",
        "1,2026-12-01,A7/2,2026-12-02,12/3,2026-12-03,13#csv.header=false",
        "Rome,2000/Oslo,1500#csv.header=false",
        "Rome,$12.50/Oslo,$3.00#csv.header=false",
        "Sales report,December 2026/name,total/A,$1/B,$2#csv.skip-lines",
      })
  void aFirstRowThatMayBeNoHeaderIsNotGuessed(String rows, String advice) throws Exception {
    Path file = jobs.file("in", rows.replace('/', '\n'));

    assertThatThrownBy(() -> jobs.convert(file, TO_JSON))
        .hasMessageContainingAll(advice, "csv.header=true");
    // As CSV, which needs no types: below a title, the true header would be a text among numbers.
    assertThat(lines(jobs.convert(file, "output.kind=csv", "csv.header=true")))
        .hasSize(rows.split("/", -1).length);
    assertThatThrownBy(() -> counters(new WordCount(), file, "input.kind=csv"))
        .hasMessageContaining(advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "region,2025,2026/north,1.5,2/south,3,4",
        "region,2026-01-01,2026-02-01/north,1,2",
        ",0,1/a,1,2/b,3,4",
        ",city,total/0,Rome,1/1,Oslo,2",
        "id,1,2/7,1,2",
        "city,total,/Rome,1,/Oslo,2,a note",
        "city,country,/Rome,Italy,/Oslo,Norway,",
        "city,total/Rome,NA/Oslo,1/Bern,2",
        "city,code/Rome,x/Oslo,1/Bern,y/Graz,2",
        "city,zip/London,SW1A 1AA/Berlin,10115/Paris,75001",
        "name,age/Bob,unknown/Al,30/Cy,41",
        "shop,Q1,Q2/a,1,2",
        "agent/a (X11; Linux)/b (Mac; Intel)",
        "tags/a|b/c"
      })
  void anUnusualHeaderIsTaken(String rows) throws Exception {
    assertThat(
            lines(jobs.convert(jobs.file("in", rows.replace('/', '\n')), TO_JSON, "csv.null=NA")))
        .hasSize(rows.split("/", -1).length - 1);
  }

  @Test
  void aRecordConfirmsAHeaderByItsNames() throws Exception {
    assertThat(lines(jobs.run(new Scores(), jobs.file("a", "score,1\nNA,2\n"), "csv.null=NA")))
        .isEqualTo(scores((Long) null));
    assertThatThrownBy(() -> jobs.run(new Scores(), jobs.file("b", "1\n2\n3\n")))
        .hasMessageContaining("csv.header=false");
  }

  @Test
  void aFileOfAnotherKindDoesNotBecomeRows() throws Exception {
    jobs.file("in/a.json", json("{'a':1}"));
    jobs.file("in/b.json", json("{'b':1}"));
    Path input = jobs.folder().resolve("in");
    assertThat(lines(jobs.convert(input, TO_JSON))).hasSize(2);

    jobs.file("in/README.md", "# Sales\nOne row for each order\n");
    assertThatThrownBy(() -> jobs.convert(input, TO_JSON))
        .hasMessageContainingAll("README.md", "a.json", "no column in common");
  }

  @Test
  void aHeaderAloneIsATableWithoutRows() throws Exception {
    Path file = jobs.file("in", "score,note\n");
    Path table = jobs.convert(file, "output.kind=parquet", "output.type.score=long");

    assertThat(lines(jobs.convert(table, "output.kind=csv"))).containsExactly("score,note");
    assertThat(lines(jobs.run(new Scores(), table))).isEmpty();
    assertThat(lines(jobs.run(new Scores(), file))).isEmpty();
  }

  @Test
  void aComponentMayHaveAnyName() throws Exception {
    String row = json("{'Order #':7,'Discount %':0.5,'a+b, c':{'net, in €':3}}");
    Path file = jobs.file("in", row);

    for (String kind : List.of("parquet", "csv")) {
      Path table = jobs.run(new Orders(), file, "output.kind=" + kind);
      assertThat(lines(jobs.run(new Orders(), table))).containsExactly(row);
    }
    assertThat(lines(jobs.run(job -> job.join(Matches.class, "id", "id"), List.of(file, file))))
        .containsExactly("7");
    assertThatThrownBy(() -> jobs.run(new Twins(), file)).hasMessageContaining("[b, b]");
  }

  @Test
  void anArrayOfJsonHasItsElementsInAnyLayout() throws Exception {
    Random random = new Random(5);
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-8", "UTF-8")) {
      List<String> rows = new ArrayList<>();
      StringBuilder text = new StringBuilder(random.nextBoolean() ? "\ufeff[" : " [");
      for (int i = 0; i < 200; i++) {
        String value = "é😀]},{\\\"".repeat(random.nextInt(1 << random.nextInt(11)));
        String space = List.of("", "\n", "\r\n  ").get(random.nextInt(3));
        rows.add("{\"text\":\"" + value + "\"}");
        text.append(i == 0 ? "" : ",").append(space);
        text.append(json("{%1$s'more':[{}],'text':%1$s'%2$s'%1$s}").formatted(space, value));
      }
      Path file = jobs.folder().resolve("in");
      Files.writeString(file, text + "]\n", Charset.forName(charset));

      assertThat(lines(jobs.run(new Texts(), file, "csv.multiline=false", "job.split-bytes=5000")))
          .isEqualTo(rows);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "[{'score':1},{'score':2}#cut short",
        "[{'score':1} {'score':2}]#no array of JSON",
        "[{'score':1}] {'score':2}#something else follows",
        "[1,2]#must be an object",
        "[[1],[2]]#must be an object",
        "[{'score':1},{'score':'x'}]#row 2, line 1",
        "[{'score':1,'note':'it has more than forty characters'}]#record.max-bytes"
      })
  void aBadArrayIsNamed(String text, String cause) throws Exception {
    Path file = jobs.file("in", json(text));

    assertThatThrownBy(() -> jobs.run(new Scores(), file, "record.max-bytes=40"))
        .hasMessageContaining(cause);
  }

  @Test
  void bracketsAloneMakeNoArray() throws Exception {
    assertThat(lines(jobs.run(new Scores(), jobs.file("empty", "[]\n")))).isEmpty();
    assertThat(lines(jobs.convert(jobs.file("csv", "[id],[name]\n1,a\n"), TO_JSON)))
        .containsExactly(json("{'[id]':1,'[name]':'a'}"));
  }
}
