package dev.troupe.mapreduce.task.skipped;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.table.Convert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each record that a job leaves out is listed once, with its place and its cause. */
class SkippedRecordsTest {
  private static final Map<String, String> SKIP = Map.of("job.skip-bad-records", "true");

  @TempDir private Path folder;

  /** Fails on an amount that is no number. */
  public static final class Amounts implements Mapper<Long, CsvRow, String, Long> {
    @Override
    public void map(Long offset, CsvRow row, Context<String, Long> context) {
      context.emit(row.get("city"), Long.parseLong(row.get("cents")));
    }
  }

  /** Fails on an amount of 0. */
  public static final class Inverse implements Reducer<String, Long, String, Long> {
    @Override
    public void reduce(String city, Iterable<Long> cents, Context<String, Long> context) {
      context.emit(city, 100 / cents.iterator().next());
    }
  }

  private static List<String> listed(Map<String, Long> counters) throws IOException {
    List<String> names =
        counters.keySet().stream().filter(name -> name.startsWith(SkippedRecords.KEPT_IN)).toList();
    assertThat(names).hasSize(1);
    Path list = Path.of(names.get(0).substring(SkippedRecords.KEPT_IN.length()));
    List<String> lines = Files.readAllLines(list);
    Files.delete(list);
    assertThat(counters).containsEntry(Counters.SKIPPED_RECORDS, (long) lines.size());
    return lines.stream()
        .map(JsonValue::parse)
        .map(
            line ->
                String.join(
                    " | ",
                    line.get("file").asString(),
                    line.get("place").asString(),
                    line.get("cause").asString()))
        .toList();
  }

  @Test
  void unreadableRowsAndThoseThatEndAMapperOrAReducerAreListed() throws Exception {
    Path input =
        Files.writeString(folder.resolve("in.csv"), "city,cents\nOslo,5\nLima\nRiga,x\nBern,0\n");
    Job job = it -> it.input(InputKind.CSV).mapper(Amounts.class).reducer(Inverse.class);
    List<String> lines =
        listed(
            LocalRunner.run(
                TestJobs.spec(job, input, folder.resolve("out"), SKIP),
                getClass().getClassLoader()));
    assertThat(lines).hasSize(3);
    assertThat(lines.get(0))
        .startsWith(input + " | at byte 18, line 3 | ")
        .doesNotContain("skip-bad-records");
    assertThat(lines.get(1))
        .startsWith(input + " | at byte 23, line 4: Riga,x | ")
        .contains("NumberFormatException")
        .doesNotContain("(in ");
    assertThat(lines.get(2)).startsWith(" | the key Bern | ").contains("/ by zero");
  }

  @Test
  void eachLineThatAStrayQuoteSwallowsIsNamed() throws Exception {
    Path input =
        Files.writeString(
            folder.resolve("in.csv"), "city,cents\n\"Oslo,5\nLima,1\n\"a b\",2\nBern,3\n");
    Job job = it -> it.input(InputKind.CSV).mapper(Amounts.class).reducer(Inverse.class);
    assertThat(
            listed(
                LocalRunner.run(
                    TestJobs.spec(job, input, folder.resolve("out"), SKIP),
                    getClass().getClassLoader())))
        .map(line -> line.split(" \\| ", -1)[1])
        .containsExactly("at byte 11, line 2", "line 3", "line 4");
  }

  @Test
  void aConversionSkipsAnyNumberOfValuesThatDoNotFit() throws Exception {
    Path input = Files.writeString(folder.resolve("in.csv"), "id,n\n" + "a,1\nb,x\n".repeat(5_000));
    Map<String, Long> counters =
        LocalRunner.run(
            new Convert(),
            List.of(input.toString()),
            folder.resolve("out").toString(),
            Map.of(
                "job.skip-bad-records", "true", "output.kind", "csv", Convert.TYPE + "n", "long"));
    assertThat(listed(counters)).hasSize(5_000).allMatch(line -> line.contains(": b,x | "));
    assertThat(counters).containsEntry(Counters.MAP_INPUT_RECORDS, 5_000L);
  }
}
