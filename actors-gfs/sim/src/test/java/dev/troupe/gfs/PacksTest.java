package dev.troupe.gfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Small files that share chunks, case by case. */
class PacksTest {

  /** Longer than a pack takes to lose its deleted files, to close, to be compacted and to go. */
  private static final Duration SETTLED = Duration.ofSeconds(10);

  private final GfsWorld world =
      new GfsWorld(1, 4, List.of("user", "other"), "PacksTest", SimPackers.SETTINGS);
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final Audit other = new Audit(world, world.sim.node("other"));

  @BeforeEach
  void start() {
    world.sim.network().usual(world.sim.network().usual().withDrop(0));
    world.sim.runFor(Duration.ofSeconds(1));
  }

  @AfterEach
  void end() {
    world.close();
  }

  private static String textOf(String path) {
    return (path + "-").repeat(500).substring(0, 500);
  }

  private void put(String... paths) {
    for (String path : paths) {
      audit.ask(user -> user.gfs().writeString(path, textOf(path)));
    }
  }

  private void delete(String... paths) {
    for (String path : paths) {
      audit.ask(user -> user.gfs().deleteForGood(path, false));
    }
  }

  private String text(String path) {
    return audit.ask(user -> user.gfs().readString(path));
  }

  private void mustBeWhole(String... paths) {
    assertThat(paths).allSatisfy(path -> assertThat(text(path)).isEqualTo(textOf(path)));
  }

  private FileStatus stat(String path) {
    return audit.ask(user -> user.gfs().stat(path));
  }

  private FileChunk chunk(String path) {
    return other.ask(user -> user.gfs().locations(path)).get(0);
  }

  private Set<Long> handlesOnDisks() {
    Set<Long> handles = new TreeSet<>();
    world
        .servers()
        .forEach(server -> handles.addAll(FoundReplica.handles(world.sim.node(server).files())));
    return handles;
  }

  private static CompletionStage<FileStatus> write(
      User user, String path, int bytes, WriteOptions options) {
    return Source.single(ByteString.fromArray(new byte[bytes]))
        .runWith(user.gfs().write(path, options), user.system());
  }

  private static Refusal refusal(Audit who, Function<User, CompletionStage<?>> call) {
    return who.ask(user -> call.apply(user).handle((value, failure) -> Outcome.why(failure)));
  }

  @Test
  void smallFilesShareOneChunkAndLookLikeAnyOther() {
    put("/a", "/b", "/c");
    assertThat(handlesOnDisks()).hasSize(1);
    assertThat(List.of(chunk("/a"), chunk("/b"), chunk("/c")))
        .extracting(FileChunk::start)
        .containsExactly(0L, 500L, 1_000L);
    mustBeWhole("/a", "/b", "/c");
    FileStatus file = stat("/b");
    assertThat(file)
        .extracting(
            FileStatus::kind,
            FileStatus::length,
            FileStatus::chunks,
            FileStatus::chunkSize,
            FileStatus::replication)
        .containsExactly(FileKind.PLAIN, 500L, 1, 4_096L, 3);
    assertThat(audit.ask(user -> user.gfs().list("/")).get(1)).isEqualTo(file);
    assertThat(audit.ask(user -> user.gfs().readAt(file, 490, 100)).utf8String())
        .isEqualTo(textOf("/b").substring(490));
    StringBuilder seen = new StringBuilder();
    audit.ask(user -> user.gfs().scan(file, 1, 7, bytes -> seen.append(UTF_8.decode(bytes))));
    assertThat(seen).hasToString("b-/b-/b");
    var own = audit.ask(user -> user.gfs().ownReplica(file, 0));
    assertThat(own).isEmpty();
  }

  @Test
  void onlyFilesThatFitAndWantTheUsualReplicasArePacked() {
    WriteOptions usual = WriteOptions.create();
    audit.ask(user -> write(user, "/full", 2_048, usual));
    audit.ask(user -> write(user, "/named", 100, usual.withReplication(3).withChunkSize(1 << 20)));
    audit.ask(user -> write(user, "/large", 2_049, usual));
    audit.ask(user -> write(user, "/empty", 0, usual));
    audit.ask(user -> write(user, "/two", 100, usual.withReplication(2)));
    audit.ask(user -> write(user, "/cut", 1_500, usual.withChunkSize(1_024)));
    assertThat(audit.packs().values())
        .singleElement()
        .satisfies(
            ranges -> assertThat(ranges).extracting(PackRange::length).containsExactly(2_048, 100));
    assertThat(stat("/named").chunkSize()).isEqualTo(1 << 20);
    assertThat(refusal(audit, user -> write(user, "/bad", 1, usual.withChunkSize(5))))
        .isEqualTo(Refusal.BAD_REQUEST);
    assertThat(refusal(audit, user -> write(user, "/full", 1, usual)))
        .isEqualTo(Refusal.ALREADY_EXISTS);
  }

  @Test
  void filesThatComeTogetherFillOnePackAfterTheOther() {
    List<String> paths = IntStream.range(0, 40).mapToObj(i -> "/f" + i).toList();
    audit.ask(
        user ->
            CompletableFuture.allOf(
                paths.stream()
                    .map(path -> user.gfs().writeString(path, textOf(path)).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));
    assertThat(handlesOnDisks()).hasSize(3);
    assertThat(world.watch.exercised().byName().get("writes")).isLessThan(8);
    mustBeWhole(paths.toArray(String[]::new));
  }

  @Test
  void anotherClientPublishesADraftOnceAndOnlyWhileThePackIsOpen() {
    put("/first");
    byte[] bytes = textOf("/a").getBytes(UTF_8);
    FileStatus draft = audit.ask(user -> user.gfs().writeDraft("/a", bytes, WriteOptions.create()));
    FileStatus late = audit.ask(user -> user.gfs().writeDraft("/b", bytes, WriteOptions.create()));
    other.ask(user -> user.gfs().publishDraft(draft, "/a", false));
    mustBeWhole("/a");
    assertThat(refusal(other, user -> user.gfs().publishDraft(draft, "/again", false)))
        .isEqualTo(Refusal.NOT_FOUND);
    world.sim.runFor(SETTLED);
    assertThat(refusal(other, user -> user.gfs().publishDraft(late, "/b", false)))
        .isEqualTo(Refusal.NOT_FOUND);
  }

  @Test
  void aFileWhosePackClosesBeforeItsPublicationGetsAChunk() {
    put("/first");
    Duration until = world.sim.now().plusSeconds(5);
    world.lose(
        (to, message) ->
            message instanceof PackMessage.PublishPacked && world.sim.now().compareTo(until) < 0);
    put("/a");
    mustBeWhole("/a");
    assertThat(chunk("/a").handle()).isNotEqualTo(chunk("/first").handle());
  }

  @Test
  void anObjectWhosePackClosesFailsInAWayThatClientsRepeat() {
    audit.ask(user -> user.gfs().objects().createBucket("/b", ObjectMetadata.NONE));
    Duration until = world.sim.now().plusSeconds(5);
    world.lose(
        (to, message) ->
            message instanceof ObjectMessage.PutObject && world.sim.now().compareTo(until) < 0);
    assertThat(refusal(audit, user -> putObject(user, "k", "text"))).isEqualTo(Refusal.FAILED);
    object("k", "text");
    assertThat(text("/b/k")).isEqualTo("text");
  }

  @Test
  void aFileGetsAChunkWhileNoReplicaOfThePackAnswers() {
    put("/first");
    chunk("/first").nodes().forEach(world::switchOff);
    put("/a");
    mustBeWhole("/a");
  }

  @Test
  void aChangedFileLeavesItsPackAndKeepsItsId() {
    put("/a", "/b", "/c", "/d");
    FileStatus before = stat("/a");
    mustBeWhole("/a");
    FileStatus longer =
        other.ask(
            user ->
                Source.single(ByteString.fromString("more"))
                    .runWith(user.gfs().appendTo("/a"), user.system()));
    assertThat(longer.fileId()).isEqualTo(before.fileId());
    // This client remembers the range, behind which /b begins.
    assertThat(audit.ask(user -> user.gfs().readAt(longer, 0, 1_000)).utf8String())
        .isEqualTo(textOf("/a") + "more");

    other.ask(user -> user.gfs().truncate("/b", 3));
    assertThat(text("/b")).isEqualTo("/b-");

    FileStatus c = stat("/c");
    other.ask(user -> user.gfs().setReplication("/c", 3));
    assertThat(chunk("/c").start()).isEqualTo(1_000);
    other.ask(user -> user.gfs().setReplication("/c", 4));
    assertThat(stat("/c").modifiedMillis()).isEqualTo(c.modifiedMillis());
    audit.awaitReplicas();
    assertThat(chunk("/c").nodes()).hasSize(4);
    mustBeWhole("/c", "/d");
  }

  @Test
  void copiesOfObjectsShareARangeAndAJoinUnpacksItsParts() {
    audit.ask(user -> user.gfs().objects().createBucket("/b", ObjectMetadata.NONE));
    StoredObject one = object("1", "x".repeat(1_024));
    StoredObject two = object("2", "tail");
    audit.ask(
        user ->
            user.gfs()
                .objects()
                .copy(two, new ObjectKey("/b", "copy"), Condition.NONE, ObjectMetadata.NONE));
    assertThat(chunk("/b/copy")).isEqualTo(chunk("/b/2"));
    assertThat(handlesOnDisks()).hasSize(1);
    audit.ask(
        user ->
            user.gfs()
                .objects()
                .join(
                    List.of(one, two),
                    "",
                    new ObjectKey("/b", "all"),
                    Condition.NONE,
                    ObjectMetadata.NONE));
    assertThat(text("/b/all")).isEqualTo("x".repeat(1_024) + "tail");
    assertThat(text("/b/copy")).isEqualTo("tail");
  }

  private StoredObject object(String key, String text) {
    return audit.ask(user -> putObject(user, key, text));
  }

  private static CompletionStage<StoredObject> putObject(User user, String key, String text) {
    return user.gfs()
        .objects()
        .put(
            new ObjectKey("/b", key),
            Condition.NONE,
            ByteString.fromString(text),
            ObjectMetadata.NONE);
  }

  @Test
  void aPackGoesWithItsLastFile() {
    put("/a", "/b");
    audit.ask(user -> user.gfs().snapshot("/b", "/copy"));
    delete("/a", "/b");
    world.sim.runFor(SETTLED);
    assertThat(text("/copy")).isEqualTo(textOf("/b"));
    delete("/copy");
    world.sim.runFor(SETTLED);
    assertThat(handlesOnDisks()).isEmpty();
  }

  @Test
  void compactionKeepsSharedRangesSharedAndReadersFindTheNewPlace() {
    put("/a", "/b", "/c", "/d", "/e");
    audit.ask(user -> user.gfs().snapshot("/d", "/copy"));
    FileStatus b = stat("/b");
    mustBeWhole("/b");
    Set<Long> before = handlesOnDisks();
    delete("/a", "/c", "/e");
    world.sim.runFor(SETTLED);
    assertThat(handlesOnDisks()).hasSize(1).doesNotContainAnyElementsOf(before);
    assertThat(List.of(chunk("/b"), chunk("/d"), chunk("/copy")))
        .extracting(FileChunk::start)
        .containsExactly(0L, 500L, 500L);
    assertThat(audit.ask(user -> user.gfs().readAt(b, 0, 500)).utf8String())
        .isEqualTo(textOf("/b"));
    assertThat(stat("/b")).isEqualTo(b);
    mustBeWhole("/d");
  }

  @Test
  void compactionCostsAFileNoReplica() {
    put("/a", "/b", "/c");
    FileChunk before = chunk("/b");
    List<String> away = before.nodes().subList(0, 2);
    List<String> others =
        world.servers().stream().filter(server -> !before.nodes().contains(server)).toList();
    others.forEach(world::switchOff);
    away.forEach(world::switchOff);
    delete("/a", "/c");
    world.sim.runFor(SETTLED);
    assertThat(chunk("/b").handle()).isEqualTo(before.handle());
    away.forEach(world::switchOn);
    world.sim.runFor(SETTLED);
    assertThat(chunk("/b").handle()).isNotEqualTo(before.handle());
    mustBeWhole("/b");
  }

  @Test
  void compactionFreesRoomOnFullDisks() {
    put("/a", "/b", "/c", "/d", "/e");
    Set<Long> before = handlesOnDisks();
    world.chunkServers.configure("kept-free = 64 MiB");
    audit.startAllAgain();
    world.sim.runFor(SETTLED);
    assertThat(refusal(audit, user -> write(user, "/more", 1, WriteOptions.create())))
        .isEqualTo(Refusal.NO_ROOM);
    delete("/a", "/c", "/d", "/e");
    world.sim.runFor(SETTLED.multipliedBy(2));
    assertThat(handlesOnDisks()).hasSize(1).doesNotContainAnyElementsOf(before);
    assertThat(chunk("/b").nodes()).hasSize(3);
    mustBeWhole("/b");
  }

  @Test
  void thePacksOfManyShortWritersAreMerged() {
    List<String> paths = IntStream.range(0, 8).mapToObj(i -> "/f" + i).toList();
    for (String path : paths) {
      put(path);
      world.sim.runFor(Duration.ofMillis(600));
    }
    assertThat(handlesOnDisks()).hasSize(8);
    world.sim.runFor(SETTLED);
    assertThat(handlesOnDisks()).hasSize(1);
    mustBeWhole(paths.toArray(String[]::new));
  }

  @Test
  void aCheckNamesTheFilesOfALostPackAndTheirDeletionLetsItsNodeLeave() {
    put("/a", "/b");
    List<String> holders = chunk("/a").nodes();
    holders.forEach(world::switchOff);
    world.sim.runFor(Duration.ofSeconds(4));
    List<CheckedFiles> steps =
        audit.ask(user -> user.gfs().check("/").runWith(Sink.seq(), user.system()));
    assertThat(steps.get(0).unhealthy())
        .extracting(FileHealth::path, FileHealth::lost)
        .containsExactly(tuple("/a", 1), tuple("/b", 1));
    assertThat(retire(holders.get(0)).obstacle()).contains("of /a, /b");
    audit.ask(user -> user.gfs().delete("/a", false));
    assertThat(retire(holders.get(0)).obstacle()).contains("of /b:");
    audit.ask(user -> user.gfs().delete("/b", false));
    assertThat(retire(holders.get(0)).mayLeave()).isTrue();
  }

  private Retirement retire(String node) {
    audit.ask(user -> user.gfs().retire(node));
    world.sim.runFor(Duration.ofMillis(400));
    return audit.ask(user -> user.gfs().retire(node));
  }

  @Test
  void noVersionCutsAPackBelowItsFiles() {
    put("/a", "/b");
    world.sim.runFor(SETTLED);
    FileChunk pack = chunk("/a");
    long handle = HexFormat.fromHexDigitsToLong(pack.handle());
    // A disk that comes back from an older copy has the version, and no sign of its loss.
    SimNode node = world.sim.node(pack.nodes().get(0));
    world.lose(
        (to, message) ->
            message instanceof GfsMessage.ReplicaDone done
                && done.server().equals(node.name())
                && done.length() == 1_000
                && answerShort(done));
    world.switchOff(pack.nodes().get(1));
    world.sim.runFor(SETTLED);
    assertThat(FoundReplica.of(world.sim.node(pack.nodes().get(2)).files(), handle).bytes())
        .hasSize(1_000);
    mustBeWhole("/a", "/b");
  }

  private boolean answerShort(GfsMessage.ReplicaDone done) {
    GfsMessage shorter =
        new GfsMessage.ReplicaDone(
            done.server(), done.id(), done.handle(), done.version(), 500, false, null, "");
    world.sim.schedule(
        Duration.ofMillis(1),
        () ->
            GfsWorld.on(
                world.sim.node("other"),
                user ->
                    user.network()
                        .send(
                            SimulatedNetwork.address(GfsWorld.MASTER, GfsActors.MASTER), shorter)));
    return true;
  }
}
