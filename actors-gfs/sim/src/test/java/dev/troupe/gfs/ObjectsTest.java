package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectException;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectPage;
import dev.troupe.gfs.objects.ObjectProblem;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.objects.StoredObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Objects beside the rest of GFS, with the real master, chunkservers and client. */
class ObjectsTest {
  private static final ObjectMetadata METADATA =
      new ObjectMetadata("tag", Map.of("crc", "1"), Map.of("type", "text"));

  private final GfsWorld world =
      new GfsWorld(1, 3, List.of("user"), "ObjectsTest", "troupe.gfs.master.snapshot-events = 10");
  private final Audit audit = new Audit(world, world.sim.node("user"));

  ObjectsTest() {
    ask(objects -> objects.createBucket("/b", ObjectMetadata.NONE));
  }

  @AfterEach
  void end() {
    world.close();
  }

  private <T> T ask(Function<ObjectStore, CompletionStage<T>> call) {
    return audit.ask(user -> call.apply(user.gfs().objects()));
  }

  private ObjectProblem problem(Function<ObjectStore, CompletionStage<?>> call) {
    return ask(
        objects ->
            call.apply(objects)
                .handle(
                    (none, why) ->
                        why == null ? null : ((ObjectException) why.getCause()).problem()));
  }

  private static ObjectKey key(String key) {
    return new ObjectKey("/b", key);
  }

  private static ByteString bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return ByteString.fromArray(bytes);
  }

  private StoredObject put(String key, int length) {
    return ask(objects -> objects.put(key(key), Condition.NONE, bytes(length), METADATA));
  }

  private StoredObject head(String key) {
    return ask(objects -> objects.head(key(key)));
  }

  private void append(String key, int length) {
    audit.ask(
        user ->
            Source.single(bytes(length))
                .runWith(user.gfs().appendTo(key(key).path()), user.system()));
  }

  private static CompletionStage<ByteString> whole(User user, Source<ByteString, ?> bytes) {
    return bytes.runFold(ByteString.emptyByteString(), ByteString::concat, user.system());
  }

  private void restartMaster() {
    world.sim.node(GfsWorld.MASTER).crash();
    world.sim.node(GfsWorld.MASTER).restart();
  }

  @Test
  void metadataStayThroughRenameSnapshotUndeleteAndCheckpoint() {
    put("a/", 0);
    put("a/x", 10);
    audit.ask(user -> user.gfs().rename("/b/a", "/b/moved", false));
    audit.ask(user -> user.gfs().snapshot("/b/moved", "/b/copy"));
    audit.ask(user -> user.gfs().delete("/b/moved", true));
    audit.ask(user -> user.gfs().undelete("/b/moved"));
    IntStream.range(0, 20).forEach(i -> put("other", 0));
    world.sim.runFor(Duration.ofSeconds(1));
    restartMaster();
    assertThat(List.of("moved/", "moved/x", "copy/", "copy/x"))
        .allSatisfy(key -> assertThat(head(key).metadata()).isEqualTo(METADATA));
  }

  @Test
  void otherBytesClearEtagAndChecksumButKeepTheHeaders() {
    StoredObject before = put("longer", 10);
    append("longer", 0);
    assertThat(head("longer").metadata()).isEqualTo(METADATA);
    append("longer", 5);
    assertThat(head("longer").metadata()).isEqualTo(METADATA.afterChange());
    assertThat(problem(objects -> objects.copy(before, key("copy"), Condition.NONE, METADATA)))
        .isEqualTo(ObjectProblem.SOURCE_CHANGED);

    Condition same = Condition.matching(head("longer").etag());
    append("longer", 5);
    assertThat(problem(objects -> objects.delete(key("longer"), same)))
        .isEqualTo(ObjectProblem.PRECONDITION_FAILED);

    put("shorter", 10);
    audit.ask(user -> user.gfs().truncate("/b/shorter", 3));
    assertThat(head("shorter").metadata()).isEqualTo(METADATA.afterChange());
  }

  @Test
  void equalPartsKeepTheirChunksInAFileLikeAnyOther() {
    List<StoredObject> parts = List.of(put("u/1", 1_500), put("u/2", 1_500), put("u/3", 7));
    Set<Long> handles = audit.paths().keySet();
    ask(objects -> objects.join(parts, "/b/u", key("whole"), Condition.NONE, METADATA));
    assertThat(audit.paths())
        .containsOnlyKeys(handles)
        .allSatisfy((handle, path) -> assertThat(path).isEqualTo("/b/whole"));
    append("whole", 2_000);
    audit.awaitReplicas();
    ByteString read = audit.ask(user -> whole(user, user.gfs().read("/b/whole")));
    assertThat(read)
        .isEqualTo(bytes(1_500).concat(bytes(1_500)).concat(bytes(7)).concat(bytes(2_000)));
  }

  @Test
  void aPartThatIsJoinedWhileItIsCopiedGetsItsReplicaFromThatCopy() {
    StoredObject last = put("u/2", 7);
    StoredObject first = put("u/1", 1_500);
    world.addServer();
    Set<Long> versions = new TreeSet<>();
    AtomicBoolean held = new AtomicBoolean(true);
    world.lose(
        (to, message) -> {
          if (message instanceof GfsMessage.TakeVersion order) {
            versions.add(order.version());
            return held.get();
          }
          return false;
        });
    audit.ask(user -> user.gfs().setReplication("/b/u/2", 4));
    world.sim.runUntil(() -> !versions.isEmpty(), Duration.ofSeconds(10));
    ask(
        objects ->
            objects.join(List.of(first, last), "/b/u", key("whole"), Condition.NONE, METADATA));
    held.set(false);
    world.sim.runFor(Duration.ofMillis(400));
    FileStatus whole = head("whole").file();
    assertThat(audit.ask(user -> user.gfs().versions(whole)).get(1))
        .isEqualTo(versions.iterator().next());
  }

  @Test
  void aSlowReaderOutlastsTheDeletionAndTheMasterAndThenTheRoomIsFree() {
    StoredObject object = put("a", 100_000);
    ask(objects -> objects.delete(key("a"), Condition.NONE));
    world.sim.schedule(Duration.ofMillis(3_300), this::restartMaster);
    ByteString read =
        audit.ask(
            user ->
                whole(
                    user,
                    user.gfs()
                        .objects()
                        .read(object, 0, Long.MAX_VALUE)
                        .initialDelay(Duration.ofSeconds(5))));
    assertThat(read).isEqualTo(bytes(100_000));
    audit.awaitReplicas();
  }

  @Test
  void whatCannotBeHeldLeavesNothing() {
    for (String bad :
        List.of("a//b", "/a", "/", "a//", "a/../b", "a\nb", "x".repeat(256), "bytes/")) {
      assertThat(problem(objects -> objects.put(key(bad), Condition.NONE, bytes(1), METADATA)))
          .as(bad)
          .isEqualTo(ObjectProblem.BAD_KEY);
    }
    ObjectMetadata large =
        new ObjectMetadata("", Map.of(), Map.of("a", "x".repeat(ObjectMetadata.MAX_BYTES)));
    assertThat(problem(objects -> objects.put(key("a"), Condition.NONE, bytes(1), large)))
        .isEqualTo(ObjectProblem.METADATA_TOO_LARGE);
    Supplier<ObjectMetadata> failing =
        () -> {
          throw new IllegalStateException("wrong checksum");
        };
    Throwable failure =
        audit.ask(
            user ->
                Source.single(bytes(9))
                    .runWith(
                        user.gfs().objects().put(key("a"), Condition.NONE, 0, failing),
                        user.system())
                    .handle((none, why) -> why));
    assertThat(failure).hasRootCauseMessage("wrong checksum");
    ask(objects -> objects.deleteBucket("/b"));
    audit.awaitReplicas();
    assertThat(world.sim.now()).as("before the draft-timeout").isLessThan(Duration.ofSeconds(8));
  }

  @Test
  void aPageWithMuchMetadataComesWholeInSeveralAnswers() {
    ObjectMetadata large = new ObjectMetadata("", Map.of(), Map.of("a", "x".repeat(8_000)));
    List<String> keys = IntStream.range(10, 50).mapToObj(i -> "k" + i).toList();
    keys.forEach(key -> ask(objects -> objects.put(key(key), Condition.NONE, bytes(0), large)));
    ObjectPage page = ask(objects -> objects.list(new ListQuery("/b", "", "", "", 39, true)));
    assertThat(page.objects()).map(StoredObject::key).isEqualTo(keys.subList(0, 39));
    assertThat(page.next()).contains("k48");
  }

  @Test
  void aSmallGetAsksTheMasterOnce() {
    put("a", 1_000);
    List<Object> requests = new ArrayList<>();
    world.lose(
        (to, message) -> message instanceof GfsMessage.MasterRequest && !requests.add(message));
    FileStatus file = head("a").file();
    audit.ask(user -> user.gfs().readAt(file, 0, 1_000));
    assertThat(requests).hasSize(1);
  }
}
