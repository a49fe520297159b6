package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Push;
import dev.troupe.gfs.GfsMessage.Pushed;
import dev.troupe.gfs.GfsMessage.Write;
import dev.troupe.gfs.GfsMessage.Written;
import dev.troupe.gfs.disk.Checksums;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.net.Address;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One version of a chunk on a network that loses, doubles and overtakes. */
class ChunkServerFaultsTest {
  private static final String[] ALL = {"n1", "n2", "n3"};

  static LongStream seeds() {
    return SimSeeds.upTo(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void recordsAreWholeInOrderAndOnAllReplicas(long seed) {
    try (ChunkServerSim world = new ChunkServerSim(seed, ALL)) {
      world.begin(1, ALL);
      world
          .sim
          .network()
          .profile(
              LinkProfile.between(Duration.ofMillis(1), Duration.ofMillis(30))
                  .withDrop(0.1)
                  .withDuplicate(0.1)
                  .withReorder(0.1));
      TreeMap<Long, byte[]> written = new TreeMap<>();
      for (int i = 0; i < 20; i++) {
        append(world, written, new Random(seed * 100 + i));
      }
      world.sim.network().heal();
      long end = 0;
      for (var record : written.entrySet()) {
        assertThat(record.getKey()).isEqualTo(end);
        end += record.getValue().length;
        for (String server : ALL) {
          GfsMessage read = world.read(server, 1, record.getKey(), record.getValue().length);
          assertThat(read).extracting("bytes").isEqualTo(record.getValue());
        }
      }
    }
  }

  private static void append(ChunkServerSim world, Map<Long, byte[]> written, Random random) {
    byte[] bytes = new byte[1 + random.nextInt(10_000)];
    random.nextBytes(bytes);
    DataId data = new DataId("test", world.nextId());
    long id = world.nextId();
    List<Address> chain = Stream.of("n2", "n3").map(ChunkServerSim::server).toList();
    Push push = new Push(world.client, data, bytes, Checksums.ofBlocks(bytes, bytes.length), chain);
    Write write =
        new Write(world.client, id, ChunkServerSim.HANDLE, 1, data, GfsLimits.APPEND, false);
    world.insist(
        () -> world.tell("n1", push),
        () ->
            world
                .all(Pushed.class, pushed -> pushed.data().equals(data))
                .anyMatch(pushed -> pushed.server().equals("n1")));
    world.insist(
        () -> world.tell("n1", write),
        () -> world.all(Written.class, answer -> answer.id() == id).findFirst().isPresent());
    Written answer = world.all(Written.class, done -> done.id() == id).findFirst().orElseThrow();
    written.put(answer.offset(), bytes);
  }
}
