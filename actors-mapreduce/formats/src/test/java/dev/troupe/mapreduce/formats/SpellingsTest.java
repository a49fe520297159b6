package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.files;
import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static dev.troupe.mapreduce.formats.TableJobs.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the texts of CSV say arrives in a table, and leaves it again. */
class SpellingsTest {
  private static final String PARQUET = "output.kind=parquet";
  private static final String CSV = "output.kind=csv";
  private static final String JSON = "output.kind=json-lines";

  record Sale(String id, String version, BigDecimal total, @Decimal(scale = 2) BigDecimal tax) {}

  record Note(String text, Optional<String> note) {}

  static class Sales extends TableJobs.Copy<Sale> {}

  static class Totals implements Mapper<Long, Sale, BigDecimal, Nothing> {
    @Override
    public void map(Long position, Sale sale, Context<BigDecimal, Nothing> context) {
      context.emit(sale.total(), Nothing.NOTHING);
    }
  }

  static class Notes extends TableJobs.Copy<Note> {}

  static class AllNotes implements Pipeline {
    @Override
    public Output define(Inputs in) {
      return in.read(Note.class).write(OutputKind.CSV);
    }
  }

  private final TableJobs jobs;

  SpellingsTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  private Path input(String rows) throws IOException {
    return jobs.file(UUID.randomUUID().toString(), json(rows).replace('/', '\n') + "\n");
  }

  @Test
  void numbersKeepTheirDigits() throws Exception {
    Path table =
        jobs.convert(
            input("id,version,total,tax/89490200001234567890,1.10,12.50,1.5/2,1.11,7,3"), PARQUET);

    assertThat(lines(jobs.convert(table, CSV)))
        .endsWith("89490200001234567890,1.10,12.50,1.5", "2,1.11,7,3");
    assertThat(lines(jobs.run(new Sales(), table, CSV)))
        .endsWith("89490200001234567890,1.10,12.5,1.50", "2,1.11,7,3.00");
    assertThat(lines(jobs.run(job -> job.mapper(Totals.class).mapOnly(), table)))
        .containsExactly("12.5", "7");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.1|1.10|--type 'v=decimal'",
        "1.9|1.10|--type 'v=decimal'",
        "TRUE|true|--type 'v=boolean'",
        "0|-0|--type 'v=long'",
        "2026-01-02|2026-1-2|--type 'v=date'",
        "5|n/a|csv.null='n/a'",
        "5|(7)|among its values",
        "5|1,5|input.decimal"
      })
  void whatCannotBeToldIsLeftToTheUser(String one, String other, String advice) throws Exception {
    jobs.file("in/a", "n;v\n1;" + one + "\n");
    Path input = jobs.file("in/b", "n;v\n2;" + other + "\n").getParent();
    List<String> texts =
        List.of("n;v", "1;" + one, "2;" + (other.contains(",") ? json("'1,5'") : other));
    String[] oneFile = {CSV, "output.separator=;", "job.reducers=1"};

    assertThatThrownBy(() -> jobs.convert(input, PARQUET))
        .hasMessageContainingAll(other, advice, "--type 'v=string'");
    assertThat(lines(jobs.convert(jobs.convert(input, PARQUET, "output.type.v=string"), oneFile)))
        .isEqualTo(texts);
    assertThat(lines(jobs.convert(input, oneFile))).isEqualTo(texts);
  }

  @Test
  void aFolderLosesNoZero() throws Exception {
    assertThatThrownBy(() -> jobs.convert(input("app,n/1.10,1"), PARQUET, "output.folders-by=app"))
        .hasMessageContainingAll("1.10", "--type 'app=string'");
  }

  @Test
  void aYearOfTwoDigitsNeedsItsCentury() throws Exception {
    Path input = input("day/01.02.85/01.02.49");
    String format = "input.date-format=dd.MM.yy";

    assertThatThrownBy(() -> jobs.convert(input, CSV, format))
        .hasMessageContaining("input.first-year");
    assertThat(lines(jobs.convert(input, CSV, format, "input.first-year=1950")))
        .containsExactly("day", "1985-02-01", "2049-02-01");
    assertThatThrownBy(
            () -> jobs.convert(input, CSV, "input.date-format=d.M.y", "output.type.day=date"))
        .hasMessageContaining("is no date");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "text,note/a,''|''",
        "text,note/a,|null",
        "'text','note'/'a',''|null",
        "'text','note','n'/'a','',1|''",
        "text,note/a, b|' b'",
        "text, note/a, b |'b'",
        "text, note/a, ' b '|' b '",
        "text,note,n/a, b, 1|'b'"
      })
  void quotesAndSpacesMeanWhatTheirWriterMeant(String rows, String note) throws Exception {
    assertThat(lines(jobs.run(new Notes(), input(rows))))
        .containsExactly(json("{'text':'a','note':" + note + "}"));
  }

  @Test
  void spacesAreNoPartOfAFoldersName() throws Exception {
    Path table =
        jobs.convert(
            input("id,day,shop,n/1, 2026-12-01, north, 5"), PARQUET, "output.folders-by=day,shop");

    assertThat(table.resolve("day=2026-12-01/shop=north")).isDirectory();
    assertThat(lines(jobs.convert(input("a, b/1, x"), JSON, "csv.trim=false")))
        .containsExactly(json("{'a':1,'b':' x'}"));
  }

  @Test
  void aColleagueGetsOneFileInHerForm() throws Exception {
    jobs.file("in/a", "shop,total\nz,12.5\n");
    Path input = jobs.file("in/b", "shop,total\na.b,1234\n").getParent();
    Path report =
        jobs.convert(
            input, CSV, "job.reducers=1", "output.decimal=comma", "output.type.total=decimal(9,2)");

    assertThat(files(report)).hasSize(1);
    assertThat(lines(report)).containsExactly("shop;total", "z;12,50", "a.b;1234,00");
    assertThatThrownBy(() -> jobs.convert(input, JSON, "output.separator=;"))
        .hasMessageContaining("only for an output of CSV");
  }

  @Test
  void parametersForAnotherInputLeaveWrittenCsvAsItIs() throws Exception {
    Path written = jobs.convert(jobs.file("in/a", "shop,total\nz,1.250\n"), CSV);
    Files.writeString(written.resolve("typed.csv"), "Sales\nshop;total\ny;1.250,125\n");
    Path both =
        jobs.convert(
            written,
            CSV,
            "job.reducers=1",
            "input.decimal=comma",
            "csv.separator=;",
            "csv.skip-lines=1");

    assertThat(lines(both)).containsExactly("shop,total", "z,1.250", "y,1250.125");
  }

  @Test
  void aDumpsMissingValueIsNotTakenForText() throws Exception {
    Path dump = jobs.file("dump", "id\tnote\n1\tlate\n2\t\\N\n");

    assertThatThrownBy(() -> jobs.convert(dump, CSV)).hasMessageContainingAll("line 3", "csv.null");
    assertThat(lines(jobs.convert(dump, CSV, "csv.null=\\N"))).endsWith("2,");
    Path kept = jobs.convert(dump, CSV, "csv.null=");
    assertThat(lines(jobs.convert(kept, CSV))).endsWith("2,\\N");
  }

  @Test
  void oneFileHasTheRowsInTheirOrder() throws Exception {
    List<String> rows = new ArrayList<>(List.of("text,note"));
    for (int file = 10; file < 30; file++) {
      List<String> own = List.of("z" + file + ",", "a" + (100 - file) + ",\"\"");
      jobs.file("in/" + file, "text,note\n" + String.join("\n", own) + "\n");
      rows.addAll(own);
    }
    Path input = jobs.folder().resolve("in");
    Path piped = jobs.folder().resolve("piped");
    LocalRunner.run(
        new AllNotes(), List.of(input.toString()), piped.toString(), map("job.reducers=1"));

    assertThat(lines(piped)).isEqualTo(rows);
    assertThat(lines(jobs.convert(input, CSV, "job.reducers=1"))).isEqualTo(rows);
    assertThat(lines(jobs.convert(jobs.convert(input, JSON), JSON, "job.reducers=1")))
        .isEqualTo(lines(jobs.convert(input, JSON)));
  }
}
