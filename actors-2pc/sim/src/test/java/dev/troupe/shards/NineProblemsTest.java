package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Delete;
import dev.troupe.shards.protocol.ShardMessage.Install;
import dev.troupe.shards.protocol.ShardMessage.Write;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What went wrong in one solution of lab 4B, by the numbers of its author's notes. */
class NineProblemsTest extends StoreScene {

  @BeforeEach
  void twoGroups() {
    grow("kv2");
  }

  private void moveAndAppend(String group) {
    move(FIRST, group);
    world.awaitTransfers();
    append(FIRST);
  }

  @Test
  void problem1_followersTakeTheFirstConfigurationToo() {
    assertMembersAgree();
  }

  @Test
  void problem2_aSlowFollowerPassesOverNoConfiguration() {
    sim.node("n3").pause();
    List.of("kv2", "kv", "kv2").forEach(group -> move(FIRST, group));
    assertThat(world.awaitTransfers().places().get(0)).isEqualTo(new Place("kv2", 4));
    sim.node("n3").resume();
    assertMembersAgree();
  }

  @Test
  void problem3_aShardIsServedUntilItsNewGroupCanTakeIt() {
    world.down.add("kv2");
    move(FIRST, "kv2");
    pass(1_500);
    assertThat(served()).contains(FIRST);
  }

  @Test
  void problem4_anAppendThatTheChangeOvertakesIsNotLost() {
    var reply = world.call("n1", command(KvOp.APPEND, FIRST, "!"));
    Asked append = hold(Write.class, () -> {});
    Asked activation = hold(Activate.class, () -> move(FIRST, "kv2"));
    release(append);
    pass(100);
    release(activation);
    world.await(reply);
    expected.merge(FIRST, "!", String::concat);
    checkAll();
  }

  @Test
  void problem5_configurationAndDataOutliveARestart() {
    Placement before = world.awaitTransfers();
    restartAll();
    assertThat(world.awaitTransfers()).isEqualTo(before);
    checkAll();
  }

  @Test
  void problem6_aFollowerAppliesWritesToAShardThatHasJustCome() {
    sim.node("n3").pause();
    moveAndAppend("kv2");
    sim.node("n3").resume();
    assertMembersAgree();
  }

  @Test
  void problem7_aShardThatComesBackIsNotReadFromItsOldCopy() {
    Asked deletion = hold(Delete.class, () -> move(FIRST, "kv2"));
    append(FIRST);
    move(FIRST, "kv");
    checkAll();
    release(deletion);
    world.awaitTransfers();
    checkAll();
  }

  @Test
  void problem8_aSecondPullOverwritesNoNewerWrite() {
    Asked stale = hold(Install.class, () -> move(FIRST, "kv2"));
    sim.node(stale.node()).pause();
    moveAndAppend("kv2");
    sim.node(stale.node()).resume();
    release(stale);
    pass(1_000);
    checkAll();
  }

  @Test
  void problem9_aFollowerThatHasMissedConfigurationsCatchesUp() {
    sim.node("n3").crash();
    List.of("kv2", "kv", "kv2").forEach(this::moveAndAppend);
    sim.node("n3").restart();
    assertMembersAgree();
    assertThat(call("n3", KvOp.GET, FIRST)).isEqualTo(expected.get(FIRST));
  }
}
