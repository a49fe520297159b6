package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.formats.TableJobs.json;
import static dev.troupe.mapreduce.formats.TableJobs.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.jobs.DecimalSum;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codecs;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that equal keys meet, and that no row or part of a value is dropped silently. */
class ExactValuesTest {
  record Point(double x, float y) {}

  record Tagged(Map<Long, String> tags) {}

  record Event(Instant at) {}

  static class Events extends TableJobs.Copy<Event> {}

  static class Points extends TableJobs.Copy<Point> {}

  static class Tags extends TableJobs.Copy<Tagged> {}

  static class Matches implements Join<Point, Point, Integer> {
    @Override
    public void join(Iterable<Point> left, List<Point> right, Output<Integer> out) {
      left.forEach(row -> out.emit(right.size()));
    }
  }

  static class OfRows implements Mapper<Long, Point, Double, BigDecimal> {
    @Override
    public void map(Long position, Point row, Context<Double, BigDecimal> context) {
      context.emit(row.x(), BigDecimal.ONE);
    }
  }

  static class OfLines implements Mapper<Long, String, Double, BigDecimal> {
    @Override
    public void map(Long position, String line, Context<Double, BigDecimal> context) {
      context.emit(Double.valueOf(line), BigDecimal.ONE);
    }
  }

  private final TableJobs jobs;

  ExactValuesTest(@TempDir Path folder) {
    jobs = new TableJobs(folder);
  }

  @Test
  void bothZerosAreOneKeyOnlyInJobsOnTables() throws Exception {
    Path table = jobs.file("table", "x,y\n-0.0,0.0\n0.0,-0.0\n");
    Path text = jobs.file("text", "-0.0\n0.0\n");
    Job join = job -> job.join(Matches.class, "x,y", "x,y");
    Job mixed =
        job -> job.mapper(0, OfLines.class).mapper(1, OfRows.class).reducer(DecimalSum.class);
    Job onText = job -> job.mapper(OfLines.class).reducer(DecimalSum.class);

    assertThat(lines(jobs.run(join, List.of(table, table)))).containsExactly("2", "2");
    assertThat(lines(jobs.run(mixed, List.of(text, table)))).containsExactly("0.0\t4");
    assertThat(lines(jobs.run(onText, text))).containsExactlyInAnyOrder("-0.0\t1", "0.0\t1");
  }

  @Test
  void rangesTakeDecimalsByValue() {
    ByteSink bound = new ByteSink(100);
    Codecs.ofKey(BigDecimal.class).write(BigDecimal.TEN, bound);
    RangePartitioner<BigDecimal> ranges = new RangePartitioner<>();
    ranges.begin(
        new Parameters(
            Map.of(RangePartitioner.BOUNDS, RangePartitioner.parameter(List.of(bound.toBytes())))));

    assertThat(
            Stream.of("9", "9.50", "10.0", "11")
                .map(key -> ranges.partition(new BigDecimal(key), 2)))
        .containsExactly(0, 0, 1, 1);
  }

  @Test
  void aRowOfMissingValuesSurvivesCsv() throws Exception {
    String[] rows = {json("{'x':1,'y':2}"), json("{'x':null,'y':null}")};
    Path csv = jobs.convert(jobs.file("in", String.join("\n", rows)), "output.kind=csv");

    for (Path table : List.of(csv, jobs.file("tabs", "x\ty\n1\t2\n\t\n\n"))) {
      assertThat(lines(jobs.convert(table, "output.kind=json-lines"))).containsExactly(rows);
      assertThat(lines(jobs.run(new Points(), table))).hasSize(1);
    }
  }

  @Test
  void aTimeThatTheClocksSkipOrRepeatIsNotGuessed() throws Exception {
    for (String day : List.of("2026-03-29", "2026-10-25")) {
      Path table = jobs.file(day, "at,n\n" + day + " 02:30:00,1\n");
      assertThatThrownBy(() -> jobs.run(new Events(), table, "input.time-zone=Europe/Berlin"))
          .hasMessageContainingAll("column at", "change of the clocks");
      assertThat(lines(jobs.run(new Events(), table, "input.time-zone=+01:00")))
          .singleElement()
          .asString()
          .contains(day, "01:30");
    }
  }

  @Test
  void convertRoundsNoNumber() throws Exception {
    Path printed = jobs.file("printed", "n\n1.5e30\n1.000000000000000056e-01\n0.3\n");
    Path exact = jobs.file("exact", "n\n1.5e30\n9007199254740993\n");

    assertThatThrownBy(() -> jobs.convert(printed, "output.kind=parquet"))
        .hasMessageContainingAll("1.000000000000000056e-01", "--type 'n=double'");
    assertThat(lines(jobs.convert(printed, "output.kind=csv", "output.type.n=double")))
        .containsExactly("n", "1.5E30", "0.1", "0.3");
    assertThatThrownBy(() -> jobs.convert(exact, "output.kind=parquet"))
        .hasMessageContainingAll("column n", "9007199254740993", "lose digits");
  }

  @Test
  void aPatternThatLeavesTheDateOpenDoesNotDropIt() throws Exception {
    Path file = jobs.file("in", "at\n01.02.2026 10:30\n");

    assertThat(
            lines(jobs.convert(file, "output.kind=csv", "input.timestamp-format=dd.MM.YYYY HH:mm")))
        .containsExactly("at", "01.02.2026 10:30");
  }

  @Test
  void aNegativeIntervalKeepsItsSign() {
    byte[] stored = HexFormat.of().parseHex("01000000ffffffff00000000");

    assertThat(Intervals.MONTHS_DAYS_MILLIS.ofBytes().apply(stored)).isEqualTo("P1M-1DT0S");
  }

  @Test
  void aMapLosesNoEntry() throws Exception {
    Path file = jobs.file("in", json("{'tags':{'1':'a','01':'b'}}"));

    assertThatThrownBy(() -> jobs.run(new Tags(), file))
        .hasMessageContainingAll("column tags", "equal as Long");
  }
}
