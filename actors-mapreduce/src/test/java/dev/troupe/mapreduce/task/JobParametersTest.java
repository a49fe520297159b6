package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.check.ParameterCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobParametersTest {
  /** Has a parameter of its own in one of Troupe's groups. */
  static final class Dated implements Job {
    @Override
    public void define(JobBuilder job) {
      new WordCount().define(job.name(job.parameters().get("input.date", "today")));
      job.parameter(job.parameters().get("sets", "a"), "1");
    }
  }

  private JobSpec describe(String name, String value) throws IOException {
    return describe(new WordCount(), Map.of(name, value));
  }

  private JobSpec describe(Job job, Map<String, String> parameters) throws IOException {
    try (JobLoader loader = JobLoader.of(List.of())) {
      return loader.describeAlone(job, List.of("/in"), "/out", parameters, Optional.empty());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "csv.headers, csv.header",
    "input.decimals, input.decimal",
    "reducers, job.reducers",
    "cvs.header, csv.header",
    "csv.sep, csv.separator",
    "csv.delimiter, csv.separator",
    "csv.encoding, input.encoding",
    "job.skip.bad.records, job.skip-bad-records",
    "job.heap-mb, job.heap-megabytes",
    "job.skipBadRecords, job.skip-bad-records",
    "mapreduce.job.reducers, mapreduce.job.reduces"
  })
  void aMisspelledNameIsToldTheRightOne(String typed, String meant) {
    assertThatThrownBy(() -> describe(typed, "false"))
        .hasMessageStartingWith("Troupe has no parameter %s; did you mean %s?", typed, meant);
  }

  @ParameterizedTest
  @CsvSource({
    "input.locale, the nearest is",
    "troupe.mapreduce.slots, the nearest is",
    "output.mode, append",
    "csv.skip-lines, reads no CSV",
    "input.time-zone, reads no table",
    "stream.max-growth-bytes, no streaming job"
  })
  void aParameterWithoutAnEffectIsRefused(String name, String why) {
    assertThatThrownBy(() -> describe(name, "1")).hasMessageContaining(why);
  }

  @Test
  void aJobMayHaveParametersOfItsOwn() throws IOException {
    describe("threshold", "1");
    describe("mapreduce.map.memory.mb", "1");
    describe(new WordCount(), Map.of("job.day", "1", "job.own-parameters", "job.x, job.day"));
    assertThat(describe(new Dated(), Map.of("input.date", "May")).parameters())
        .containsEntry("input.date", "May");
    assertThatThrownBy(() -> describe(new Dated(), Map.of("sets", "input.decimals")))
        .hasMessageContaining("did you mean input.decimal?");
  }

  @Test
  void everyParameterOfTheManualIsKnown() throws IOException {
    Map<String, String> all = new TreeMap<>();
    Pattern.compile("(?m)^\\| `([a-z]+\\.[\\w.-]+)`")
        .matcher(Files.readString(Path.of("../docs/reference/mapreduce.md")))
        .results()
        .forEach(row -> all.put(row.group(1), ""));
    assertThat(all).hasSizeGreaterThan(20);
    all.keySet().removeIf(name -> name.startsWith("delta.")); // properties of a table
    ParameterCheck.checkNames(WordCount.class, all);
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
}
