package dev.troupe.vmft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.vmft.GuestStatus.State;
import dev.troupe.vmft.machine.Input;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Packet;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Claim;
import dev.troupe.vmft.protocol.VmMessage.Log;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One fault each, at a chosen moment. The judge and the invariants watch as in every run. */
class NamedCasesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private VmWorld world;
  private Sim sim;
  private Load load;
  private SimClient client;
  private CopyId primary;
  private CopyId backup;

  /** A protected guest, which has answered once through the gateway of the third node. */
  private void begin(long seed, String settings) {
    world = new VmWorld(seed, "", settings);
    sim = world.sim;
    load = new Load(world);
    world.runGuest();
    primary = world.guest().pair().primary();
    backup = world.guest().pair().backup().orElseThrow();
    client = load.connect(world.third());
    assertThat(load.visit(client)).isEqualTo(1);
  }

  private void begin() {
    begin(1, "");
  }

  @AfterEach
  void close() {
    world.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void afterACutOfTheLogChannelAloneExactlyOneCopyLives_2_3(long seed) {
    begin(seed, "");
    String third = world.third();
    Set<String> claimed = new TreeSet<>();
    Set<String> live = new TreeSet<>();
    world.carries =
        sent -> {
          if (sent.message() instanceof Claim) {
            claimed.add(sent.from());
          } else if (sent.isToGateway()) {
            live.add(sent.from());
          }
          boolean isLog = sent.message() instanceof Log || sent.message() instanceof Ack;
          return !isLog || sent.from().equals(third) || sent.to().equals(third);
        };

    sim.node(VmWorld.ARBITER).pause(); // so that both come to claim
    sim.runUntil(() -> claimed.size() == 2, VmWorld.LIMIT);
    sim.node(VmWorld.ARBITER).resume();

    assertThat(load.visit(client)).isEqualTo(2);
    world.awaitProtected();
    live.clear();
    sim.runFor(SECOND);

    assertThat(live).containsExactly(world.primary());
    assertThat(world.guest().copies()).containsAnyOf(primary, backup);
    assertThat(world.backup()).isEqualTo(third);
    assertThat(world.liveMachines(primary.node()) + world.liveMachines(backup.node())).isOne();
  }

  @Test
  void aFrozenPrimaryWakesAndHalts_2_3() {
    begin();
    sim.node(primary.node()).pause();
    assertThat(load.visit(client)).isEqualTo(2);
    world.awaitProtected();
    assertThat(world.liveMachines(primary.node())).isOne();

    List<Packet> putOut = new ArrayList<>();
    world.carries =
        sent -> {
          if (Cases.isOutput(sent) && sent.from().equals(primary.node())) {
            putOut.addAll(((Segment) sent.message()).packets());
          }
          return true;
        };
    sim.node(primary.node()).resume(); // the second request waits for it
    sim.runUntil(() -> world.liveMachines(primary.node()) == 0, VmWorld.LIMIT);

    assertThat(putOut).allMatch(packet -> new String(packet.bytes(), UTF_8).startsWith("count=1 "));

    assertThat(load.visit(client)).isEqualTo(3);
    assertThat(world.guest().pair().primary()).isEqualTo(backup);
  }

  @Test
  void withoutTheArbiterBothCopiesWait_2_3() {
    begin();
    sim.node(VmWorld.ARBITER).crash();
    assertThat(load.visit(client)).as("a pair needs no arbiter").isEqualTo(2);
    sim.network().cut(primary.node(), backup.node());
    client.ask(1);
    sim.runFor(SECOND.multipliedBy(2));
    assertThat(client.answered).isEqualTo(2);

    sim.node(VmWorld.ARBITER).restart();
    assertThat(load.visit(client)).isEqualTo(4);
  }

  @Test
  void outputWaitsForTheAcknowledgementWhileTheGuestRunsOn_2_2() {
    begin();
    long before = world.position(primary.node());
    world.carries = sent -> !(sent.message() instanceof Ack);
    client.ask(1);
    sim.runFor(Duration.ofMillis(50));
    long between = world.position(primary.node());
    client.ask(1);
    sim.runFor(Duration.ofMillis(50));

    assertThat(between).isStrictlyBetween(before, world.position(primary.node()));
    assertThat(client.answered).isOne();
    world.carries = sent -> true;
    assertThat(load.visit(client)).isEqualTo(4);
    assertThat(world.guest().copies()).containsExactly(primary, backup);
  }

  @Test
  void theBackupRepeatsAnOutputThatWasLostWithThePrimary_2_2() {
    begin();
    world.carries =
        sent -> {
          if (Cases.isOutput(sent) && sent.from().equals(primary.node())) {
            sim.schedule(Duration.ZERO, sim.node(primary.node())::crash);
            return false;
          }
          return true;
        };

    assertThat(load.visit(client)).isEqualTo(2);
    assertThat(world.guest().pair().primary()).isEqualTo(backup);
    assertThat(load.visit(client)).isEqualTo(3);
  }

  @Test
  void aBackupThatIsBehindExecutesItsWholeLogBeforeItGoesLive_2_3() {
    begin(1, "troupe.vm.max-lag = 1h");
    sim.node(backup.node()).slowDown(VmWorld.MACHINES, SECOND);
    for (long count = 2; count <= 5; count++) {
      assertThat(load.visit(client)).isEqualTo(count);
    }
    sim.node(primary.node()).crash();

    assertThat(load.visit(client)).isEqualTo(6);
  }

  @Test
  void aGatewayWithoutAPrimaryStopsReadingAndGoesOnLater() {
    begin();
    sim.node(VmWorld.ARBITER).pause();
    sim.node(primary.node()).crash();
    for (int i = 0; i < 140; i++) {
      client.send(Packet.data(1, "x".repeat(16 << 10).getBytes(UTF_8)));
    }
    sim.runUntil(() -> client.isHeld, SECOND);

    sim.node(VmWorld.ARBITER).resume();
    sim.runUntil(() -> !client.isHeld, VmWorld.LIMIT);
  }

  @Test
  void onlyAnOperatorGivesSilentCopiesUpAndTheStatusSaysWhatIsLost() {
    begin();
    Throwable refusal =
        world.call("n3", it -> it.abandon(VmWorld.GUEST).handle((done, failure) -> failure));
    assertThat(refusal).hasMessageContaining("is up");
    String third = world.third();
    sim.node(primary.node()).crash();
    sim.node(backup.node()).crash();
    sim.runFor(SECOND);
    assertThat(world.call(third, it -> it.start(VmWorld.GUEST)).state())
        .isEqualTo(State.UNAVAILABLE);

    world.invariants.expectEnd();
    world.call(third, it -> it.abandon(VmWorld.GUEST));
    world.call(third, it -> it.start(VmWorld.GUEST));
    sim.runFor(SECOND);
    assertThat(world.status().detail()).contains("began with an empty memory");
    assertThat(load.visit(load.connect(third))).isOne();
  }

  @Test
  void guestTimeDoesNotRunBackOnANodeWhoseClockIsBehind() {
    begin();
    sim.node(backup.node()).clock().jumpWall(Duration.ofHours(-1));
    sim.node(primary.node()).crash();

    assertThat(load.visit(client)).isEqualTo(2); // the judge compares the times
  }

  @Test
  void aBackupWithoutTheWholeStateNeverGoesLive_3_1() {
    begin();
    world.carries = sent -> !(sent.message() instanceof Ack ack) || ack.received() == 0;
    sim.runUntil(
        () -> world.guest().epoch() > backup.since() && world.guest().copies().size() == 2,
        VmWorld.LIMIT);
    CopyId next = world.guest().pair().backup().orElseThrow();
    sim.runUntil(() -> world.invariants.stage(next) == Stage.COPYING, VmWorld.LIMIT);
    assertThat(load.visit(client)).isEqualTo(2);
    sim.node(primary.node()).crash();
    sim.runFor(SECOND);

    assertThat(world.status().state()).isEqualTo(State.UNAVAILABLE);
    sim.node(primary.node()).restart();
    sim.runUntil(() -> world.guest().is(Phase.LOST), VmWorld.LIMIT);
    assertThat(world.status().takeovers()).isZero();
  }

  @Test
  void aBackupThatDiffersIsReplacedWithAnAlarm() {
    begin();
    world.corruptBackup();
    sim.runUntil(() -> world.guest().pair().divergences() == 1, VmWorld.LIMIT);
    world.awaitProtected();

    assertThat(world.guest().copies()).contains(primary).doesNotContain(backup);
    assertThat(load.visit(client)).isEqualTo(2);
  }

  @Test
  void aSlowBackupSlowsItsPrimaryAndStays_3_2() {
    begin(1, "troupe.vm.checkpoint-every = off"); // each job of the backup adds to its lag
    int unhindered = visitsInASecond();
    sim.node(backup.node()).slowDown(VmWorld.MACHINES, Duration.ofMillis(400));
    visitsInASecond();

    assertThat(visitsInASecond()).isBetween(3, unhindered / 3);
    assertThat(world.status().figures().lagMillis()).isBetween(100L, 1_000L);
    assertThat(world.guest().copies()).containsExactly(primary, backup);
  }

  @Test
  void aFullBufferStopsThePrimary_3_2() {
    begin(1, "troupe.vm { max-log-bytes = 4 KiB, max-lag = 1h }");
    sim.node(backup.node()).slowDown(VmWorld.MACHINES, SECOND.multipliedBy(5));
    long before = world.status().figures().logBytes();
    Cancellable asking = sim.every(Duration.ofMillis(5), () -> client.ask(1));
    sim.runFor(SECOND.multipliedBy(2));
    asking.cancel();

    assertThat(world.status().figures().logBytes() - before).isBetween(3_500L, 4_600L);
    assertThat(client.isWaiting()).isTrue();
  }

  private int visitsInASecond() {
    Duration end = sim.now().plus(SECOND);
    int visits = 0;
    for (; sim.now().compareTo(end) < 0; visits++) {
      load.visit(client);
    }
    return visits;
  }

  @Test
  void aCrashOfTheGuestIsReportedWithoutATakeover() {
    begin();
    sim.runFor(SECOND); // the backup executes the first request
    world.invariants.expectEnd();
    world.crashesGuestAt = input -> input instanceof Input.Received;
    client.ask(1);
    sim.runUntil(() -> !client.isOpen(), VmWorld.LIMIT);

    GuestStatus status = world.status();
    assertThat(status.state()).isEqualTo(State.FAILED);
    assertThat(status.detail())
        .startsWith("crashed: a trap; a start goes back to the checkpoint of ");
    assertThat(status.takeovers()).isZero();
    assertThat(world.call("n3", it -> it.logs(VmWorld.GUEST, 0)).text()).isEqualTo("counting\n");

    world.crashesGuestAt = input -> false;
    world.call("n3", it -> it.start(VmWorld.GUEST));
    world.awaitProtected();
    assertThat(load.visit(load.connect("n1"))).isEqualTo(2);
  }

  @Test
  void aNodeThatCannotCompileSaysSoAndGivesWayToAnother() {
    world = new VmWorld(1, "", "");
    world.tooSmall.add("n2");
    world.call("n1", it -> it.run(GuestSpec.of(VmWorld.GUEST, 80), WasmLoader.counter()));
    world.call(
        "n1",
        it ->
            it.await(
                VmWorld.GUEST,
                now -> now.detail().equals("n2: cannot start: no room"),
                VmWorld.LIMIT));
    world.awaitProtected();
    assertThat(world.backup()).isEqualTo("n3");

    world.tooSmall.clear();
    world.sim.runFor(Duration.ofSeconds(30));
    world.sim.node("n3").crash();
    world.awaitProtected();
    assertThat(world.backup()).isEqualTo("n2");
  }

  @Test
  void aNodeWithoutRoomForTheProgramGivesWayToAnother() {
    world = new VmWorld(1, "", "");
    world.sim.node("n2").disk().full(true);
    world.call("n1", it -> it.run(GuestSpec.of(VmWorld.GUEST, 80), WasmLoader.counter()));
    world.awaitProtected();
    assertThat(world.backup()).isEqualTo("n3");

    world.sim.node("n2").disk().full(false);
    world.sim.node("n3").crash();
    world.awaitProtected();
    assertThat(world.backup()).isEqualTo("n2");
  }

  @Test
  void aCheckpointIsResumedOnlyOnce() {
    begin();
    sim.node(VmWorld.ARBITER).pause();
    VmWorld.HOSTS.forEach(node -> world.stopInOrder(node, SECOND));
    sim.runFor(Duration.ofMillis(500));
    sim.node(VmWorld.ARBITER).resume();
    world.awaitProtected();
    assertThat(load.visit(load.connect("n1"))).isEqualTo(2);

    VmWorld.HOSTS.forEach(node -> sim.node(node).crash());
    VmWorld.HOSTS.forEach(node -> sim.node(node).restart());

    sim.runUntil("an old state does not come back", () -> world.guest().is(Phase.LOST), SECOND);
  }

  @Test
  @Tag("slow")
  void aStoppedGuestWaitsForRoomAndOutlivesADamagedCheckpoint() throws IOException {
    begin();
    sim.node(backup.node()).disk().full(true);
    world.call("n3", it -> it.stop(VmWorld.GUEST));
    sim.runFor(SECOND);
    assertThat(world.status().state()).isEqualTo(State.STOPPING);
    assertThat(world.status().detail()).startsWith(backup.node() + ": cannot write");
    sim.node(backup.node()).disk().full(false);
    sim.runFor(SECOND);
    assertThat(world.status().state()).isEqualTo(State.STOPPED);

    SimFiles files = sim.node(primary.node()).files();
    files.rot(
        files.list().stream().filter(it -> it.endsWith("suspended")).findFirst().orElseThrow(),
        70_000);
    world.invariants.excuse(primary);
    world.call("n3", it -> it.start(VmWorld.GUEST));
    world.awaitProtected();
    assertThat(world.guest().pair().primary()).isEqualTo(backup);
    assertThat(load.visit(load.connect("n1"))).isEqualTo(2);

    world.call("n3", it -> it.remove(VmWorld.GUEST));
    sim.runFor(SECOND);
    assertThat(sim.node(backup.node()).files().list()).allMatch(it -> it.endsWith(".wasm"));
    assertThat(VmWorld.HOSTS).allMatch(node -> world.liveMachines(node) == 0);
  }

  @Test
  void theGuestLetsGoOfASilentGatewaysConnections() {
    begin(1, "troupe.vm.gateway.timeout = 600ms");
    String third = world.third();
    sim.node(third).pause();
    sim.runFor(SECOND);
    assertThat(world.status().figures().connections()).isZero();

    sim.node(third).resume();
    sim.runUntil(() -> !client.isOpen(), SECOND);
    assertThat(load.visit(load.connect(third))).isEqualTo(2);
  }
}
