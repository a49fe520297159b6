package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.SimNode;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots (§3.4), and the appends and truncations that are built on them. */
class SnapshotTest {

  /** As {@link GfsWorld} sets it. */
  private static final int CHUNK = 4 << 10;

  private final GfsWorld world = new GfsWorld(1, 5, List.of("user", "other"), "SnapshotTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final Audit other = new Audit(world, world.sim.node("other"));

  @BeforeEach
  void start() {
    world.sim.runFor(Duration.ofSeconds(1));
  }

  @AfterEach
  void end() {
    world.close();
  }

  private void put(String path, String text) {
    audit.ask(user -> user.gfs().writeString(path, text));
  }

  private String text(String path) {
    return audit.ask(user -> user.gfs().readString(path));
  }

  private static CompletionStage<FileStatus> appendTo(User user, String path, String text) {
    return Source.single(ByteString.fromString(text))
        .runWith(user.gfs().appendTo(path), user.system());
  }

  private void record(String path, String text) {
    audit.ask(user -> user.gfs().append(path, ByteString.fromString(text)));
  }

  private List<String> records(String path) {
    return audit.ask(user -> SimUser.all(user, path));
  }

  private void snapshot(String from, String to) {
    audit.ask(user -> user.gfs().snapshot(from, to));
  }

  private List<FileChunk> chunks(String path) {
    return audit.ask(user -> user.gfs().locations(path));
  }

  private Refusal refusal(Function<User, CompletionStage<?>> call) {
    return audit.ask(user -> call.apply(user).handle((value, failure) -> Outcome.why(failure)));
  }

  private <T> CompletableFuture<T> begin(String node, Function<User, CompletionStage<T>> call) {
    List<CompletionStage<T>> calls = new ArrayList<>();
    GfsWorld.on(world.sim.node(node), user -> calls.add(call.apply(user)));
    world.sim.runFor(Duration.ofMillis(100));
    return calls.get(0).toCompletableFuture();
  }

  /** The other user opens the file, and appends the text when it comes. */
  private CompletableFuture<FileStatus> beginAppend(String path, CompletionStage<String> text) {
    return begin(
        "other",
        user ->
            Source.completionStage(text)
                .map(ByteString::fromString)
                .runWith(user.gfs().appendTo(path), user.system()));
  }

  private long replicas() {
    return world.servers().stream()
        .mapToLong(server -> FoundReplica.handles(world.sim.node(server).files()).size())
        .sum();
  }

  @Test
  void aSnapshotCopiesNoChunkAndAWriteOnlyTheLastOnTheSameServers_3_4() {
    String text = "x".repeat(CHUNK + 5);
    put("/tree/in/file", text);
    snapshot("/tree", "/tree/copy");
    List<FileChunk> shared = chunks("/tree/in/file");
    assertThat(chunks("/tree/copy/in/file")).isEqualTo(shared);
    assertThat(replicas()).isEqualTo(6);

    audit.ask(user -> appendTo(user, "/tree/in/file", "more"));

    List<FileChunk> own = chunks("/tree/in/file");
    assertThat(own.get(0)).isEqualTo(shared.get(0));
    assertThat(own.get(1).handle()).isNotEqualTo(shared.get(1).handle());
    assertThat(own.get(1).nodes()).isEqualTo(shared.get(1).nodes());
    assertThat(text("/tree/in/file")).isEqualTo(text + "more");
    assertThat(text("/tree/copy/in/file")).isEqualTo(text);
  }

  @Test
  void chunksStayUntilTheLastFileThatHasThemIsGone_4_4() {
    put("/file", "text");
    snapshot("/file", "/copy");
    audit.ask(user -> user.gfs().deleteForGood("/file", false));
    world.sim.runFor(Duration.ofSeconds(4));
    assertThat(text("/copy")).isEqualTo("text");

    audit.ask(user -> user.gfs().deleteForGood("/copy", false));
    audit.awaitReplicas();
    assertThat(replicas()).isZero();
  }

  @Test
  void aWriterWithALeaseAddsNothingToTheSnapshot_3_4() {
    record("/log", "a");
    snapshot("/log", "/copy");
    record("/log", "b");
    record("/copy", "c");
    snapshot("/copy", "/third");
    record("/third", "d");

    assertThat(records("/log")).containsExactly("a", "b");
    assertThat(records("/copy")).containsExactly("a", "c");
    assertThat(records("/third")).containsExactly("a", "c", "d");
  }

  @Test
  void aFileStaysSealedThroughARestartOfTheMaster() {
    record("/log", "a");
    snapshot("/log", "/copy");
    world.sim.node(GfsWorld.MASTER).crash();
    world.sim.node(GfsWorld.MASTER).restart();
    record("/log", "b");
    assertThat(records("/copy")).containsExactly("a");
  }

  /** The reader remembers the chunk that /log has left to the snapshot. */
  @Test
  void aChunkThatWasSharedNeverGrowsEvenForItsLastFile() {
    record("/log", "a");
    snapshot("/log", "/copy");
    assertThat(other.<List<String>>ask(user -> SimUser.all(user, "/log"))).containsExactly("a");
    for (int i = 0; i < 6; i++) {
      record("/log", i + "b".repeat(900));
      record("/copy", i + "c".repeat(900));
    }
    assertThat(other.<List<String>>ask(user -> SimUser.all(user, "/log")))
        .hasSize(7)
        .isEqualTo(records("/log"));
  }

  @Test
  void anotherServerCopiesTheChunkWhereAHolderIsDown() {
    put("/file", "text");
    String down = chunks("/file").get(0).nodes().get(0);
    world.sim.node(down).crash();
    audit.ask(user -> appendTo(user, "/file", " more"));
    assertThat(chunks("/file").get(0).nodes()).hasSize(3).doesNotContain(down);
    assertThat(text("/file")).isEqualTo("text more");
  }

  @Test
  void aLostChunkFailsTheSnapshotAndHoldsUpNoOtherWriter() {
    record("/logs/lost", "a");
    chunks("/logs/lost").get(0).nodes().stream().map(world.sim::node).forEach(SimNode::crash);
    world.sim.runFor(Duration.ofSeconds(4));
    record("/logs/alive", "a");
    assertThat(refusal(user -> user.gfs().snapshot("/logs", "/copy"))).isEqualTo(Refusal.FAILED);
    Duration before = world.sim.now();
    record("/logs/alive", "b");
    assertThat(world.sim.now().minus(before)).isLessThan(Duration.ofMillis(200));
  }

  @Test
  void aCutFileHasANewIdAndALongerOneKeepsIt() {
    put("/file", "abc");
    FileStatus longer = audit.ask(user -> appendTo(user, "/file", "d"));
    FileStatus cut = audit.ask(user -> user.gfs().truncate("/file", 1));
    FileStatus continued = audit.ask(user -> appendTo(user, "/file", "e"));

    assertThat(cut.fileId()).isNotEqualTo(longer.fileId()).isEqualTo(continued.fileId());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK + 7})
  void aFileIsCutAndContinuedAtAnyLength(int length) {
    String text = "0123456789".repeat(CHUNK).substring(0, 2 * CHUNK + 7);
    put("/file", text);
    snapshot("/file", "/copy");
    assertThat(text("/file")).isEqualTo(text); // so that the client remembers the chunks

    assertThat(audit.<FileStatus>ask(user -> user.gfs().truncate("/file", length)).length())
        .isEqualTo(length);
    assertThat(text("/file")).isEqualTo(text.substring(0, length));
    other.ask(user -> appendTo(user, "/file", "ab"));
    other.ask(user -> appendTo(user, "/file", ""));
    other.ask(user -> appendTo(user, "/file", "c".repeat(CHUNK)));

    assertThat(text("/file")).isEqualTo(text.substring(0, length) + "ab" + "c".repeat(CHUNK));
    assertThat(text("/copy")).isEqualTo(text);
    audit.awaitReplicas();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSecondWriterWaitsForTheFirst(boolean masterRestarts) {
    put("/file", "a");
    CompletableFuture<String> text = new CompletableFuture<>();
    CompletableFuture<FileStatus> first = beginAppend("/file", text);
    if (masterRestarts) {
      world.sim.node(GfsWorld.MASTER).crash();
      world.sim.node(GfsWorld.MASTER).restart();
    }
    CompletableFuture<FileStatus> second = begin("user", user -> appendTo(user, "/file", "c"));
    world.sim.runFor(Duration.ofMillis(500));
    assertThat(second).isNotDone();
    assertThat(text("/file")).isEqualTo("a");

    GfsWorld.on(world.sim.node("other"), user -> text.complete("b"));
    other.ask(user -> first);
    audit.ask(user -> second);
    assertThat(text("/file")).isEqualTo("abc");
  }

  @Test
  void theNextWriterGoesOnAfterOneThatDied() {
    put("/file", "a");
    ByteString written = ByteString.fromString("b".repeat(GfsLimits.PIECE));
    CompletableFuture<FileStatus> first =
        begin(
            "other",
            user ->
                Source.single(written)
                    .concat(Source.never())
                    .runWith(user.gfs().appendTo("/file"), user.system()));
    world.sim.node("other").crash();
    assertThat(first).isNotDone();
    assertThat(replicas()).isGreaterThan(6);

    audit.ask(user -> appendTo(user, "/file", "c"));
    assertThat(text("/file")).isEqualTo("ac");
    audit.awaitReplicas();
  }

  @Test
  void aWriterThatWasSilentForTooLongFails() {
    put("/file", "a");
    CompletableFuture<String> text = new CompletableFuture<>();
    CompletableFuture<FileStatus> first = beginAppend("/file", text);
    world.sim.node("other").pause();
    audit.ask(user -> appendTo(user, "/file", "c"));
    world.sim.node("other").resume();
    GfsWorld.on(world.sim.node("other"), user -> text.complete("bb"));

    assertThat(refusal(user -> first)).isEqualTo(Refusal.NOT_FOUND);
    assertThat(text("/file")).isEqualTo("ac");
  }

  @Test
  void aFailedStreamLetsTheNextWriterInAtOnce() {
    put("/file", "a");
    CompletableFuture<String> text = new CompletableFuture<>();
    CompletableFuture<FileStatus> first = beginAppend("/file", text);
    GfsWorld.on(
        world.sim.node("other"), user -> text.completeExceptionally(new IllegalStateException()));
    Duration before = world.sim.now();
    audit.ask(user -> appendTo(user, "/file", "c"));
    assertThat(first).isCompletedExceptionally();
    assertThat(world.sim.now().minus(before)).isLessThan(Duration.ofMillis(500));
  }

  @Test
  void anAppendFollowsARenameAndFailsAfterAReplacement() {
    put("/file", "a");
    FileStatus file = audit.ask(user -> user.gfs().stat("/file"));
    audit.ask(user -> user.gfs().rename("/file", "/moved", false));
    audit.ask(
        user ->
            Source.single(ByteString.fromString("b"))
                .runWith(user.gfs().appendTo(file), user.system()));
    assertThat(text("/moved")).isEqualTo("ab");

    CompletableFuture<String> text = new CompletableFuture<>();
    CompletableFuture<FileStatus> append = beginAppend("/moved", text);
    put("/moved", "new");
    GfsWorld.on(world.sim.node("other"), user -> text.complete("c"));
    assertThat(refusal(user -> append)).isEqualTo(Refusal.NOT_FOUND);
    assertThat(text("/moved")).isEqualTo("new");
  }

  @Test
  void concatAppendsItsSourcesAndDeletesThem() {
    put("/f/a", "a");
    put("/f/b", "b".repeat(CHUNK));
    put("/f/c", "c");
    for (List<String> wrong :
        List.of(List.<String>of(), List.of("/f/a"), List.of("/f/b", "/f/b"))) {
      assertThat(refusal(user -> user.gfs().concat("/f/a", wrong))).isEqualTo(Refusal.BAD_REQUEST);
    }
    audit.ask(user -> user.gfs().concat("/f/a", List.of("/f/c", "/f/b")));
    assertThat(text("/f/a")).isEqualTo("ac" + "b".repeat(CHUNK));
    assertThat(audit.<List<FileStatus>>ask(user -> user.gfs().list("/f"))).hasSize(1);
  }

  @Test
  void wrongRequestsAreRefused() {
    put("/f/file", "text");
    record("/log", "a");
    assertThat(refusal(it -> it.gfs().snapshot("/none", "/copy"))).isEqualTo(Refusal.NOT_FOUND);
    assertThat(refusal(it -> it.gfs().snapshot("/log", "/f"))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(refusal(it -> it.gfs().snapshot("/f", "/log/f"))).isEqualTo(Refusal.NOT_A_FOLDER);
    assertThat(refusal(it -> it.gfs().snapshot("/f", "/a/../b"))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(refusal(it -> it.gfs().locations("/f"))).isEqualTo(Refusal.IS_A_FOLDER);
    assertThat(refusal(it -> appendTo(it, "/none", "x"))).isEqualTo(Refusal.NOT_FOUND);
    assertThat(refusal(it -> appendTo(it, "/f", "x"))).isEqualTo(Refusal.IS_A_FOLDER);
    assertThat(refusal(it -> appendTo(it, "/log", "x"))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(refusal(it -> it.gfs().truncate("/f/file", 5))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(refusal(it -> it.gfs().truncate("/f/file", -1))).isEqualTo(Refusal.BAD_REQUEST);
  }

  @Test
  void aSnapshotWhoseStepsEndBetweenFilesHasThemAll() {
    List<String> names = List.of("a", "b", "c", "d");
    names.forEach(name -> put("/tree/" + name, name));

    snapshot("/tree", "/copy");

    assertThat(names).map(name -> text("/copy/" + name)).isEqualTo(names);
  }
}
