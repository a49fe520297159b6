package dev.troupe.frangipani.petal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
  private final Confirmations confirmations = new Confirmations();
  private final Queue<Consumer<Map<Long, Long>>> rounds = new ArrayDeque<>();
  private final List<String> served = new ArrayList<>();

  private void read(String name) {
    confirmations.add(rounds::add, free -> served.add(name + free));
  }

  @Test
  void readsThatComeDuringARoundShareTheNextOne() {
    read("a");
    read("b");
    read("c");
    assertThat(served).isEmpty();

    rounds.remove().accept(Map.of(1L, 10L));
    assertThat(served).containsExactly("a{1=10}");

    rounds.remove().accept(Map.of(1L, 20L));
    assertThat(served).containsExactly("a{1=10}", "b{1=20}", "c{1=20}");
    assertThat(rounds).isEmpty();
  }

  @Test
  void aReadThatFollowsAnAnswerNeedsARoundOfItsOwn() {
    confirmations.add(rounds::add, free -> read("next"));

    rounds.remove().accept(Map.of());

    assertThat(served).isEmpty();
    assertThat(rounds).hasSize(1);
  }
}
