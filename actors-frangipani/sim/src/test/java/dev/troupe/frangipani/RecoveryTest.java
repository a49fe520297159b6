package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.LockMessage.Over;
import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.replicated.sim.SimulatedGroup;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTest extends Scene {
  /**
   * Lecture 11.7: the dead workstation's log still has the deletion of a name that another has made
   * anew.
   */
  @Test
  void deleteThenCreateElsewhereIsNotUndoneByTheReplay() {
    append("w1", "/a", "old");
    sync("w1");
    on("w1", fs -> fs.delete("/a"));
    append("w2", "/a", "new");
    sync("w2");
    sim.node("w1").crash();
    sim.runUntil(() -> world.watch.counts().of("logs recovered") == 1, FrangipaniWorld.LIMIT);
    assertThat(read("w3", "/a")).isEqualTo("new");
    assertSound("w3");
  }

  @ParameterizedTest
  @CsvSource({"LOG, old", "BUCKET, new", "INODE, new", "SEGMENT, new"})
  void aRenameOverAnotherFileHappensWhollyOrNotAtAll(Layout.Region lost, String text) {
    on("w1", fs -> fs.mkdir("/d", 0755));
    append("w1", "/d/from", "new");
    append("w1", "/to", "old");
    sync("w1");
    on("w1", fs -> fs.rename("/d/from", "/to", true));
    stallWriteBack("w1", to(lost));
    assertSound("w3");
    sim.node("w1").crash();
    assertThat(read("w2", "/to")).isEqualTo(text);
    assertThat(names("w2", "/d")).hasSize(text.equals("old") ? 1 : 0);
    assertSound("w2");
  }

  @Test
  void aHalfWrittenRecordIsIgnored() {
    IntStream.range(0, 900)
        .forEach(
            i -> {
              on("w1", fs -> fs.symlink("/" + i, "x".repeat(4000)));
              if (i == 299 || i == 599) {
                sync("w1");
              }
            });
    stallWriteBack("w1", write -> write.puts().get(0).block() % Layout.LOG_BLOCKS > 0);
    sim.node("w1").crash();
    assertThat(on("w2", fs -> fs.stat("/", false)).size()).isEqualTo(600);
    assertSound("w2");
  }

  @Test
  void aTruncationIsReplayedSoThatNoOldBytesComeBack() {
    append("w1", "/f", "secret");
    sync("w1");
    OpenFile file = open("w1", "/f");
    on("w1", fs -> fs.truncate(file, 2, false).thenCompose(cut -> fs.truncate(file, 4, true)));
    stallWriteBack("w1", write -> !write.cuts().isEmpty());
    sim.node("w1").crash();
    assertThat(read("w2", "/f")).isEqualTo("se\0\0");
  }

  @Test
  void aFrozenWorkstationIsRefusedFailsItsFilesAndMountsAgain() {
    append("w1", "/f", "synced");
    sync("w1");
    OpenFile file = open("w1", "/f");
    append("w1", "/f", " lost");
    world.disks.keySet().forEach(server -> sim.network().clog("w1", server));
    CompletionStage<Reason> late =
        world.on("w1", fs -> fs.sync(file).handle((done, thrown) -> Workload.reasonOf(thrown)));
    append("w2", "/f", " later");
    world.filter = (from, message) -> !(message instanceof Over);
    sim.network().heal();
    assertThat(sim.await(late, FrangipaniWorld.LIMIT)).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", fs -> read(fs, file))).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", FrangipaniClient::sync)).isNull();
    assertThat(read("w1", "/f")).isEqualTo("synced later");
  }

  @Test
  void petalRefusesTheWritesOfALeaseThatIsOver() {
    append("w1", "/f", "kept");
    world.filter =
        (from, message) ->
            !(message instanceof Over || (from.equals("w1") && message instanceof Renew));
    sim.runUntil(() -> world.watch.counts().of("logs recovered") == 1, FrangipaniWorld.LIMIT);
    CompletionStage<Void> synced = world.on("w1", FrangipaniClient::sync);
    assertThat(names("w2", "/")).isEmpty();
    sim.runFor(FrangipaniWorld.LEASE.dividedBy(8));
    assertThat(world.watch.counts().of("late writes refused")).isPositive();

    world.filter = (from, message) -> true;
    sim.await(synced, FrangipaniWorld.LIMIT);
    assertThat(read("w2", "/f")).isEqualTo("kept");
  }

  @Test
  void aLateAnswerToARenewalDoesNotLengthenTheLease() {
    append("w1", "/f", "old");
    sync("w1");
    world.filter = (from, message) -> !(message instanceof Over);
    SimulatedGroup.MEMBERS.forEach(server -> sim.network().clog(server, "w1"));
    sim.runFor(FrangipaniWorld.LEASE.dividedBy(2));
    world.filter = (from, message) -> !from.equals("w1") && !(message instanceof Over);
    sim.runUntil(() -> world.watch.counts().of("logs recovered") == 1, FrangipaniWorld.LIMIT);
    append("w2", "/f", " and new");
    sim.network().heal();
    assertThat(failure("w1", fs -> read(fs, "/f"))).isEqualTo(Reason.TIMED_OUT);
  }

  @Test
  void dirtyDataOutliveALongOutageOfAllServers() {
    append("w1", "/f", "dirty");
    SimulatedGroup.MEMBERS.forEach(server -> sim.node(server).crash());
    assertThatThrownBy(() -> read("w2", "/f"))
        .hasMessageContaining("/f: Timed out: the lock server");
    SimulatedGroup.MEMBERS.forEach(server -> sim.node(server).restart());
    assertThat(read("w2", "/f")).isEqualTo("dirty");
  }

  @Test
  void writeBehindSavesWhatNobodyHasSynced() {
    append("w1", "/f", "old enough");
    sim.runFor(Duration.ofSeconds(31));
    append("w1", "/f", ", too young");
    sim.node("w1").crash();
    assertThat(read("w2", "/f")).isEqualTo("old enough");
  }

  @Test
  void aSyncThroughALaterHandleTellsOfTheLoss() {
    append("w1", "/f", "head");
    sync("w1");
    append("w1", "/f", "tail");
    sim.node("w1").pause();
    append("w2", "/f", "!");
    sim.node("w1").resume();
    OpenFile again = open("w1", "/f");
    assertSound("w1");
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", fs -> fs.sync(again))).isEqualTo(Reason.LEASE_LOST);
    assertThat(failure("w1", fs -> fs.sync(again))).isNull();
  }

  @Test
  void aWorkstationThatCannotReachPetalGivesUpItsLeaseWhenOthersWait() {
    append("w1", "/f", "stuck");
    stallWriteBack("w1", write -> true);
    sim.runFor(Duration.ofSeconds(6));
    assertThat(read("w1", "/f")).isEqualTo("stuck");
    assertThat(failure("w2", fs -> fs.list("/", 0))).isEqualTo(Reason.TIMED_OUT);
    assertThat(names("w2", "/")).isEmpty();
  }
}
