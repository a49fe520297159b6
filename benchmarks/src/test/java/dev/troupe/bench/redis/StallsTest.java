package dev.troupe.bench.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallsTest {

  private final Stalls stalls = new Stalls();

  @Test
  void setsTheLongestWritesBesideThoseOfStrings() {
    stalls.add(new Stalls.Turn(Shape.STRING, 1, 2, 100, 0));
    stalls.add(new Stalls.Turn(Shape.LIST, 1, 2, 40, 1));
    stalls.add(new Stalls.Turn(Shape.LIST, 3, 4, 60, 1));
    assertThat(stalls.table().lines().skip(1))
        .map(line -> line.replaceAll(" +", " "))
        .containsExactly("string 1.00 2.00 100 100 100 1.00 0", "list 2.00 3.00 50 40 60 0.50 2");
    assertThat(stalls.summary()).hasToString("{stringMaxMillis=100.0, listMaxMillis=50.0}");
    assertThat(stalls.samples()).hasSize(3);
  }

  @Test
  void doesWithoutStrings() {
    stalls.add(new Stalls.Turn(Shape.HASH, 1, 2, 40, 0));
    assertThat(stalls.table()).contains(" - ");
  }
}
