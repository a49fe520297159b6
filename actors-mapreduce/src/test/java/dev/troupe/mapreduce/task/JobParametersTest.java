package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobParametersTest {
  private final List<String> warnings = new ArrayList<>();

  private JobSpec describe(String name, String value) throws IOException {
    try (JobLoader loader = JobLoader.of(List.of()).warningsTo(warnings::add)) {
      return loader.describe(
          new WordCount(), List.of("/in"), "/out", Map.of(name, value), Optional.empty());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "csv.headers, csv.header",
    "cvs.header, csv.header",
    "csv.sep, csv.separator",
    "csv.delimiter, csv.separator",
    "csv.encoding, input.encoding",
    "job.heap-mb, job.heap-megabytes",
    "job.skipBadRecords, job.skip-bad-records",
    "mapreduce.job.reducers, mapreduce.job.reduces"
  })
  void aMisspelledNameIsToldTheRightOne(String typed, String meant) throws IOException {
    describe(typed, "false");
    assertThat(warnings)
        .contains("Troupe ignores the parameter %s; did you mean %s?".formatted(typed, meant));
  }

  @ParameterizedTest
  @CsvSource({
    "threshold, 0",
    "job.date, 0",
    "job.file.x, 0",
    "mapreduce.map.memory.mb, 1",
    "csv.skip-lines, 1"
  })
  void onlyWhatSeemsMeantForTroupeIsWarnedOf(String name, int count) throws IOException {
    describe(name, "1");
    assertThat(warnings).hasSize(count);
  }

  @Test
  void everyParameterOfTheManualIsKnown() throws IOException {
    Map<String, String> all = new TreeMap<>();
    for (String page : List.of("input", "jobs", "records", "streaming")) {
      Pattern.compile("(?m)^\\| `([a-z]+\\.[\\w.-]+)`")
          .matcher(Files.readString(Path.of("../docs/systems/mapreduce-" + page + ".md")))
          .results()
          .forEach(row -> all.put(row.group(1), ""));
    }
    assertThat(all).hasSizeGreaterThan(20);
    assertThat(ParameterWarnings.of(describe("a", "b").withParameters(all))).isEmpty();
  }

  @Test
  void hadoopsPropertiesHoldForAJobInJavaToo() throws IOException {
    assertThat(describe("mapred.reduce.tasks", "7").reducers()).isEqualTo(7);
    assertThat(describe("mapred.max.split.size", "1000").splitBytes()).isEqualTo(1000);
    assertThat(describe("mapred.min.split.size", "" + Long.MAX_VALUE).splitBytes())
        .isEqualTo(Long.MAX_VALUE);
    assertThat(describe("mapred.output.compress", "true").parameters())
        .containsEntry("output.compression", "gzip");
    JobSpec once = describe("mapreduce.map.maxattempts", "1");
    assertThat(AttemptPolicy.attempts(once, TaskId.Kind.MAP)).isEqualTo(1);
    assertThat(AttemptPolicy.attempts(once, TaskId.Kind.REDUCE)).isEqualTo(4);
    describe("mapreduce.input.fileinputformat.input.dir.recursive", "true");
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "mapreduce.map.speculative, no",
    "mapreduce.job.reduces, 0",
    "mapreduce.reduce.maxattempts, 0",
    "textinputformat.record.delimiter, ;",
    "mapreduce.output.textoutputformat.separator, ;",
    "mapreduce.map.failures.maxpercent, 5",
    "mapred.input.format.class, org.apache.hadoop.mapred.KeyValueTextInputFormat"
  })
  void whatCannotBeHonouredIsRefused(String name, String value) {
    assertThatThrownBy(() -> describe(name, value))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageStartingWith(name);
  }

  @Test
  void aJobKeepsItsOwnNumberOfReducers() {
    assertThatThrownBy(
            () ->
                TestJobs.spec(
                    TestJobs.of(TestJobs.Picky.class),
                    Path.of("/in"),
                    Path.of("/out"),
                    Map.of("mapreduce.job.reduces", "7")))
        .hasMessageContaining("is 7, but the job has 3");
  }

  @Test
  void aHeapThatALocalRunLacksIsWarnedOf() throws IOException {
    assertThat(LocalRunner.heapWarning(describe("job.heap-megabytes", "1000000"))).isPresent();
    assertThat(LocalRunner.heapWarning(describe("job.heap-megabytes", "32"))).isEmpty();
  }
}
