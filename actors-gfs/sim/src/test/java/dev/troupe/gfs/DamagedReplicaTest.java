package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage to one replica takes no acknowledged record from the others. */
class DamagedReplicaTest {

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user"), "DamagedReplicaTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final List<SimNode> servers = world.servers().stream().map(world.sim::node).toList();
  private final SimNode victim = servers.get(0);
  private final List<SimNode> others = servers.subList(1, 3);
  private long handle;

  @BeforeEach
  void appendTwoRecords() {
    world.sim.runFor(Duration.ofSeconds(1));
    audit.ask(user -> append(user, "a"));
    audit.ask(user -> append(user, "b"));
    world.chunkServers.awaitCheckpoints();
    handle = FoundReplica.handles(victim.files()).get(0);
  }

  @AfterEach
  void end() {
    world.close();
  }

  private static CompletionStage<?> append(GfsWorld.User user, String record) {
    return user.gfs().append("/log", ByteString.fromString(record));
  }

  private void assertRecords(String... records) {
    List<String> found = audit.ask(user -> SimUser.all(user, "/log"));
    assertThat(found).containsExactly(records);
  }

  private void assertGoesOn() {
    audit.ask(user -> append(user, "c"));
    audit.awaitReplicas();
    assertRecords("a", "b", "c");
  }

  private void assertWaitsForTheOthers(Duration away) {
    List<CompletionStage<?>> calls = new ArrayList<>();
    GfsWorld.on(world.sim.node("user"), user -> calls.add(append(user, "c")));
    world.sim.runFor(away);
    assertThat(calls.get(0).toCompletableFuture()).isNotDone();
    others.forEach(SimNode::restart);
    audit.ask(user -> calls.get(0));
    audit.awaitReplicas();
    assertRecords("a", "b", "c");
  }

  private void shortenLog() {
    victim.crash();
    FoundReplica.shortenLog(victim.files(), handle, 1);
    victim.restart();
  }

  private void leaveTail(SimNode server) throws IOException {
    server.files().append(FoundReplica.data(handle), new byte[10]);
    server.files().sync(FoundReplica.data(handle));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLoneReplicaWithUnnoticedRotGetsNoLease(boolean inData) throws IOException {
    victim.files().rot(inData ? FoundReplica.data(handle) : FoundReplica.log(handle), 5);
    others.forEach(SimNode::crash);
    assertWaitsForTheOthers(Duration.ofSeconds(4));
  }

  @Test
  void aShortLogCutsNoOtherReplica() {
    shortenLog();
    assertGoesOn();
  }

  @Test
  void aShortLogHidesNothingFromReadersAndIsMendedWithoutAWriter() {
    shortenLog();
    for (int i = 0; i < 50; i++) {
      assertRecords("a", "b");
    }
    audit.awaitReplicas();
  }

  @Test
  void aLoneTornReplicaWaitsForTheOthersThroughARestart() {
    others.forEach(SimNode::crash);
    shortenLog();
    world.sim.schedule(
        Duration.ofMillis(1_500),
        () -> {
          victim.crash();
          victim.restart();
        });
    assertWaitsForTheOthers(Duration.ofSeconds(2));
  }

  @Test
  void whereAllAreTornTheLongestCounts() throws IOException {
    for (SimNode other : others) {
      other.crash();
      leaveTail(other);
      other.restart();
    }
    shortenLog();
    assertRecords("a", "b");
    assertGoesOn();
  }

  @Test
  void aTornReplicaGoesOnAloneWhenTheOthersAreMissing() throws IOException {
    servers.forEach(SimNode::crash);
    leaveTail(victim);
    victim.restart();
    audit.ask(user -> append(user, "c"));
    assertRecords("a", "b", "c");
  }
}
