package dev.troupe.raft.example;

import dev.troupe.raft.SimRequest;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.SimSeeds;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StockTest {
  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  static SimRequest request(RandomGenerator random) {
    String change = Integer.toString(random.nextInt(-3, 5));
    return random.nextBoolean() ? SimRequest.write("tea", change) : SimRequest.read("tea", "?");
  }

  static Model.Step<Integer> step(int stock, String request) {
    int next = request.equals("?") ? stock : Math.max(0, stock + Integer.parseInt(request));
    return new Model.Step<>(next, Integer.toString(next));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void survivesFaults(long seed) throws Exception {
    Model<Integer> model = Model.of(0, String.class, StockTest::step);
    StateMachineSimulation.of(StockMachine::new, client -> StockTest::request, model).check(seed);
  }
}
