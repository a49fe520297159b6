package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.lock.LockMessage.Packet;
import dev.troupe.frangipani.lock.LockMessage.Recovered;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.petal.PetalMessage.GetMap;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the cluster's hints change, what they must not, and on whom a workstation calls. */
class HintsTest extends Scene {
  @BeforeEach
  void begin() {
    append("w1", "/a", "one");
    sync("w1");
    world.awaitWholeDisk();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theManagerGoesOnSoonerWithoutASuspectedServer(boolean suspected) {
    String dead = world.watch.lockNode().equals("n1") ? "n2" : "n1";
    sim.node(dead).crash();
    world.hints.suspect(suspected ? dead : "nobody");
    sim.runFor(Duration.ofMillis(200));
    assertThat(world.watch.map().servers().stream().allMatch(Server::up)).isEqualTo(!suspected);
  }

  @Test
  void falseHintsEndNoLeaseAndLeaveOutNoServer() {
    long epoch = world.watch.map().epoch();
    append("w1", "/a", " unsynced");
    world.hints.suspect("n1", "n2", "n3", "w1", "w2", "w3");
    sim.runFor(FrangipaniWorld.LEASE.multipliedBy(3));
    assertThat(read("w2", "/a")).isEqualTo("one unsynced");
    assertThat(world.watch.map().epoch()).isEqualTo(epoch);
  }

  @ParameterizedTest
  @CsvSource({"w2, w3", "w3, w2"})
  void aLogGoesToAWorkstationThatIsNotSuspected(String suspected, String other) {
    List<String> recoverers =
        senders(
            message ->
                message instanceof Packet packet
                    && packet.steps().stream().anyMatch(Recovered.class::isInstance));
    world.hints.suspect("w1", suspected);
    sim.node("w1").crash();
    assertThat(read(other, "/a")).isEqualTo("one");
    assertThat(recoverers).containsOnly(other);
  }

  @Test
  void workstationsDoNotCallOnAllOfManyServers() {
    IntStream.rangeClosed(4, 12).forEach(number -> world.addServer("n" + number));
    world.awaitWholeDisk();
    assertThat(read("w2", "/a")).isEqualTo("one");

    List<String> calls = senders(message -> message instanceof Renew || message instanceof GetMap);
    sim.runFor(FrangipaniWorld.LEASE);
    assertThat(calls).filteredOn("w2"::equals).as("a renewal each sixth").hasSizeBetween(4, 6);

    sim.node(world.watch.lockNode()).crash();
    calls.clear();
    sim.runFor(FrangipaniWorld.LEASE);
    assertThat(calls).filteredOn("w2"::equals).as("in 20 ticks").hasSizeLessThanOrEqualTo(20 * 8);
    append("w2", "/a", " two");
    assertThat(read("w3", "/a")).isEqualTo("one two");
  }

  /** Fills with the sender of each such message. */
  private List<String> senders(Predicate<KryoMessage> wanted) {
    List<String> senders = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (wanted.test(message)) {
            senders.add(from);
          }
          return true;
        };
    return senders;
  }
}
