package dev.troupe.net.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.Bulk;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TwoPathsTest {
  record Letter(int number, boolean carriesData) implements KryoMessage, Bulk {}

  public static final class Kryo implements KryoModule {
    @Override
    public int firstId() {
      return 9000;
    }

    @Override
    public int lastId() {
      return 9000;
    }

    @Override
    public void register(KryoTable table) {
      table.add(9000, Letter.class);
    }
  }

  private final List<Letter> got = new ArrayList<>();
  private final Sim sim =
      Sim.seeded(
          1,
          SimSettings.defaults()
              .withNodeConfig("troupe.kryo.modules.letters = \"" + Kryo.class.getName() + "\""));

  TwoPathsTest() {
    sim.node(
        "b",
        world -> {
          world.network().register("ear", letter -> got.add((Letter) letter));
          return Behaviors.empty();
        });
    sim.node(
        "a",
        world ->
            Behaviors.<Letter>receiveMessage(
                letter -> {
                  new SimulatedNetwork(world).send(SimulatedNetwork.address("b", "ear"), letter);
                  return Behaviors.same();
                }));
  }

  @AfterEach
  void close() {
    sim.close();
  }

  /** One every 5 ms; those with odd numbers are bulk. */
  private void send(int count) {
    got.clear();
    for (int number = 0; number < count; number++) {
      sim.node("a").tell(new Letter(number, number % 2 == 1));
      sim.runFor(Duration.ofMillis(5));
    }
    sim.runFor(Duration.ofSeconds(1));
  }

  private List<Integer> numbers() {
    return got.stream().map(Letter::number).toList();
  }

  private List<Integer> numbers(boolean bulk) {
    return got.stream().filter(it -> it.carriesData() == bulk).map(Letter::number).toList();
  }

  @Test
  void bulkIsOvertakenOnlyBetweenMembers() {
    sim.network().impair("a", "b", TwoPaths.LANE, Duration.ofMillis(100), 0);
    send(4);
    assertThat(numbers()).containsExactly(0, 1, 2, 3);

    TwoPaths.open(sim);
    send(4);
    assertThat(numbers()).containsExactly(0, 2, 1, 3);
  }

  @Test
  void theFaultsBreakEachPathAndChangeThePathUntilTheyStop() {
    TwoPaths paths = TwoPaths.begin(sim);
    send(4_000);
    assertThat(numbers(true)).hasSizeLessThan(2_000).isSorted();
    assertThat(numbers(false))
        .hasSizeLessThan(2_000)
        .isNotEqualTo(numbers(false).stream().sorted().toList());

    paths.stop();
    sim.runFor(Duration.ofSeconds(1));
    send(100);
    assertThat(numbers()).isEqualTo(IntStream.range(0, 100).boxed().toList());
  }
}
