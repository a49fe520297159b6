package dev.troupe.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class QuantilesTest {

  @Test
  void aPercentileIsTheValueOfTheNearestRank() {
    List<Double> ten = List.of(10.0, 2.0, 3.0, 1.0, 5.0, 4.0, 7.0, 6.0, 9.0, 8.0);
    assertThat(Spread.percentile(ten, 90)).isEqualTo(9);
    assertThat(Spread.percentile(ten, 91)).isEqualTo(10);
    assertThat(Spread.percentile(ten, 100)).isEqualTo(10);
    assertThat(Spread.percentile(ten, 1)).isEqualTo(1);
    assertThat(Spread.of(ten).median()).isEqualTo(5.5);
    assertThat(Spread.of(ten).least()).isEqualTo(1);
    assertThat(Spread.of(ten).greatest()).isEqualTo(10);
  }

  @Test
  void oneIsAllOfThem() {
    assertThat(Spread.percentile(List.of(4.0), 90)).isEqualTo(4);
    assertThatIllegalArgumentException().isThrownBy(() -> Spread.of(List.of()));
  }
}
