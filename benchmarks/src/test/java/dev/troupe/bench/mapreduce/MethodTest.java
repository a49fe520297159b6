package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.mapreduce.Method.Figure;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a series of jobs ends. */
class MethodTest {
  private final Method steady = new Method(Set.of(Figure.STEADY), true, 3, 5);

  @Test
  void theFirstJobNeverCountsAsSteady() {
    assertThat(steady.goesOn(List.of(5.0, 5.0, 5.0))).isTrue();
    assertThat(steady.goesOn(List.of(5.0, 5.0, 5.0, 5.0))).isFalse();
  }

  @Test
  void smallGainsAddUp() {
    assertThat(steady.isLevel(List.of(20.0, 10.0, 9.7, 9.4))).isFalse();
    assertThat(steady.isLevel(List.of(20.0, 10.0, 9.7, 9.4, 9.5))).isTrue();
  }

  @Test
  void theCapEndsASeriesThatIsNotLevel() {
    List<Double> falling = List.of(9.0, 8.0, 7.0, 6.0, 5.0, 4.0);
    assertThat(steady.goesOn(falling.subList(0, 5))).isTrue();
    assertThat(steady.goesOn(falling)).isFalse();
    assertThat(steady.isLevel(falling)).isFalse();
  }

  @Test
  void aMedianOfOneStillComparesTwo() {
    Method one = new Method(Set.of(Figure.STEADY), true, 1, 5);
    assertThat(one.isLevel(List.of(9.0, 8.0))).isFalse();
    assertThat(one.isLevel(List.of(9.0, 8.0, 8.0))).isTrue();
  }

  @Test
  void theSteadyFigureIsOfTheLastJobs() {
    Series series = new Series(steady, List.of(), List.of(), 0);
    assertThat(series.steady(List.of(20.0, 10.0, 3.0, 1.0, 2.0)).median()).isEqualTo(2.0);
  }

  @Test
  void theFirstFigureTakesOneJob() {
    Method first = new Method(Set.of(Figure.FIRST), true, 3, 5);
    assertThat(first.goesOn(List.of())).isTrue();
    assertThat(first.goesOn(List.of(9.0))).isFalse();
  }
}
