package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.drawn.Draw.Group;
import dev.troupe.bench.work.Stint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrawnTimesTest {

  @Test
  void theWorstWorkComesFirstAndAWrongOneIsInNoMean() {
    DrawnTimes times = new DrawnTimes(List.of("troupe", "spark-sql", "duckdb"), List.of("troupe"));
    times.add(row(1, 1, List.of()));
    times.add(row(2, 16, List.of()));
    times.add(row(3, 2, List.of("differs")));

    assertThat(times.table().replaceAll(" +", " ").lines())
        .containsSubsequence(
            "large 2 0.50 16.00 16.00 16.00 8.00 8.00 1.00 1.00 sort",
            "large 3 4.00 2.00 2.00 2.00 8.00 8.00 1.00 1.00 FAULT: sort",
            "large 1 8.00 1.00 1.00 1.00 8.00 8.00 1.00 1.00 sort",
            "large, troupe 2 2.00 0.50 4.00");
    assertThat(times.faults()).containsExactly("work 3: differs");
  }

  private static DrawnTimes.Row row(int number, int seconds, List<String> faults) {
    var all = Map.of("troupe", series(seconds), "spark-sql", series(8), "duckdb", series(1));
    return new DrawnTimes.Row(number, Group.LARGE, "sort", all, faults);
  }

  /** Its first job, which does not count, is slow. */
  private static Series series(int seconds) {
    Method method = new Method(Set.of(Method.Figure.STEADY), false, 2, 4);
    return new Series(method, List.of(job(99), job(seconds), job(seconds)), List.of(), 0);
  }

  private static Stint job(int seconds) {
    Duration time = Duration.ofSeconds(seconds);
    return new Stint(0, time, time, OptionalDouble.empty(), OptionalDouble.empty());
  }
}
