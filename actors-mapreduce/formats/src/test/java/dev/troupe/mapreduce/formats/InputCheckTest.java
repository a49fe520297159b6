package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.Filters.is;
import static dev.troupe.mapreduce.formats.Filters.where;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.LocalRunner;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An input that a job would fail on is refused before it starts, and no other. */
class InputCheckTest {
  record Sale(long id, long shop, Optional<String> note) {}

  record Converted(
      double smallNumber, String day, BigDecimal unsigned, LocalDate local, Optional<Long> clock) {}

  record Indexed(long id, long n) {}

  record Misfit(long day) {}

  record Zoned(Instant local) {}

  /** Checks its input, and ends with a refusal either way. */
  record Check(Optional<Class<?>> row) implements Chain {
    static final String PASSED = "passed";

    @Override
    public Steps.Step run(Steps steps) {
      ((ChainRun) steps)
          .backend()
          .checkInput(steps.inputs().get(0), row, steps.parameters().asMap());
      throw new InvalidJobException(PASSED);
    }
  }

  private static final Path WRITTEN = Path.of("src/test/resources/written").toAbsolutePath();
  private static final String GROUPS = WRITTEN.resolve("arrow-groups.parquet").toString();

  private final TableJobs jobs;

  InputCheckTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  private String check(String input, Class<?> row, String... parameters) throws Exception {
    try {
      Map<String, Long> counters =
          LocalRunner.run(
              new Check(Optional.ofNullable(row)),
              List.of(jobs.folder().resolve(input).toString()),
              jobs.folder().resolve("out").toString(),
              TableJobs.map(parameters));
      throw new AssertionError(counters);
    } catch (InvalidJobException e) {
      return e.getMessage();
    }
  }

  @Test
  void aMissingOrRefusedInputIsReported() throws Exception {
    jobs.file("delta/_delta_log/0.json", "{}");
    jobs.file("delta/a", "id,shop\n1,2\n");

    assertThat(check("nowhere", null)).contains("there is no file or folder", "nowhere");
    assertThat(check("delta/*.csv", Sale.class)).contains("nothing matches");
    assertThat(check("delta", null)).contains("Delta Lake");
    assertThat(check("delta", Sale.class, "input.ignore-table-log=true")).isEqualTo(Check.PASSED);
  }

  @Test
  void aMissingColumnIsNamedInEveryFormatThatHasAHeader() throws Exception {
    jobs.file("csv/a", "");
    jobs.file("csv/b", "id,store\n");
    jobs.file("csv/c", "id,store\n" + "1,2\n".repeat(100_000));
    BinaryFilesTest.avro(jobs.file("avro", ""), "null", 10);

    assertThat(check("csv", Sale.class, "job.skip-bad-records=true"))
        .contains("csv/c, column shop: there is no such column among [id, store]");
    assertThat(check("csv", Sale.class, "csv.multiline=false")).contains("column shop");
    assertThat(check("avro", Sale.class)).contains("column shop", "[id, other, day, prices]");
    assertThat(check(GROUPS, Sale.class)).contains("column id", "Small Number");
  }

  @Test
  void aTypeThatNeverFitsIsReportedUnlessBadRecordsAreSkipped() throws Exception {
    assertThat(check(GROUPS, Misfit.class))
        .contains("column day: its type LocalDate does not fit Long");
    assertThat(check(GROUPS, Zoned.class)).contains("column local", "input.time-zone");
    assertThat(check(GROUPS, Zoned.class, "input.time-zone=UTC")).isEqualTo(Check.PASSED);
    assertThat(check(GROUPS, Misfit.class, "job.skip-bad-records=true")).isEqualTo(Check.PASSED);
    assertThat(check(GROUPS, Converted.class)).isEqualTo(Check.PASSED);
  }

  @Test
  void whatAJobMayReadPasses() throws Exception {
    Files.createDirectory(jobs.folder().resolve("empty"));
    jobs.file("header", "id,store\n");
    jobs.file("json", "{\"id\":1}\n{\"id\":1,\"shop\":2}\n");
    jobs.file("folders/Shop=1/a", "ID\n1\n");
    jobs.file("grown/a", "id\n1\n");
    jobs.file("grown/b", "id,shop\n1,2\n");
    jobs.file("damaged", "PAR1\0\0\0\0");
    jobs.file("bare", "1,2\n");
    jobs.file("old/note=a/a", "id\n1\n");

    for (String input : List.of("empty", "header", "json", "folders", "grown", "damaged")) {
      assertThat(check(input, Sale.class)).as(input).isEqualTo(Check.PASSED);
    }
    assertThat(check("bare", Sale.class, "csv.header=false")).isEqualTo(Check.PASSED);
    assertThat(check("old", Sale.class, where(is("note", "b")))).isEqualTo(Check.PASSED);
    assertThat(check(WRITTEN.resolve("index-groups.parquet").toString(), Indexed.class))
        .isEqualTo(Check.PASSED);
  }
}
