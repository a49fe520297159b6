package dev.troupe.app.node.formation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@link Formation} on nodes of a model: whatever happened, they come to be in one cluster. */
@Execution(ExecutionMode.CONCURRENT)
class FormationTest {

  private static final int HISTORIES = Integer.getInteger("formation.histories", 40);

  /** Of the longest way: each of the others is invited in turn, and some of them are frozen. */
  private static final long LIMIT = 120_000;

  /** Nodes that start together are one cluster by then, and have told each other so. */
  private static final long SETTLED = 6_000;

  @Test
  @Tag("slow")
  void everyOrderOfStartsMakesOneCluster() {
    for (int size = 1; size <= 4; size++) {
      for (List<String> order : orders(new ModelWorld(size, 1, false).names())) {
        for (long pause : new long[] {0, 2_000, 15_000}) {
          ModelWorld world = new ModelWorld(size, 1, false);
          for (String name : order) {
            world.start(name);
            world.run(pause);
          }
          assertThat(world.runUntilOne(6_000)).as("%s, %d ms: %s", order, pause, world).isPresent();
          assertThat(world.restarts()).as("%s, %d ms", order, pause).isZero();
        }
      }
    }
  }

  /** One is cut off for a while and one removed for good, at any point of all restarts. */
  @Test
  @Tag("slow")
  void everyOrderOfRestartsACutAndARemovalEndsInOneCluster() {
    for (int size = 3; size <= 4; size++) {
      List<String> names = new ModelWorld(size, 1, false).names();
      List<String> events = new ArrayList<>(names);
      events.addAll(List.of("cut", "remove"));
      int turn = 0;
      for (List<String> order : orders(events)) {
        play(running(size, SETTLED), order, names.get(turn++ % size), "n1");
      }
    }
  }

  private static void play(ModelWorld world, List<String> order, String cut, String removed) {
    for (String event : order) {
      if (event.equals("cut")) {
        world.isolate(cut);
      } else if (event.equals("remove")) {
        world.remove(removed);
        world.kill(removed);
      } else if (!world.isRemoved(event)) {
        world.kill(event);
        world.start(event);
      }
      world.run(4_000);
    }
    world.heal();
    assertThat(world.runUntilOne(LIMIT))
        .as("%s, cut %s, removed %s: %s", order, cut, removed, world)
        .isPresent();
  }

  @Test
  void aBrokenLinkBetweenTwoKeepsNobodyOut() {
    ModelWorld world = running(4);
    world.cutOneWay("n2", "n3");
    world.cutOneWay("n3", "n2");
    world.run(10_000);
    world.kill("n4");
    world.start("n4");
    assertThat(world.runUntilOne(40_000)).as("%s", world).isPresent();
  }

  @Test
  void withoutTheFirstOneTheOthersAreAClusterToo() {
    ModelWorld world = running(4);
    world.remove("n1");
    world.kill("n1");
    for (String name : List.of("n2", "n3", "n4")) {
      world.kill(name);
    }
    for (String name : List.of("n4", "n3", "n2")) {
      world.start(name);
    }
    assertThat(world.runUntilOne(4_000)).as("%s", world).isPresent();
  }

  @Test
  void whoIsAwayKeepsNobodyOut() {
    ModelWorld world = running(3);
    world.kill("n1");
    world.run(60_000);
    world.kill("n2");
    world.start("n2");
    assertThat(world.runUntilOne(12_000)).as("%s", world).isPresent();
    world.start("n1");
    assertThat(world.runUntilOne(12_000)).as("%s", world).isPresent();
    assertThat(world.restarts()).isZero();
  }

  @Test
  void aDownedNodeMakesNobodyRestartWhenAllAreCutOff() {
    for (long cut : new long[] {10_000, 60_000}) {
      ModelWorld world = running(4);
      world.kill("n3");
      world.run(20_000);
      world.kill("n4"); // to let its next ActorSystem in, the leader downs n3
      world.start("n4");
      assertThat(world.runUntilOne(20_000)).as("%s", world).isPresent();
      world.names().forEach(world::isolate);
      world.run(cut);
      world.heal();
      world.run(20_000);
      assertThat(world.isOne()).as("%s", world).isTrue();
      assertThat(world.restarts()).as("%d ms", cut).isZero();
    }
  }

  @Test
  void aSleeperRestartsAloneAlsoWhileNobodyLeads() {
    ModelWorld world = new ModelWorld(3, 5, true);
    world.names().forEach(world::start);
    world.run(20_000);
    world.freeze("n3");
    world.cutOneWay("n1", "n2");
    world.run(60_000);
    world.wake("n3", true);
    world.run(10_000);
    world.heal();
    world.run(20_000);
    assertThat(world.isOne()).as("%s", world).isTrue();
    assertThat(world.restarts()).isEqualTo(1);
  }

  /** An overloaded machine: again and again one node stands still, for up to 15 s. */
  @Test
  @Tag("slow")
  void nodesThatKeepStallingComeTogether() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      ModelWorld world = new ModelWorld(3, seed, seed % 2 == 0);
      Random random = new Random(seed);
      world.names().forEach(world::start);
      for (int stall = 0; stall < 12; stall++) {
        String name = world.names().get(random.nextInt(3));
        world.freeze(name);
        world.run(random.nextInt(15_000));
        world.wake(name, false);
        world.run(500);
      }
      assertThat(world.isOne()).as("seed %d: %s", seed, world).isTrue();
    }
  }

  @Test
  void whoIsAwayAndHarmsNobodyKeepsItsPlace() {
    ModelWorld world = running(3);
    world.freeze("n3");
    world.run(600_000);
    world.wake("n3", false);
    assertThat(world.runUntilOne(2_000)).as("%s", world).isPresent();
    assertThat(world.restarts()).isZero();
  }

  @Test
  void onlyTheSleeperThatBreaksWithAllOthersStartsAgain() {
    for (boolean raftNeedsArtery : new boolean[] {false, true}) {
      for (String sleeper : List.of("n1", "n2", "n3")) {
        ModelWorld world = new ModelWorld(3, 5, raftNeedsArtery);
        world.names().forEach(world::start);
        world.run(20_000);
        world.freeze(sleeper);
        world.run(60_000);
        world.wake(sleeper, true);
        world.run(20_000);
        assertThat(world.isOne()).as("%s: %s", sleeper, world).isTrue();
        assertThat(world.restarts()).as("%s: %s", sleeper, world).isEqualTo(1);
      }
    }
  }

  @Test
  @Tag("slow")
  void whateverHappenedAllNodesComeToBeInOneClusterAndStayThere() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      ModelWorld world = new ModelWorld(3 + seed % 2, seed, seed % 3 == 0);
      String history = play(world, new Random(seed));
      assertThat(world.runUntilOne(LIMIT)).as("seed %d: %s%n%s", seed, history, world).isPresent();
      world.run(20_000); // who has quarantined others is in the cluster, and leaves it in a moment
      int restarts = world.restarts();
      world.run(60_000);
      assertThat(world.isOne()).as("seed %d stays: %s%n%s", seed, history, world).isTrue();
      assertThat(world.restarts()).as("seed %d: %s", seed, history).isEqualTo(restarts);
    }
  }

  /** Ends with all nodes running but for one that may have been removed for good. */
  private static String play(ModelWorld world, Random random) {
    List<String> history = new ArrayList<>();
    List<String> names = new ArrayList<>(world.names());
    for (int i = 0; i < 12; i++) {
      String name = names.get(random.nextInt(names.size()));
      int what = random.nextInt(8);
      switch (what) {
        case 0, 1, 2 -> world.start(name);
        case 3 -> world.kill(name);
        case 4 -> world.freeze(name);
        case 5 -> world.wake(name, random.nextBoolean());
        case 6 -> world.isolate(name);
        default -> world.cutOneWay(name, names.get(random.nextInt(names.size())));
      }
      long pause = random.nextInt(3) == 0 ? 40_000 : random.nextInt(8_000);
      history.add(what + " " + name + " " + pause);
      world.run(pause);
      if (random.nextInt(4) == 0) {
        world.heal();
        history.add("heal");
      }
    }
    world.heal();
    if (random.nextInt(4) == 0) {
      world.remove(names.get(0));
      world.kill(names.remove(0));
      history.add("removed");
    }
    names.forEach(name -> world.wake(name, random.nextInt(4) == 0));
    names.forEach(world::start);
    return String.join(", ", history);
  }

  private static ModelWorld running(int size) {
    return running(size, 20_000);
  }

  private static ModelWorld running(int size, long millis) {
    ModelWorld world = new ModelWorld(size, 1, false);
    world.names().forEach(world::start);
    world.run(millis);
    assertThat(world.isOne()).as("%s", world).isTrue();
    return world;
  }

  static List<List<String>> orders(List<String> names) {
    if (names.isEmpty()) {
      return List.of(List.of());
    }
    List<List<String>> orders = new ArrayList<>();
    for (String first : names) {
      List<String> rest = new ArrayList<>(names);
      rest.remove(first);
      for (List<String> order : orders(rest)) {
        List<String> all = new ArrayList<>(List.of(first));
        all.addAll(order);
        orders.add(all);
      }
    }
    return orders;
  }
}
