package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chunkservers that retire, and those that go without. */
@Tag("slow")
class LeavingServersTest {
  private static final ByteString WORDS = ByteString.fromString("words");
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final GfsWorld world = new GfsWorld(1, 2, List.of("user"), "LeavingServersTest");
  private final SimNode master = world.sim.node(GfsWorld.MASTER);
  private final Audit audit = new Audit(world, world.sim.node("user"));

  @BeforeEach
  void letAllRegister() {
    world.sim.runFor(Duration.ofSeconds(3));
  }

  @AfterEach
  void end() {
    world.close();
  }

  /** Returns the first holder. */
  private String put(int replication) {
    WriteOptions options = WriteOptions.create().withReplication(replication);
    audit.ask(user -> Source.single(WORDS).runWith(user.gfs().write("/a", options), user.system()));
    return audit.ask(user -> user.gfs().locations("/a")).get(0).nodes().get(0);
  }

  private static String other(String server) {
    return server.equals("s1") ? "s2" : "s1";
  }

  private <T> CompletableFuture<T> begin(Function<User, CompletionStage<T>> call) {
    List<CompletionStage<T>> calls = new ArrayList<>();
    GfsWorld.on(world.sim.node("user"), user -> calls.add(call.apply(user)));
    world.sim.runUntil(() -> !calls.isEmpty(), LIMIT);
    return calls.get(0).toCompletableFuture();
  }

  private Retirement retireFor(String server, Duration time) {
    Duration end = world.sim.now().plus(time);
    Retirement now = audit.ask(user -> user.gfs().retire(server));
    while (!now.mayLeave() && world.sim.now().compareTo(end) < 0) {
      world.sim.runFor(Duration.ofMillis(20));
      now = audit.ask(user -> user.gfs().retire(server));
    }
    return now;
  }

  private void retireAndTakeAway(String server) {
    assertThat(retireFor(server, LIMIT).mayLeave()).isTrue();
    world.switchOff(server);
  }

  private void assertWhole() {
    ByteString read = audit.ask(user -> SimUser.whole(user, "/a"));
    assertThat(read).isEqualTo(WORDS);
  }

  private void restartMaster() {
    master.crash();
    master.restart();
  }

  @Test
  void aStayingReplicaThatHasRottedUnnoticedIsMendedFirst() throws IOException {
    put(2);
    world.chunkServers.awaitCheckpoints();
    SimNode staying = world.sim.node("s2");
    staying.files().rot(FoundReplica.data(FoundReplica.handles(staying.files()).get(0)), 1);

    retireAndTakeAway("s1");

    assertWhole();
  }

  @Test
  void recordsThatAreAppendedMeanwhileAndAfterwardsStay() {
    List<String> records = new ArrayList<>();
    Runnable append =
        () -> {
          ByteString record = ByteString.fromString("record " + records.size());
          audit.ask(user -> user.gfs().append("/log", record));
          records.add(record.utf8String());
        };
    do {
      append.run();
      assertThat(records).hasSizeLessThan(1_000);
    } while (!audit.ask(user -> user.gfs().retire("s1")).mayLeave());
    append.run();

    // With the staying one away, the retired one must not be enough for a write.
    world.switchOff("s2");
    CompletableFuture<?> late = begin(user -> user.gfs().append("/log", WORDS));
    world.sim.runFor(Duration.ofSeconds(2));
    assertThat(late).isNotDone();
    world.switchOff("s1");
    world.switchOn("s2");
    audit.ask(user -> late);

    records.add(WORDS.utf8String());
    List<String> found = audit.ask(user -> SimUser.all(user, "/log"));
    assertThat(found).isEqualTo(records);
  }

  @Test
  void aChunkThatWasOrderedBeforeTheRetirementGoesElsewhere() {
    audit.ask(user -> user.gfs().list("/")); // so that the client knows where the master is
    world.sim.node("s1").pause();
    CompletableFuture<?> appended = begin(user -> user.gfs().append("/log", WORDS));
    world.sim.runUntil(() -> !FoundReplica.handles(world.sim.node("s2").files()).isEmpty(), LIMIT);
    assertThat(audit.ask(user -> user.gfs().retire("s1")).mayLeave()).isTrue();

    world.sim.node("s1").resume();
    audit.ask(user -> appended);

    assertThat(audit.ask(user -> user.gfs().locations("/log")).get(0).nodes())
        .containsExactly("s2");
  }

  @Test
  void aCopyThatTheFormerMasterOrderedCountsToo() {
    world.switchOff("s1");
    world.sim.runFor(Duration.ofSeconds(1));
    put(2);
    SimNode joiner = world.sim.node("s1");
    world.switchOn("s1");
    world.sim.runUntil(() -> !FoundReplica.handles(joiner.files()).isEmpty(), LIMIT);
    master.crash();
    world.sim.runFor(Duration.ofSeconds(1));
    world.switchOff("s2");
    master.restart();
    assertWhole();

    assertThat(retireFor("s1", Duration.ofSeconds(5)).obstacle()).contains("no other chunkserver");
  }

  @Test
  void aTornReplicaIsMendedWhereTooFewServersAreLeftForAllReplicas() {
    audit.ask(user -> user.gfs().append("/log", WORDS));
    SimNode torn = world.sim.node("s1");
    world.chunkServers.awaitCheckpoints();
    long handle = FoundReplica.handles(torn.files()).get(0);
    torn.crash();
    FoundReplica.shortenLog(torn.files(), handle, 1);
    assertThat(FoundReplica.of(torn.files(), handle).bytes()).isEmpty();
    torn.restart();

    audit.awaitReplicas();

    assertThat(FoundReplica.of(torn.files(), handle).bytes()).isNotEmpty();
  }

  @Test
  void aNewMasterDoesNotLetASilentHolderGo() {
    String holder = put(1);
    world.switchOff(holder);
    restartMaster();

    assertThat(retireFor(holder, Duration.ofSeconds(5)).obstacle()).contains("is down", "/a");

    world.switchOn(holder);
    retireAndTakeAway(holder);
    assertWhole();
  }

  @Test
  void aRetirementThatWasEndedIsCountedAnew() {
    String holder = put(1);
    assertThat(retireFor(holder, LIMIT).mayLeave()).isTrue();
    audit.ask(user -> user.gfs().endRetirement(holder));
    assertThat(retireFor(other(holder), LIMIT).mayLeave()).isTrue();

    assertThat(retireFor(holder, Duration.ofSeconds(1)).mayLeave()).isFalse();
  }

  @Test
  void aReadOfALostChunkFailsAtOnceAndNamesFileAndNode() {
    String holder = put(1);
    world.switchOff(holder);
    restartMaster();
    world.sim.runFor(Duration.ofSeconds(3));

    CompletableFuture<ByteString> read = begin(user -> SimUser.whole(user, "/a"));
    world.sim.runUntil(read::isDone, Duration.ofMillis(500));

    assertThatThrownBy(read::join)
        .hasRootCauseMessage(
            "/a: chunk 0 is lost: no running node has a good copy; it was last on " + holder)
        .rootCause()
        .matches(failure -> ((GfsException) failure).isChunkLost());
    world.switchOn(holder);
    world.sim.runFor(Duration.ofSeconds(1));
    assertWhole();
  }

  @Test
  void aReadOutlastsTheRestartOfMasterAndOnlyHolder() {
    String holder = put(1);
    world.switchOff(holder);
    restartMaster();
    CompletableFuture<ByteString> read = begin(user -> SimUser.whole(user, "/a"));
    world.sim.runFor(Duration.ofSeconds(2));

    world.switchOn(holder);

    ByteString bytes = audit.ask(user -> read);
    assertThat(bytes).isEqualTo(WORDS);
  }
}
