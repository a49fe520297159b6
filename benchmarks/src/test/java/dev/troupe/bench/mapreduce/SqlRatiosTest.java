package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SqlRatiosTest {
  private final SqlRatios ratios = new SqlRatios();

  @Test
  void onlyASystemThatHasDoneAllWorksHasAMean() {
    ratios.add("sort", Map.of("troupe", 1.0, "spark", 9.0));
    ratios.add("table sum", Map.of("troupe", 1.0, "spark", 4.0, "spark-sql", 8.0));
    ratios.add("q1", Map.of("troupe", 6.0, "spark-sql", 3.0));
    var all = ratios.withMean();
    assertThat(all.keySet()).containsExactly("table sum", "q1", "geometric mean");
    assertThat(all.get("table sum")).isEqualTo(Map.of("troupe", 8.0, "spark", 2.0));
    assertThat(all.get("geometric mean")).containsOnlyKeys("troupe");
    assertThat(all.get("geometric mean").get("troupe")).isCloseTo(2.0, within(1e-9));
    assertThat(ratios.table("")).containsPattern("q1 +0.50").containsPattern("mean +2.00");
  }

  @Test
  void withoutSparksSqlThereIsNoTable() {
    ratios.add("q1", Map.of("troupe", 6.0, "duckdb", 3.0));
    assertThat(ratios.withMean()).isEmpty();
    assertThat(ratios.table("")).isEmpty();
  }

  @Test
  void theHourIsNotInTheMean() {
    SqlRatios both = new SqlRatios();
    both.add("hour", Map.of(SqlRatios.BASELINE, 1.0, "troupe", 4.0));
    assertThat(both.withMean()).containsOnlyKeys("hour");
    both.add("q1", Map.of(SqlRatios.BASELINE, 3.0, "troupe", 3.0));
    assertThat(both.withMean().get(SqlRatios.MEAN)).containsEntry("troupe", 1.0);
  }
}
