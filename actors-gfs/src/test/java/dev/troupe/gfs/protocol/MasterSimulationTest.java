package dev.troupe.gfs.protocol;

import static dev.troupe.gfs.MasterWorld.client;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.ScriptedChunkServer;
import dev.troupe.net.Address;
import dev.troupe.testkit.sim.Fault;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The master among chunkservers that crash, with messages that are lost: whatever version a replica
 * has, it has the bytes that were acknowledged in that version and in all before it.
 */
class MasterSimulationTest {

  private static final int FILES = 3;

  /** What a chunk's writers were told, by the version in which it was. */
  private static final class Acknowledged {
    final TreeMap<Long, Long> lengthByVersion = new TreeMap<>();

    long upTo(long version) {
      var known = lengthByVersion.floorEntry(version);
      return known == null ? 0 : known.getValue();
    }
  }

  private final TreeMap<Long, Acknowledged> chunks = new TreeMap<>();
  private final TreeMap<Long, Lease> leases = new TreeMap<>();
  private final List<Long> files = new ArrayList<>();
  private MasterWorld world;
  private int heard;

  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noReplicaHasAVersionWithoutItsBytes(long seed) throws Exception {
    Shrinker.defaults().play(() -> new MasterSimulationTest().play(seed));
  }

  private void play(long seed) {
    try (MasterWorld played = new MasterWorld(seed, 5)) {
      world = played;
      for (int i = 0; i < FILES; i++) {
        files.add(world.records("/log" + i).fileId());
      }
      world.sim.always("a version comes with its bytes", this::missingBytes);
      world
          .sim
          .network()
          .usual(LinkProfile.between(ofMillis(1), ofMillis(20)).withDrop(0.03).withDuplicate(0.05));
      Nemesis nemesis =
          world.sim.nemesis(
              NemesisPlan.all()
                  .only(Fault.CRASH, Fault.PAUSE, Fault.PARTITION, Fault.SLOW_DISK, Fault.LOSS)
                  .weight(Fault.CRASH, 3)
                  .on("master", "s1", "s2", "s3", "s4", "s5")
                  .every(ofMillis(500), ofSeconds(4)));
      Cancellable writing = world.sim.events("writer", ofMillis(100), this::write);
      world.sim.runFor(ofSeconds(60));
      writing.cancel();
      nemesis.stop();
      world.sim.heal();
      world.sim.every(ofSeconds(1), this::locate);
      world.sim.runUntil("all replicas are back", this::allAreWhole, Duration.ofMinutes(3));
    }
  }

  /** One writer's next step: asks for a lease, or writes with the one that it has. */
  private void write() {
    for (; heard < world.answers.size(); heard++) {
      if (world.answers.get(heard) instanceof Leased leased) {
        leases.put(leased.lease().handle(), leased.lease());
      }
    }
    long file = files.get(world.sim.random().nextInt(FILES));
    Lease lease =
        leases.isEmpty()
            ? null
            : List.copyOf(leases.values()).get(world.sim.random().nextInt(leases.size()));
    if (lease == null || world.sim.random().nextInt(4) == 0 || !append(lease)) {
      long failed = lease == null ? 0 : lease.version();
      world.tell(id -> new AskLease(client(), id, file, 0, failed, null));
    }
  }

  /** All replicas of the version write it, or some do and nobody is told. */
  private boolean append(Lease lease) {
    List<ScriptedChunkServer> members = new ArrayList<>();
    for (Address replica : lease.replicas()) {
      ScriptedChunkServer server = world.servers.get(replica.node());
      ReplicaReport has = server.replicas.get(lease.handle());
      if (world.sim.node(server.node).isUp() && has != null && has.version() == lease.version()) {
        members.add(server);
      }
    }
    long length =
        members.stream()
            .mapToLong(server -> server.replicas.get(lease.handle()).length())
            .max()
            .orElse(0);
    long next = length + 1 + world.sim.random().nextInt(100);
    boolean whole =
        members.size() == lease.replicas().size()
            && members.stream()
                .allMatch(server -> server.replicas.get(lease.handle()).length() == length);
    if (!whole || world.sim.random().nextInt(5) == 0) {
      members.stream()
          .filter(server -> world.sim.random().nextBoolean())
          .forEach(server -> server.grow(lease.handle(), next));
      return false;
    }
    members.forEach(server -> server.grow(lease.handle(), next));
    chunks
        .computeIfAbsent(lease.handle(), handle -> new Acknowledged())
        .lengthByVersion
        .put(lease.version(), next);
    return true;
  }

  private Optional<String> missingBytes() {
    for (var chunk : chunks.entrySet()) {
      for (ScriptedChunkServer server : world.servers.values()) {
        ReplicaReport has = server.replicas.get(chunk.getKey());
        if (has != null && has.length() < chunk.getValue().upTo(has.version())) {
          return Optional.of(
              server.node + " has " + has + " of " + chunk.getValue().upTo(has.version()));
        }
      }
    }
    return Optional.empty();
  }

  private boolean allAreWhole() {
    for (; heard < world.answers.size(); heard++) {
      if (world.answers.get(heard) instanceof Places places && isWhole(places)) {
        files.remove(places.file().fileId());
      }
    }
    return files.isEmpty();
  }

  private void locate() {
    for (Long file : files) {
      world.tell(id -> new Locate(client(), id, file, 0, 10));
    }
  }

  private boolean isWhole(Places places) {
    for (ChunkPlace place : places.chunks()) {
      Acknowledged acknowledged = chunks.getOrDefault(place.handle(), new Acknowledged());
      for (Address replica : place.replicas()) {
        ReplicaReport has = world.servers.get(replica.node()).replicas.get(place.handle());
        assertThat(has.length()).isGreaterThanOrEqualTo(acknowledged.upTo(Long.MAX_VALUE));
      }
      if (place.replicas().size() < 3) {
        return false;
      }
    }
    return !places.chunks().isEmpty();
  }
}
