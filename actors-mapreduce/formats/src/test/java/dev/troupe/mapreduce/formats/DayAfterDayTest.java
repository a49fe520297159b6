package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static dev.troupe.mapreduce.formats.TableJobs.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the outputs of several runs make one table for other readers. */
class DayAfterDayTest {
  private static final String TO_JSON = "output.kind=json-lines";

  record Sale(LocalDate day, long total) {}

  static class Sales extends TableJobs.Copy<Sale> {}

  private record InMemory(byte[] content) implements RandomInput {
    @Override
    public long length() {
      return content.length;
    }

    @Override
    public void read(long offset, byte[] into, int at, int count) {
      System.arraycopy(content, (int) offset, into, at, count);
    }
  }

  private final TableJobs jobs;

  DayAfterDayTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  private Path input(String rows) throws IOException {
    return jobs.file(UUID.randomUUID().toString(), json(rows).replace('/', '\n'));
  }

  private Path convert(String rows, String output, String... parameters) throws Exception {
    Map<String, String> all = map(parameters);
    all.put("output.kind", "parquet");
    try (JobLoader loader = JobLoader.of(getClass().getClassLoader())) {
      String folder = jobs.folder().resolve(output).toString();
      LocalRunner.toEnd(new Convert(), List.of(input(rows).toString()), folder, all, loader);
    }
    return jobs.folder().resolve(output);
  }

  /** As the first file stores them. */
  private static List<String> types(Path table) throws IOException {
    RandomInput file = new InMemory(Files.readAllBytes(files(table).get(0)));
    return TableHead.of("part", file, Map.of(), 1).columns().stream()
        .map(
            column ->
                column.name()
                    + " "
                    + (column.kind() == Column.Kind.DECIMAL
                        ? column.precision() + "," + column.scale()
                        : column.typeName()))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n/1.5/12.5", "n/10.25/0.04", "n/1/1e-7", "{'n':1.5e3}"})
  void aFractionsTypeDoesNotDependOnItsDigits(String rows) throws Exception {
    assertThat(types(convert(rows, "out"))).containsExactly("n 38,18");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "day=%s",
        "2026-12-0%s",
        "year=202%1$s/day=%1$s",
        "202%1$s/12/0%1$s",
        "2026120%s",
        "day=%s/orders"
      })
  void aDayGetsTheTypesOfTheOtherDays(String folder) throws Exception {
    convert("n,zip,id/1.5,01067,1", "t/" + folder.formatted(1));
    Path second = convert("N,zip,id,more/2,10115,,x", "t/" + folder.formatted(2));

    assertThat(types(second)).containsExactly("N 38,18", "zip String", "id Long", "more String");
    for (String id : List.of("0.5", "007")) {
      assertThatThrownBy(() -> convert("n,id/1," + id, "t/" + folder.formatted(3)))
          .hasMessageContainingAll("column id", id, second.toString(), "--type");
    }
    assertThat(types(convert("n/1", "t/" + folder.formatted(3), "output.types-like=")))
        .containsExactly("n Long");
  }

  @Test
  void aDayWithoutRowsGivesTheOthersNoTypes() throws Exception {
    assertThat(files(convert("id,total", "t/day=1"))).isEmpty();
    assertThat(types(convert("id,total/1,9", "t/day=2"))).containsExactly("id Long", "total Long");
    assertThat(types(convert("id,total", "t/day=3"))).containsExactly("id Long", "total Long");
  }

  @Test
  void anotherDaysTypeMakesNoNumberOfAString() throws Exception {
    convert("{'v':5}", "t/day=1");

    assertThatThrownBy(() -> convert("{'v':'7'}", "t/day=2")).hasMessageContaining("is a string");
    assertThat(types(convert("{'v':'7'}", "t/day=2", "output.type.v=long")))
        .containsExactly("v Long");
  }

  @Test
  void theUserNamesTypesOrATableThatHasThem() throws Exception {
    Path model =
        convert(
            "{'Zip Code':10115,'n':1,'at':'2026-12-01','in':[{'x':1}]}",
            "model",
            "output.type.zipCode=string",
            "output.type.n=decimal(9, 2)",
            "output.type.at=date",
            "output.type.in.x=double");
    List<String> named =
        List.of("Zip Code String", "n 9,2", "at LocalDate", "in List<record(Double x)>");
    String like = "output.types-like=" + model;

    assertThat(types(model)).isEqualTo(named);
    assertThat(types(convert("{'at':'2026-12-02','n':7}", "next", like))).isEqualTo(named);
    assertThatThrownBy(() -> convert("n/0.125", "x", like))
        .hasMessageContainingAll("0.125", "decimal(9,2)");
    assertThatThrownBy(() -> convert("n/1", "x", "output.type.m=long"))
        .hasMessageContaining("no such column among [n]");
    assertThatThrownBy(() -> convert("n/1", "x", "output.type.n=money"))
        .hasMessageContaining("must be string, int");
    assertThatThrownBy(() -> convert("n/1", "x", "output.types-like=" + input("n/1")))
        .hasMessageContaining("only Parquet and Avro");
  }

  @Test
  void aLaterDayMayBringLargerValuesAndOtherDecimals() throws Exception {
    convert("id,total/1,12.50/2,7", "t/day=1");
    convert("id,total/3,123456789.125/4,1.5/5,2.50", "t/day=2");

    assertThat(lines(jobs.convert(jobs.folder().resolve("t"), "output.kind=csv", "job.reducers=1")))
        .endsWith("1,12.50,1", "2,7,1", "3,123456789.125,2", "4,1.50,2", "5,2.50,2");
  }

  @Test
  void aStringOfJsonStaysAsItIs() throws Exception {
    String row =
        "{'a':'2026-1-2','b':'2026-12-01 10:00:00+01:00','c':'10:30','d':'{\\'x\\': 1.0}'}";

    assertThat(lines(jobs.convert(convert(row, "out"), TO_JSON))).containsExactly(json(row));
    assertThat(types(convert("{'a':'1.2.2026'}", "dates", "input.date-format=d.M.yyyy")))
        .containsExactly("a LocalDate");
  }

  @Test
  void numbersThatAreNotFiniteKeepTheirColumnANumber() throws Exception {
    assertThat(lines(jobs.convert(input("n/1.5/NaN/-inf"), TO_JSON)))
        .containsExactly(json("{'n':1.5}"), json("{'n':NaN}"), json("{'n':-Infinity}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "json-lines"})
  void onlyAnEmptyTableHasAnEmptyPart(String kind) throws Exception {
    Path one = jobs.run(new WordCount(), input("word"), "output.kind=" + kind, "job.reducers=9");
    Path none = jobs.run(new WordCount(), input("1"), "output.kind=" + kind, "job.reducers=9");

    assertThat(files(one)).hasSize(1);
    assertThat(lines(one)).last().asString().contains("word");
    assertThat(files(none)).hasSize(1);
    assertThat(lines(none)).isEqualTo(kind.equals("csv") ? List.of("key,value") : List.of());
  }

  @Test
  void theOutputsOwnFolderIsNoColumnOfItsFiles() throws Exception {
    String rows = "day,total/2026-12-01,5";
    Path typed = jobs.folder().resolve("typed/Day=2026-12-01");
    LocalRunner.run(
        JobBuilder.describe(
            new Sales(),
            List.of(input(rows).toString()),
            typed.toString(),
            map("output.kind=parquet"),
            Optional.empty()),
        getClass().getClassLoader());

    for (Path day : List.of(typed, convert(rows, "t/day=2026-12-01"))) {
      assertThat(types(day)).containsExactly("total Long");
      assertThat(lines(jobs.run(new Sales(), day.getParent())))
          .containsExactly(json("{'day':'2026-12-01','total':5}"));
    }
    assertThat(types(convert(rows, "day=2026-12-02/result"))).hasSize(2);
    assertThat(types(convert(rows, "u/day=20261201"))).hasSize(2);
    assertThatThrownBy(() -> convert(rows, "t/day=2026-12-02"))
        .hasMessageContainingAll("column day", "2026-12-01", "output.folders-by=day");
  }
}
