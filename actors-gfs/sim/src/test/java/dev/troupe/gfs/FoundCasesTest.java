package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CreateReplica;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.RenewDraft;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What seeds have found once, as scripts: each change of the protocol gives a seed another run. */
class FoundCasesTest {

  private static final String TEXT = "some words";

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user", "reader", "writer"), "");
  private final Audit audit = new Audit(world, world.sim.node("user"));

  @AfterEach
  void end() {
    world.close();
  }

  private void runFor(long millis) {
    world.sim.runFor(Duration.ofMillis(millis));
  }

  private void put(int replicas) {
    WriteOptions options = WriteOptions.create().withReplication(replicas);
    audit.ask(
        user ->
            Source.single(ByteString.fromString(TEXT))
                .runWith(user.gfs().write("/a", options), user.system()));
  }

  private List<String> holders() {
    return audit.ask(user -> user.gfs().locations("/a")).get(0).nodes();
  }

  private String text() {
    return audit.ask(user -> user.gfs().readString("/a"));
  }

  private List<Long> replicasOf(String server) {
    return FoundReplica.handles(world.sim.node(server).files());
  }

  /** The messages of a kind that are sent from now on, with their receivers. */
  private List<Map.Entry<Address, KryoMessage>> note(Class<?> kind) {
    List<Map.Entry<Address, KryoMessage>> sent = new ArrayList<>();
    world.lose(
        (to, message) -> {
          if (kind.isInstance(message)) {
            sent.add(Map.entry(to, message));
          }
          return false;
        });
    return sent;
  }

  /** Sends them once more. */
  private void repeat(List<Map.Entry<Address, KryoMessage>> sent) {
    assertThat(sent).isNotEmpty();
    GfsWorld.on(
        world.sim.node("user"),
        user -> sent.forEach(late -> user.network().send(late.getKey(), late.getValue())));
    runFor(100);
  }

  private void loseCopies() {
    world.lose((to, message) -> message instanceof CopyReplica);
  }

  @Test
  void aPublishedFileIsNoLostDraftThoughItsRenewalIsRefused() {
    // Each of these waits for the one before, so a renewal is under way during the publication.
    Set<Class<?>> sent = new HashSet<>();
    world.lose(
        (to, message) -> {
          if (message instanceof Status status && status.file().length() == 0) {
            return false;
          }
          if (!(message instanceof Refused refused) || refused.why() == Refusal.NOT_FOUND) {
            sent.add(message.getClass());
          }
          return (message instanceof Leased && !sent.contains(RenewDraft.class))
              || (message instanceof RenewDraft && !sent.contains(Status.class))
              || (message instanceof Status && !sent.contains(Refused.class));
        });

    put(3);

    assertThat(sent).contains(Refused.class);
    assertThat(text()).isEqualTo(TEXT);
  }

  @Test
  void aFullChunkOfRecordsIsNotReadFromAReplicaThatWasLeftBehind() {
    Audit reader = new Audit(world, world.sim.node("reader"));
    List<String> records = IntStream.range(0, 6).mapToObj(i -> i + "x".repeat(900)).toList();
    audit.ask(user -> user.gfs().append("/a", ByteString.fromString(records.get(0))));
    reader.ask(user -> SimUser.all(user, "/a"));
    loseCopies();
    world.switchOff("s1");
    for (String record : records.subList(1, 6)) {
      audit.ask(user -> user.gfs().append("/a", ByteString.fromString(record)));
    }
    world.switchOn("s1");
    runFor(500);

    for (int i = 0; i < 12; i++) {
      List<String> found = reader.ask(user -> SimUser.all(user, "/a"));
      assertThat(found).isEqualTo(records);
    }
  }

  @Test
  void aFullChunkOfRecordsIsNotReadFromAStaleReplicaThatIsPadded() {
    Audit reader = new Audit(world, world.sim.node("reader"));
    ByteString large = ByteString.fromString("x".repeat(900));
    var writes = note(GfsMessage.Write.class);
    for (int i = 0; i < 4; i++) {
      audit.ask(user -> user.gfs().append("/a", large));
    }
    String primary = writes.get(writes.size() - 1).getKey().node();
    reader.ask(user -> SimUser.all(user, "/a"));

    // Only the primary pads the chunk, for a writer that does not come back.
    world.lose((to, message) -> message instanceof GfsMessage.Apply);
    GfsWorld.on(world.sim.node("user"), user -> user.gfs().append("/a", large));
    runFor(100);
    GfsWorld.on(world.sim.node("user"), user -> user.gfs().close());
    world.switchOff(primary);
    loseCopies();
    Audit writer = new Audit(world, world.sim.node("writer"));
    writer.ask(user -> user.gfs().append("/a", ByteString.fromString(TEXT)));
    writer.ask(user -> user.gfs().append("/a", large));
    world.switchOn(primary);
    runFor(500);

    for (int i = 0; i < 12; i++) {
      List<String> found = reader.ask(user -> SimUser.all(user, "/a"));
      assertThat(found).contains(TEXT);
    }
  }

  @Test
  void aCopyThatFailsMakesNoReplicaStaleThatIsAway() {
    put(2);
    runFor(3_000);
    List<String> holders = holders();
    loseCopies();
    world.switchOff(holders.get(0));
    runFor(600);
    audit.ask(user -> user.gfs().setReplication("/a", 3));
    runFor(1_500);

    world.switchOff(holders.get(1));
    world.switchOn(holders.get(0));

    assertThat(text()).isEqualTo(TEXT);
  }

  @Test
  void aCopyThatTheMasterHasMissedIsCollected() {
    put(2);
    runFor(3_000);
    List<String> others = new ArrayList<>(world.servers());
    others.removeAll(holders());
    String joiner = others.get(0);
    world.lose(
        (to, message) -> message instanceof ReplicaDone done && done.server().equals(joiner));
    audit.ask(user -> user.gfs().setReplication("/a", 3));
    world.sim.runUntil(() -> !replicasOf(joiner).isEmpty(), Duration.ofSeconds(1));
    audit.ask(user -> user.gfs().setReplication("/a", 2));
    runFor(1_000);
    world.lose((to, message) -> false);

    audit.awaitReplicas();
  }

  @Test
  void aLateRegistrationHidesNoReplica() {
    var registrations = note(Register.class);
    put(3);
    loseCopies();

    repeat(registrations);

    assertThat(holders()).hasSize(3);
  }

  @Test
  void aLateOrderMakesNoEmptyReplicaOnANewDisk() {
    var creations = note(CreateReplica.class);
    put(3);
    loseCopies();
    world.switchOff("s1");
    world.sim.node("s1").files().loseAll();
    world.switchOn("s1");
    runFor(500);

    repeat(creations);

    assertThat(replicasOf("s1")).isEmpty();
  }

  /** Else the master could go on with a torn replica while the last good one is away. */
  @Test
  void aChunkServerSoonReadsItsFolderAgain() {
    put(3);
    world.switchOff("s1");
    world.folder("s1").outage(FailingFolder.EIO);
    world.switchOn("s1");
    runFor(100);
    world.folder("s1").outage(null);

    runFor(1_000);

    assertThat(world.chunkServers.status("s1").state()).isEqualTo("serving");
  }

  @Test
  void aReplicaThatLooksWholeButIsShorterThanItsFileIsReplaced() throws IOException {
    put(3);
    world.chunkServers.awaitCheckpoints();
    world.switchOff("s1");
    SimFiles files = world.sim.node("s1").files();
    long handle = replicasOf("s1").get(0);
    FoundReplica.shortenLog(files, handle, 1);
    files.truncate(FoundReplica.data(handle), 0);
    files.sync(FoundReplica.data(handle));
    world.switchOn("s1");

    audit.awaitReplicas();

    assertThat(FoundReplica.of(files, handle).bytes()).hasSize(TEXT.length());
  }

  /** Seeds 3600444 and, for the late heartbeat, 3700499. */
  @Test
  void aDamagedReplicaOfAChunkThatWasNeverLeasedIsCollected() {
    runFor(1_000);
    world.lose((to, message) -> message instanceof ReplicaDone);
    GfsWorld.on(
        world.sim.node("reader"), user -> user.gfs().append("/log", ByteString.fromString("a")));
    runFor(200);
    world.sim.node("reader").crash();
    runFor(5_000);
    List<Heartbeat> ofDamage = new ArrayList<>();
    world.lose(
        (to, message) -> {
          if (message instanceof Heartbeat beat && !beat.damaged().isEmpty()) {
            ofDamage.add(beat);
          }
          return false;
        });
    world.chunkServers.awaitCheckpoints();
    long handle = replicasOf("s1").get(0);

    world.folder("s1").spoil(FoundReplica.log(handle), 5);
    world.sim.node("s1").crash();
    world.sim.node("s1").restart();
    runFor(10_000);

    assertThat(replicasOf("s1")).isEmpty();
    Address master = SimulatedNetwork.address(GfsWorld.MASTER, GfsActors.MASTER);
    Heartbeat late = ofDamage.get(ofDamage.size() - 1);
    GfsWorld.on(world.sim.node("user"), user -> user.network().send(master, late));
    runFor(2_000);
    assertThat(audit.ask(user -> user.gfs().locations("/log")).get(0).nodes()).doesNotContain("s1");
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("b")));
    List<String> records = audit.ask(user -> SimUser.all(user, "/log"));
    assertThat(records).containsExactly("b");
    audit.awaitReplicas();
  }

  /** Seed 3600755. */
  @Test
  void aDamagedCopyOfAVersionThatWasGivenUpMakesItsSourceNotStale() {
    runFor(6_000);
    put(1);
    String source = holders().get(0);
    long handle = replicasOf(source).get(0);
    List<String> joiners = world.servers().stream().filter(one -> !one.equals(source)).toList();
    world.lose((to, message) -> message instanceof CopyReplica && to.node().equals(joiners.get(1)));
    audit.ask(user -> user.gfs().setReplication("/a", 3));
    world.sim.runUntil(
        "one has copied", () -> !replicasOf(joiners.get(0)).isEmpty(), Duration.ofSeconds(10));
    runFor(400); // The other copy is given up before the source is missed.

    world.folder(joiners.get(0)).spoil(FoundReplica.data(handle), 1);
    world.switchOff(source);
    runFor(5_000);
    world.lose((to, message) -> false);
    world.switchOn(source);
    runFor(2_000);

    assertThat(holders()).contains(source);
    assertThat(text()).isEqualTo(TEXT);
  }

  /** Seeds 3701295 and 3701813. */
  @Test
  void aChunkIsNotLostByARegistrationThatCrossesItsNewVersion() {
    runFor(6_000);
    put(2);
    runFor(3_000);
    List<String> both = holders();
    Map<String, Register> early = new TreeMap<>();
    world.lose(
        (to, message) -> {
          if (message instanceof Register part) {
            early.putIfAbsent(part.server().node(), part);
          }
          return message instanceof Register;
        });
    both.forEach(holder -> world.sim.node(holder).crash());
    both.forEach(holder -> world.sim.node(holder).restart());
    world.sim.runUntil("both register", () -> early.size() == 2, Duration.ofSeconds(1));
    audit.ask(user -> user.gfs().setReplication("/a", 1));
    runFor(300);
    List<String> kept = holders();
    assertThat(kept).hasSize(1);

    Address master = SimulatedNetwork.address(GfsWorld.MASTER, GfsActors.MASTER);
    GfsWorld.on(
        world.sim.node("user"),
        user -> early.values().forEach(part -> user.network().send(master, part)));
    runFor(2_000);

    assertThat(holders()).isEqualTo(kept);
    assertThat(text()).isEqualTo(TEXT);
  }

  /** So many records wait that the appender goes on without gathering more. */
  @Test
  void theRecordsBehindOneThatIsFoundInAFullChunkAreWrittenOnce() {
    ByteString quarter = ByteString.fromString("x".repeat(900));
    int chunks = 21;
    AtomicBoolean full = new AtomicBoolean();
    world.lose(
        (to, message) -> {
          if (message instanceof GfsMessage.Refused no && no.why() == Refusal.CHUNK_FULL) {
            full.set(true);
          }
          return message instanceof GfsMessage.Written written
              && written.offset() > 3L * quarter.size()
              && !full.get();
        });
    runFor(1_000);

    for (int i = 1; i < 4 * chunks; i++) {
      GfsWorld.on(world.sim.node("user"), user -> user.gfs().append("/log", quarter));
    }
    audit.ask(user -> user.gfs().append("/log", quarter));

    assertThat(replicasOf("s1")).hasSize(chunks);
    assertThat(audit.<List<String>>ask(user -> SimUser.all(user, "/log"))).hasSize(4 * chunks);
  }
}
