package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.disk.FoundReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Readers of records see no append that the next version may cut off. */
class CommittedLengthTest {

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user", "writer"), "");
  private final Audit audit = new Audit(world, world.sim.node("user"));

  @BeforeEach
  void begin() {
    world.sim.runFor(Duration.ofSeconds(1));
    append("a");
  }

  @AfterEach
  void end() {
    world.close();
  }

  private void append(String record) {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString(record)));
  }

  private List<String> records() {
    return audit.ask(user -> SimUser.all(user, "/log"));
  }

  private int length(String server) {
    var files = world.sim.node(server).files();
    return FoundReplica.of(files, FoundReplica.handles(files).get(0)).bytes().length;
  }

  /** A record reaches two replicas, and its writer dies. Returns the third. */
  private String failAppend() {
    List<String> secondaries = new ArrayList<>();
    world.lose(
        (to, message) ->
            message instanceof ReplicaLost
                || (message instanceof Apply
                    && secondaries.add(to.node())
                    && to.node().equals(secondaries.get(0))));
    GfsWorld.on(
        world.sim.node("writer"), user -> user.gfs().append("/log", ByteString.fromString("b")));
    world.sim.runFor(Duration.ofMillis(200));
    world.sim.node("writer").crash();
    world.sim.runFor(Duration.ofMillis(700));
    world.lose((to, message) -> false);
    String shortest = secondaries.get(0);
    assertThat(world.servers()).filteredOn(one -> length(one) > length(shortest)).hasSize(2);
    return shortest;
  }

  @Test
  void aRecordThatOneReplicaLacksIsNotRead() {
    failAppend();

    for (int i = 0; i < 6; i++) {
      assertThat(records()).containsExactly("a");
    }
    append("c");

    assertThat(records()).containsExactly("a", "c");
  }

  @Test
  void whatIsReadWithoutTheShortestReplicaStaysWhenThatIsBack() {
    String shortest = failAppend();
    world.switchOff(shortest);

    assertThat(records()).containsExactly("a", "b");
    world.switchOn(shortest);
    world.sim.runFor(Duration.ofMillis(500));
    append("c");

    assertThat(records()).containsExactly("a", "b", "c");
    audit.awaitReplicas();
  }

  @Test
  void aReaderCostsNoVersionWhileAllReplicasAnswer() {
    world.sim.runFor(Duration.ofSeconds(5));
    world.lose((to, message) -> message instanceof TakeVersion);

    assertThat(records()).containsExactly("a");
  }
}
