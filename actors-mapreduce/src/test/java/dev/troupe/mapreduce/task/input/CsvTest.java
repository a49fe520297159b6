package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.FaultException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CSV as people save it. */
class CsvTest {

  private static final String SKIP = "job.skip-bad-records=true";

  private final Random random = new Random(2);

  private static ReadFile<CsvRow> read(byte[] file, String... parameters) {
    return ReadFile.of(CsvRow.class, ReadFile.job(InputKind.CSV, parameters), file, file.length);
  }

  private static List<CsvRow> rows(String file, String... parameters) {
    return read(file.getBytes(UTF_8), parameters).values();
  }

  private static List<String> fields(String file, String... parameters) {
    return rows(file, parameters).stream().map(row -> String.join("/", row.fields())).toList();
  }

  private String any(String... choice) {
    return choice[random.nextInt(choice.length)];
  }

  private List<String> anyRow(int width, boolean multiline) {
    List<String> row = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      StringBuilder field = new StringBuilder();
      for (int j = random.nextInt(4); j > 0; j--) {
        field.append(any("a", "é😀", " ", "\"", ",", ";", "\t", "|", "\\"));
        field.append(multiline ? any("", "", "\n", "\r", "\r\n", "\n\n") : "");
      }
      row.add(i == 0 ? field + "x" : field.toString());
    }
    return row;
  }

  private String written(List<String> row, String separator) {
    return row.stream()
        .map(
            field ->
                field.matches("[^\",;\t|\r\n]*") && random.nextBoolean()
                    ? field
                    : '"' + field.replace("\"", "\"\"") + '"')
        .collect(Collectors.joining(separator));
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(booleans = {true, false})
  void rowsAreThoseWrittenForEverySplitSize(boolean multiline) {
    for (int round = 0; round < 25; round++) {
      String separator = any(",", ";", "\t", "|");
      String end = any("\n", "\r", "\r\n");
      Charset charset = Charset.forName(any("UTF-8", "UTF-8", "UTF-16LE", "UTF-32BE"));
      boolean header = random.nextBoolean();
      int titles = random.nextInt(2);
      int width = 2 + random.nextInt(2);
      StringBuilder text = new StringBuilder(charset.equals(UTF_8) ? any("", "\ufeff") : "\ufeff");
      text.append(any("", "sep=" + separator + end)).append(("A \"title," + end).repeat(titles));
      List<String> names = header ? List.of("id", "a b", "c").subList(0, width) : List.of();
      text.append(header ? written(names, separator) + end : "");
      List<CsvRow> wanted = new ArrayList<>();
      for (int left = random.nextInt(5); left > 0; left--) {
        List<String> row = anyRow(width, multiline);
        wanted.add(new CsvRow(names, row, written(row, separator)));
        text.append(wanted.get(wanted.size() - 1)).append(any(end, end + end, left > 1 ? end : ""));
      }
      byte[] file = text.toString().getBytes(charset);
      JobSpec job =
          ReadFile.job(
              InputKind.CSV,
              "csv.header=" + header,
              "csv.multiline=" + multiline,
              "csv.quote=double",
              "csv.skip-lines=" + titles);
      List<Long> keys = ReadFile.of(CsvRow.class, job, file, file.length + 1).keys();
      for (int splitBytes = 1; splitBytes <= file.length; splitBytes++) {
        ReadFile<CsvRow> read = ReadFile.of(CsvRow.class, job, file, splitBytes);
        assertThat(read.values()).as("splits of %d: %s", splitBytes, text).isEqualTo(wanted);
        assertThat(read.keys()).isEqualTo(keys);
      }
    }
  }

  @Test
  void anyTextIsReadOrRefusedWithItsPlace() {
    for (int round = 0; round < 3_000; round++) {
      String text =
          Stream.generate(() -> any("a", "\"", "\"", ",", ",", ";", "\n", "\r", "\\", "sep=", " "))
              .limit(1 + random.nextInt(16))
              .collect(Collectors.joining());
      try {
        for (CsvRow row :
            rows(
                text,
                "job.skip-bad-records=" + random.nextBoolean(),
                "csv.header=" + random.nextBoolean(),
                "csv.escape=" + any("quote", "backslash"))) {
          assertThat(text).contains(row.text());
        }
      } catch (FaultException e) {
        assertThat(e).hasMessageMatching("(?s)/f, at byte \\d+, line \\d+: .*");
      }
    }
  }

  @Test
  void aFileIsDividedOnlyIfTheJobRulesOutLineBreaksInFields() {
    assertThat(Inputs.splits(ReadFile.job(InputKind.CSV), "/f", 1_000, 100)).hasSize(1);
    JobSpec divided = ReadFile.job(InputKind.CSV, "csv.multiline=false", SKIP);
    assertThat(Inputs.splits(divided, "/f", 1_000, 100)).hasSize(10);
    byte[] file = "a,b\n1,\"x\n2,y\"\n".getBytes(UTF_8);
    for (int bytes = 1; bytes <= file.length; bytes++) {
      int splitBytes = bytes;
      assertThatThrownBy(() -> ReadFile.of(CsvRow.class, divided, file, splitBytes))
          .hasMessageContainingAll("/f, at byte 4", "csv.multiline=false");
    }
  }

  @Test
  void aDividedFileNeedsItsHeaderNearItsTop() {
    JobSpec divided = ReadFile.job(InputKind.CSV, "csv.multiline=false");
    byte[] file = ("a," + "b".repeat(70_000) + ",c\n1,2,3\n").getBytes(UTF_8);
    assertThatThrownBy(() -> ReadFile.of(CsvRow.class, divided, file, 70_000))
        .hasMessageContaining("the first row must end within 65,536 bytes");
  }

  @Test
  void columnsAreFoundByName() {
    CsvRow row = rows(" Name ;\"Price,\nEUR\";n;N;x;x\nAda;1,5;3;4;5;6\n").get(0);
    assertThat(Stream.of("name", "Price,\nEUR", "n", "N").map(row::get))
        .containsExactly("Ada", "1,5", "3", "4");
    assertThatThrownBy(() -> row.get("age")).hasMessageContainingAll("'age'", "[Name, ");
    assertThatThrownBy(() -> row.get("x")).hasMessageContaining("4 and 5 are both named 'x'");
  }

  @Test
  void aSeparatorInDoubtIsAskedFor() {
    assertThat(fields("a;b, net;c\n1;2,5;3\n")).containsExactly("1/2,5/3");
    assertThatThrownBy(() -> rows("a;b,c\n")).hasMessageContaining("-D csv.separator=");
    assertThatThrownBy(() -> rows("1,5;2,5\n", "csv.header=false"))
        .hasMessageContaining("-D csv.separator=");
    assertThat(fields("sep=,\na\tb,c\n1\t2,3\n", "csv.separator=tab")).containsExactly("1/2,3");
  }

  @Test
  void emptyRowsAreCountedAndTitlesRefused() {
    ReadFile<CsvRow> read = read("\n,,\na,b,c\n1,2,3\n \n,,\n".getBytes(UTF_8));
    assertThat(read.values()).hasSize(1);
    assertThat(read.bad().counters()).containsEntry("empty rows skipped", 2L);
    for (String title : List.of("Report", "Report,,")) {
      assertThatThrownBy(() -> rows(title + "\na,b,c\n")).hasMessageContaining("csv.skip-lines=N");
    }
  }

  @Test
  void sparksBackslashesAreReadOnRequest() {
    String file = "a,b\n\"say \\\"hi\\\",\n\\\\\",c:\\\\d\n";
    assertThatThrownBy(() -> rows(file)).hasMessageContaining("-D csv.escape=backslash");
    assertThat(fields(file, "csv.escape=backslash")).containsExactly("say \"hi\",\n\\/c:\\\\d");
  }

  @Test
  void aBadRowIsRefusedWithItsLineOrSkippedWhole() {
    String top = "a,b\n\"1\n\",2\n";
    assertThatThrownBy(() -> rows(top + "3\n"))
        .hasMessageContainingAll("/f, at byte 11, line 4: this row has 1", "csv.uneven=true");
    assertThat(fields(top + "3\n4,5,6", "csv.uneven=true")).endsWith("3/", "4/5/6");
    assertThatThrownBy(() -> rows(top + "3,\"4\n5,6\n"))
        .hasMessageContaining("line 4: a quoted field is never closed");
    byte[] file = (top + "3,\"x\nä\ny\"\n4,\"stray\n5,\"z\"\n6,7").getBytes(ISO_8859_1);
    assertThatThrownBy(() -> read(file)).hasMessageContainingAll("line 4", "input.malformed");
    ReadFile<CsvRow> read = read(file, SKIP);
    assertThat(read.values()).extracting(CsvRow::text).containsExactly("\"1\n\",2", "6,7");
    assertThat(read.bad().skipped()).isEqualTo(3);
    assertThat(read(file, SKIP, "input.malformed=replace").values().get(1).get("b"))
        .isEqualTo("x\n\ufffd\ny");
  }

  @Test
  void aRowHasALimitThatSkippingDoesNotLift() {
    String field = "line\n".repeat(10_000);
    assertThat(fields("a\n\"" + field + "\"")).containsExactly(field);
    assertThatThrownBy(() -> rows("a\n\"" + field + "\"", "record.max-bytes=1000", SKIP))
        .isInstanceOf(FaultException.class)
        .hasMessageContaining("line 2: a row of more than 1,000 bytes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"csv.separator=;;", "csv.header=yes", "csv.skip-lines=-1", "input.kind=x"})
  void wrongParametersAreRefusedBeforeTheJobStarts(String parameter) {
    assertThatThrownBy(() -> ReadFile.job(InputKind.CSV, parameter))
        .hasMessageStartingWith(parameter.split("=", 2)[0] + " must be");
  }

  @Test
  void aQuoteInAnExportSwallowsNoRows() {
    String export = "id\ttitle\n1\t\"Heroes\n2\tLow\n3\tSingle 12\"\n";
    for (String parameter : List.of("csv.header=true", "csv.uneven=true", SKIP)) {
      assertThatThrownBy(() -> rows(export, parameter))
          .hasMessageContainingAll("line 2", "joins 3 lines", "csv.quote=none");
    }
    assertThat(fields(export, "csv.quote=none"))
        .containsExactly("1/\"Heroes", "2/Low", "3/Single 12\"");
    assertThat(rows(export, "csv.quote=double")).hasSize(1);
  }

  @Test
  void quotesBetweenTabsCountOnceTheFileHasNeededThem() {
    for (String needed : List.of("two\nlines", "a\tb", "12\"")) {
      String sheet = "id\tnote\n1\t\"" + needed.replace("\"", "\"\"") + "\"\n2\t\"Low\"\n";
      assertThat(fields(sheet)).containsExactly("1/" + needed, "2/Low");
    }
    assertThat(fields("\"id\"\t\"note\"\n2\t\"Low\"\n")).containsExactly("2/Low");
    assertThatThrownBy(() -> rows("id\tnote\n2\t\"Low\"\n", SKIP))
        .hasMessageContainingAll("line 2", "csv.quote=none", "csv.quote=double");
  }

  @Test
  void aDoubtfulOrRepeatedHeaderIsRefused() {
    assertThatThrownBy(() -> rows("Oslo,250\nLima,100\n")).hasMessageContaining("looks like data");
    String joined = "city,cents\nOslo,250\ncity,cents\n";
    assertThatThrownBy(() -> rows(joined, "csv.header=true")).hasMessageContaining("repeats");
    assertThat(fields(joined, "csv.repeated-header=skip")).containsExactly("Oslo/250");
    assertThat(rows(joined, "csv.repeated-header=data")).hasSize(2);
  }

  @Test
  void withoutQuotingEachLineIsARowForEverySplitSize() {
    JobSpec job = ReadFile.job(InputKind.CSV, "csv.quote=none", "csv.multiline=false");
    for (int round = 0; round < 100; round++) {
      List<List<String>> wanted =
          Stream.generate(
                  () -> anyRow(3, false).stream().map(field -> field.replace('\t', '"')).toList())
              .limit(5)
              .toList();
      String text =
          wanted.stream()
              .map(row -> String.join("\t", row))
              .collect(Collectors.joining("\n", "\"a\tb\tc\n", any("", "\n")));
      assertThat(ReadFile.of(CsvRow.class, job, text.getBytes(UTF_8), round + 1).values())
          .map(CsvRow::fields)
          .isEqualTo(wanted);
    }
  }
}
