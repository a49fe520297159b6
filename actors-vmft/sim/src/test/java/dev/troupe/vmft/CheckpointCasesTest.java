package dev.troupe.vmft;

import static dev.troupe.vmft.VmWorld.GUEST;
import static dev.troupe.vmft.VmWorld.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.vmft.GuestStatus.State;
import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.protocol.VmMessage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Periodic checkpoints, and the choices at the start of a guest that has ended. */
@Tag("slow")
class CheckpointCasesTest {
  private VmWorld world;
  private Load load;

  /** A guest that has counted to one, three seconds ago. */
  private void begin(String every) {
    world = new VmWorld(1, "", "troupe.vm.checkpoint-every = " + every);
    load = new Load(world);
    world.runGuest();
    assertThat(count()).isOne();
    pass(3);
  }

  @AfterEach
  void close() {
    world.close();
  }

  @Test
  void afterTheLossOfAllNodesTheStatusNamesTheStateToWhichAStartGoesBack() {
    begin("2s");
    Instant taken = world.status().checkpointTime().orElseThrow();
    assertThat(count()).isEqualTo(2);
    killAll();
    GuestStatus lost = world.status();
    assertThat(lost.needsAttention()).isTrue();
    assertThat(lost.checkpointTime()).contains(taken);
    assertThat(lost.detail()).startsWith("all copies were lost; a start goes back to");

    world.call("n3", it -> it.start(GUEST));
    assertThat(count()).isEqualTo(2);
    pass(5);
    assertThat(world.status().needsAttention()).isFalse();
    assertThat(world.status().detail()).startsWith("went back to the checkpoint of ");
    assertThat(checkpoints(world.primary())).hasSize(1);
  }

  @Test
  void theBackupHasACheckpointToo() {
    begin("2s");
    crashGuest();
    world.sim.node(world.primary()).crash();
    pass(1);
    world.call("n3", it -> it.startFromCheckpoint(GUEST));
    assertThat(count()).isEqualTo(2);
  }

  @Test
  void onlyAnExplicitStartPassesOverNodesThatAreAway() {
    begin("2s");
    assertThat(refusal(it -> it.startEmpty(GUEST))).hasMessageContaining("stop it first");
    killAll();
    world.sim.node(world.primary()).crash();
    world.sim.node(world.backup()).crash();
    pass(1);
    assertThat(refusal(it -> it.start(GUEST))).hasMessageContaining("may have a checkpoint");
    world.call("n3", it -> it.startEmpty(GUEST));
    assertThat(count()).isOne();
  }

  @Test
  void anEarlierCopysCheckpointIsUsedOnlyByChoice() {
    begin("2s");
    world.call("n3", it -> it.move(GUEST, Optional.of("n3")));
    pass(4);
    crashGuest();
    world.sim.node(world.primary()).crash();
    world.sim.node(world.backup()).crash();
    pass(1);
    assertThat(world.status().checkpointTime()).isPresent();
    assertThat(refusal(it -> it.start(GUEST))).hasMessageContaining("may have a checkpoint");
    assertThat(world.call(VmWorld.ARBITER, it -> it.startFromCheckpoint(GUEST)).detail())
        .startsWith("went back");
  }

  @Test
  void anEmptyStartSaysWhatItGivesUp() {
    begin("2s");
    crashGuest();
    assertThat(world.call("n3", it -> it.startEmpty(GUEST)).detail())
        .startsWith("began with an empty memory, and gave up the checkpoint of ");
    assertThat(count()).isOne();
  }

  @Test
  void theyCanBeSwitchedOff() {
    begin("off");
    killAll();
    assertThat(world.status().detail()).endsWith("no node that is up has a checkpoint");
    assertThat(refusal(it -> it.startFromCheckpoint(GUEST))).hasMessageContaining("no node");
  }

  @Test
  void damagedCheckpointsDoNotBecomeAnEmptyMemory() throws IOException {
    begin("2s");
    crashGuest();
    for (String node : List.of(world.primary(), world.backup())) {
      world.sim.node(node).files().rot(checkpoints(node).get(0), 70_000);
    }
    world.call("n3", it -> it.start(GUEST));
    pass(2);
    assertThat(world.status().state()).isEqualTo(State.FAILED);
    assertThat(world.status().detail()).startsWith("its checkpoint is damaged");
  }

  @Test
  void aBackupThatDiffersLeavesNoCheckpoint() {
    begin("2s");
    String backup = world.backup();
    assertThat(checkpoints(backup)).hasSize(1);
    world.corruptBackup();
    pass(1);
    assertThat(checkpoints(backup)).isEmpty();
  }

  @Test
  void aFullDiskIsNamedWhileTheGuestServes() {
    begin("2s");
    Instant taken = world.status().checkpointTime().orElseThrow();
    HOSTS.forEach(node -> world.sim.node(node).disk().full(true));
    pass(2);
    assertThat(count()).isEqualTo(2);
    assertThat(world.status().detail()).contains("n1: cannot write a checkpoint");
    assertThat(world.status().needsAttention()).isTrue();
    assertThat(world.status().checkpointTime()).contains(taken);

    HOSTS.forEach(node -> world.sim.node(node).disk().full(false));
    pass(3);
    assertThat(world.status().detail()).isEmpty();
    assertThat(world.status().checkpointTime().orElseThrow()).isAfter(taken);
  }

  @Test
  void aStopDuringACrashKeepsTheCheckpointFromBefore() {
    begin("2s");
    world.carries = sent -> !(sent.message() instanceof VmMessage.Ended);
    crashGuest();
    world.call("n3", it -> it.stop(GUEST));
    pass(1);
    world.sim.node(world.backup()).crash();
    world.carries = sent -> true;
    world.call("n3", it -> it.start(GUEST));
    pass(1);
    assertThat(world.status().state()).isEqualTo(State.FAILED);
    world.call("n3", it -> it.startFromCheckpoint(GUEST));
    assertThat(count()).isEqualTo(2);
  }

  private void killAll() {
    HOSTS.forEach(node -> world.sim.node(node).crash());
    HOSTS.forEach(node -> world.sim.node(node).restart());
    pass(1);
  }

  private void crashGuest() {
    world.invariants.expectEnd();
    world.crashesGuestAt = input -> input instanceof Input.Received;
    load.connect("n3").ask(1);
    pass(1);
    world.crashesGuestAt = input -> false;
  }

  private List<String> checkpoints(String node) {
    return world.sim.node(node).files().list().stream()
        .filter(file -> file.endsWith(".resumed"))
        .toList();
  }

  private Throwable refusal(Function<Guests, CompletionStage<GuestStatus>> call) {
    return world.call(VmWorld.ARBITER, it -> call.apply(it).handle((done, failure) -> failure));
  }

  private long count() {
    return load.visit(load.connect("n3"));
  }

  private void pass(int seconds) {
    world.sim.runFor(Duration.ofSeconds(seconds));
  }
}
