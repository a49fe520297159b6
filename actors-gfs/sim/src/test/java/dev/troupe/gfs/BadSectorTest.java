package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read error is one damaged replica, unless it says nothing about the replica. */
class BadSectorTest {
  private static final Duration A_WHILE = Duration.ofSeconds(1);

  /** Longer than the master waits for a chunkserver, and for garbage. */
  private static final Duration LONG = Duration.ofSeconds(6);

  private static final int BLOCK = GfsLimits.BLOCK;

  private final GfsWorld world = new GfsWorld(1, 3, List.of("user"), "BadSectorTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private byte[] content = new byte[3_000];
  private String victim = "s1";

  @BeforeEach
  void start() {
    new Random(1).nextBytes(content);
    world.sim.runFor(A_WHILE);
  }

  @AfterEach
  void end() {
    world.close();
  }

  /** Gives the handle of the file's one chunk; the victim has a replica. */
  private long put(String path, int replication) {
    return put(path, WriteOptions.create().withReplication(replication));
  }

  private long put(String path, WriteOptions options) {
    audit.ask(
        user ->
            Source.single(ByteString.fromArray(content))
                .runWith(user.gfs().write(path, options), user.system()));
    world.chunkServers.awaitCheckpoints();
    victim = holders(path).get(0);
    List<Long> handles = FoundReplica.handles(files());
    return handles.get(handles.size() - 1);
  }

  private List<String> holders(String path) {
    return audit.ask(user -> user.gfs().locations(path)).get(0).nodes();
  }

  private SimFiles files() {
    return world.sim.node(victim).files();
  }

  private FailingFolder folder() {
    return world.folder(victim);
  }

  private static String file(long handle, boolean data) {
    return data ? FoundReplica.data(handle) : FoundReplica.log(handle);
  }

  private void restart() {
    world.sim.node(victim).crash();
    world.sim.node(victim).restart();
  }

  private void assertRead(String path) {
    assertThat(audit.ask(user -> SimUser.whole(user, path)).toArray()).isEqualTo(content);
  }

  private void readFromVictim(long handle) {
    GfsWorld.on(
        world.sim.node("user"),
        user ->
            user.network()
                .send(
                    ChunkServerSim.server(victim),
                    new GfsMessage.Read(ChunkServerSim.server("user"), 0, handle, 0, 0, 3_000)));
  }

  private void assertMended(long handle, String file) {
    world.sim.runFor(A_WHILE.multipliedBy(2));
    assertThat(folder().badReads()).isPositive();
    assertThat(folder().hasBadSector(file)).isFalse();
    assertThat(FoundReplica.of(files(), handle).intact()).isTrue();
  }

  @Test
  void aReadThatMeetsABadSectorHasTheReplicaCopied_5_2() {
    long handle = put("/a", 3);
    folder().spoil(file(handle, true), 1_000);
    readFromVictim(handle);
    assertMended(handle, file(handle, true));
    assertThat(FoundReplica.of(files(), handle).bytes()).isEqualTo(content);
  }

  @Test
  void aBadLogAtTheStartCostsOneReplica() {
    long other = put("/other", 3);
    long handle = put("/a", 3);
    long version = FoundReplica.of(files(), other).version();
    folder().spoil(file(handle, false), 40);
    restart();
    assertMended(handle, file(handle, false));
    assertThat(FoundReplica.of(files(), other).version()).isEqualTo(version);
    world.servers().stream()
        .filter(server -> !server.equals(victim))
        .forEach(server -> world.sim.node(server).crash());
    assertRead("/a");
    assertRead("/other");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAppendThatMeetsABadSectorGoesOnAndHasTheReplicaCopied(boolean data) {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("a")));
    world.chunkServers.awaitCheckpoints();
    long handle = FoundReplica.handles(files()).get(0);
    folder().spoil(file(handle, data), 5);
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("b")));
    assertMended(handle, file(handle, data));
    List<String> records = audit.ask(user -> SimUser.all(user, "/log"));
    assertThat(records).containsExactly("a", "b");
  }

  @Test
  void aCopyThatMeetsABadSectorTurnsToTheOtherSource() {
    long handle = put("/a", 3);
    for (String server : List.of("s1", "s2")) {
      world.folder(server).spoil(file(handle, true), 1_000);
    }
    world.sim.node("s3").crash();
    victim = "s1";
    readFromVictim(handle);
    world.sim.runFor(A_WHILE.multipliedBy(2));
    assertThat(holders("/a")).as("nobody but the copy has read s2").containsExactly("s3");

    world.sim.node("s3").restart();
    audit.awaitReplicas();
    assertRead("/a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLastReplicaIsKeptAndServesWhenItCanBeReadAgain(boolean data) {
    long handle = put("/a", 1);
    folder().block(file(handle, data), 40);
    restart();
    world.sim.runFor(A_WHILE);
    readFromVictim(handle);
    world.sim.runFor(LONG);
    assertThat(FoundReplica.of(files(), handle).bytes()).isEqualTo(content);
    assertThat(folder().badReads()).as("the disk is spared").isBetween(2L, 12L);

    // The master would also learn the version from the refusal of its order to delete the replica.
    world.lose((to, message) -> message instanceof GfsMessage.ReplicaDone);
    folder().unblock(file(handle, data));
    world.sim.runFor(LONG);

    assertThat(holders("/a")).containsExactly(victim);
    assertRead("/a");
  }

  /** Writes /a with three blocks, at a time when the master awaits no more reports. */
  private long putBlocks(int replication) {
    world.sim.runFor(LONG);
    content = new byte[3 * BLOCK];
    new Random(2).nextBytes(content);
    return put("/a", WriteOptions.create().withReplication(replication).withChunkSize(4 * BLOCK));
  }

  private static CompletionStage<ByteString> block(GfsWorld.User user, int block) {
    return user.gfs()
        .read("/a", (long) block * BLOCK, BLOCK)
        .runFold(ByteString.emptyByteString(), ByteString::concat, user.system());
  }

  private void assertBlock(int block) {
    assertThat(audit.ask(user -> block(user, block)).toArray())
        .isEqualTo(Arrays.copyOfRange(content, block * BLOCK, (block + 1) * BLOCK));
  }

  /** Gives the failure of a read, once the master has heard of the damage that it has met. */
  private GfsException failsSoon(Function<GfsWorld.User, CompletionStage<?>> read) {
    Duration began = world.sim.now();
    Throwable failure = audit.ask(user -> read.apply(user).handle((value, failed) -> failed));
    assertThat(world.sim.now().minus(began)).isLessThan(A_WHILE);
    assertThat(failure).isNotNull();
    world.sim.runFor(A_WHILE);
    return (GfsException) (failure instanceof GfsException ? failure : failure.getCause());
  }

  @Test
  void aBadSectorInTheLastReplicaCostsOneBlock() {
    long handle = putBlocks(1);
    folder().spoil(file(handle, true), BLOCK + 1_000);
    assertThat(failsSoon(user -> block(user, 1))).hasMessageContainingAll("/a", victim);

    assertBlock(0);
    assertBlock(2);
    GfsException failure = failsSoon(user -> block(user, 1));
    assertThat(failure).hasMessageContainingAll("/a", "last on " + victim, FailingFolder.EIO);
    assertThat(failure.isChunkLost()).isTrue();
    assertThat(holders("/a")).isEmpty();
  }

  @Test
  void replicasThatAreDamagedInDifferentBlocksGiveEachBlock() {
    long handle = putBlocks(2);
    for (String server : holders("/a")) {
      world.folder(server).spoil(file(handle, true), server.equals(victim) ? 0 : 2 * BLOCK);
    }
    failsSoon(user -> SimUser.whole(user, "/a"));
    assertThat(holders("/a")).isEmpty();

    for (int block = 0; block < 3; block++) {
      assertBlock(block);
    }
  }

  @Test
  void aReplicaWhoseChecksumsCannotBeReadServesNothing() {
    long handle = putBlocks(1);
    folder().block(file(handle, false), 40);
    restart();
    world.sim.runFor(A_WHILE);

    assertThat(failsSoon(user -> block(user, 0))).hasMessageEndingWith("last on " + victim);
  }

  @Test
  void aDamagedReplicaThatIsStaleServesNothing() {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("a")));
    world.chunkServers.awaitCheckpoints();
    long handle = FoundReplica.handles(files()).get(0);
    world.sim.node(victim).crash();
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("b")));
    world.servers().forEach(server -> world.sim.node(server).crash());
    files().lose(file(handle, true));
    world.sim.node(victim).restart();
    world.sim.runFor(LONG);

    assertThat(failsSoon(user -> SimUser.all(user, "/log")))
        .hasMessageContaining("chunk 0 is lost")
        .as("no replica was asked")
        .hasMessageEndingWith("s2, s3");
  }

  @Test
  void aDamagedReplicaThatIsTornDoesNotTellWhereTheRecordsEnd() throws IOException {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("a")));
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("b")));
    world.chunkServers.awaitCheckpoints();
    long handle = FoundReplica.handles(files()).get(0);
    world.servers().forEach(server -> world.sim.node(server).crash());
    FoundReplica.shortenLog(files(), handle, 1);
    // More than a crash leaves behind, so the replica is damaged although its blocks pass.
    files().append(file(handle, true), new byte[ChunkStore.BATCH]);
    world.sim.node(victim).restart();
    world.sim.runFor(LONG);

    assertThat(failsSoon(user -> SimUser.all(user, "/log")).isChunkLost()).isTrue();
  }

  @Test
  void aLackOfFileDescriptorsCostsNoReplica() {
    assertKeptThrough(FailingFolder.EMFILE, LONG);
  }

  @Test
  void aFolderThatIsAwayForAMomentCostsNoReplica() {
    assertKeptThrough(FailingFolder.EIO, A_WHILE);
  }

  private void assertKeptThrough(String error, Duration time) {
    long handle = put("/a", 2);
    long version = FoundReplica.of(files(), handle).version();
    folder().outage(error);
    readFromVictim(handle);
    world.sim.runFor(time);
    folder().outage(null);
    world.sim.runFor(LONG);
    assertThat(holders("/a")).contains(victim);
    assertThat(FoundReplica.of(files(), handle).version()).isEqualTo(version);
  }

  @Test
  void theReplicasOfAFolderThatStaysAwayAreMadeElsewhere() {
    put("/a", 2);
    folder().outage(FailingFolder.EIO);
    world.sim.runFor(LONG);
    assertThat(holders("/a")).hasSize(2).doesNotContain(victim);
    assertRead("/a");
  }

  @Test
  void aReaderOfWholeBlocksTakesNoFlippedBit_5_2() throws IOException {
    long handle = putBlocks(1);
    files().rot(file(handle, true), BLOCK + 1_000);

    assertThat(failsSoon(user -> SimUser.whole(user, "/a"))).hasMessageContainingAll("/a", victim);
  }
}
