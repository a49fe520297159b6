package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.common.SharedName;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node makes a change for a command, which repeats it under the same client's name. */
class RepeatedChangeTest {

  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itTakesEffectOnceWhicheverRequestComesFirst(long seed) {
    try (GfsWorld world =
        new GfsWorld(seed, 3, List.of("node", "command"), "run this test again")) {
      Audit command = new Audit(world, world.sim.node("command"));
      for (int round = 0; round < 4; round++) {
        byte[] bytes = new byte[round * 3_000];
        FileStatus draft =
            command.ask(user -> user.gfs().writeDraft("/a", bytes, WriteOptions.create()));
        twice(world, command, gfs -> gfs.publishDraft(draft, "/a", false));
        twice(world, command, gfs -> gfs.rename("/a", "/b", false));
        assertThat(command.ask(user -> SimUser.whole(user, "/b")).toArray()).isEqualTo(bytes);
        twice(world, command, gfs -> gfs.delete("/b", false));
      }
      command.ask(user -> user.gfs().writeString("/b", "later"));
      world.sim.heal();
      world.sim.runFor(Duration.ofSeconds(2));
      String kept = command.ask(user -> user.gfs().readString("/b"));
      assertThat(kept).isEqualTo("later");
    }
  }

  @Test
  void clientsThatOnlyHaveEqualSeedsGetTheirOwnAnswers() {
    List<String> nodes = List.of("one", "other");
    try (GfsWorld world = new GfsWorld(1, 3, nodes, "run this test again")) {
      for (String node : nodes) {
        Audit program = new Audit(world, world.sim.node(node));
        program.ask(user -> client(user, new SplittableRandom(42)).mkdirs("/" + node));
        List<FileStatus> folders = program.ask(user -> user.gfs().list("/"));
        assertThat(folders).extracting(FileStatus::path).contains("/" + node);
      }
    }
  }

  /** The command's request must succeed. The node's may be held up until a later change. */
  private static <T> void twice(
      GfsWorld world, Audit command, Function<Gfs, CompletionStage<T>> change) {
    Sim sim = world.sim;
    long ticket = sim.random().nextLong();
    if (sim.random().nextBoolean()) {
      sim.network().clog("node", GfsWorld.MASTER);
    } else {
      sim.network().heal();
    }
    GfsWorld.on(
        sim.node("node"),
        user -> {
          var unused = change.apply(client(user, new SharedName(ticket)));
        });
    sim.runFor(Duration.ofMillis(sim.random().nextInt(1, 20)));
    switch (sim.random().nextInt(6)) {
      case 0 -> sim.node(GfsWorld.MASTER).tell(SimMasters.Command.TAKE_OVER);
      case 1 -> {
        sim.node(GfsWorld.MASTER).crash();
        sim.node(GfsWorld.MASTER).restart();
      }
      default -> {}
    }
    command.ask(user -> change.apply(client(user, new SharedName(ticket))));
  }

  private static Gfs client(GfsWorld.User user, RandomGenerator random) {
    return Gfs.connect(
        user.system(),
        new GfsClientWorld(
            user.network(),
            user.network(),
            random,
            ClientSettings.of(user.system().settings().config()),
            List.of(SimulatedNetwork.address(GfsWorld.MASTER, GfsActors.MASTER))));
  }
}
