package dev.troupe.gfs.master.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.ListFolder;
import dev.troupe.gfs.GfsMessage.Listing;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Rename;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.PackedListing;
import dev.troupe.gfs.protocol.GfsEvent;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The namespace and what may be done with it (§4.1), without actors. */
class NamespaceTest {

  private static final GfsSettings SETTINGS = GfsSettings.of(ConfigFactory.load());

  private Metadata state = Metadata.EMPTY;
  private long millis = 1_000;

  private Answer take(Decision decision) {
    state = state.after(new GfsEvent.Batch(millis, decision.events()));
    return decision.answer();
  }

  private Answer mkdir(String path) {
    return take(NamespaceRules.makeFolder(state.names(), new MakeFolder(null, 1, path)));
  }

  private Answer put(String path, boolean overwrite) {
    long id = state.nextFileId();
    take(FileRules.openDraft(SETTINGS, new GfsMessage.OpenDraft(null, 1, 0, 0), id, millis));
    return take(
        FileRules.publish(state.names(), new Publish(null, 1, id, path, 0, overwrite), millis));
  }

  private Answer rename(String from, String to, boolean overwrite) {
    return take(NamespaceRules.rename(state.names(), new Rename(null, 1, from, to, overwrite)));
  }

  private Answer delete(String path, boolean recursive) {
    return take(NamespaceRules.delete(state.names(), new Delete(null, 1, path, recursive)));
  }

  private Answer stat(String path) {
    return Reads.stat(state.names(), new Stat(null, 1, path));
  }

  private Listing list(String path, String after, int max) {
    return PackedListing.of(
        Reads.list(state.names(), new ListFolder(null, 1, path, after, max, true)));
  }

  private List<String> all(String path) {
    return list(path, "", 1000).files().stream().map(FileStatus::path).toList();
  }

  private static Refusal why(Answer answer) {
    return answer instanceof Refused refused ? refused.why() : null;
  }

  @Test
  void foldersAreMadeWithThoseAboveThem() {
    assertThat(mkdir("/a/b c/ü")).isEqualTo(new Done(1));
    assertThat(all("/")).containsExactly("/a");
    assertThat(all("/a/b c/")).containsExactly("/a/b c/ü");
    assertThat(mkdir("/a/b c")).isEqualTo(new Done(1));
    assertThat(mkdir("/")).isEqualTo(new Done(1));
    assertThat(state.names().folders()).isEqualTo(3);
  }

  @Test
  void aListingIsSortedByNameAndDoesNotShowWhatIsDeeper() {
    for (String path : List.of("/a/b", "/a/b-c", "/a/b/x", "/a/b/x/y", "/a!", "/a/B", "/ab")) {
      mkdir(path);
    }
    assertThat(all("/")).containsExactly("/a", "/a!", "/ab");
    assertThat(all("/a")).containsExactly("/a/B", "/a/b", "/a/b-c");
    Listing page = list("/a", "B", 1);
    assertThat(page.files()).extracting(FileStatus::path).containsExactly("/a/b");
    assertThat(page.more()).isTrue();
    assertThat(list("/a", "b", 1).more()).isFalse();
  }

  @Test
  void aFileIsInNobodysWay() {
    assertThat(put("/a/f", false)).isInstanceOf(Status.class);
    assertThat(why(put("/a/f", false))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(put("/a/f", true)).isInstanceOf(Status.class);
    assertThat(why(put("/a", true))).isEqualTo(Refusal.IS_A_FOLDER);
    assertThat(why(put("/", true))).isEqualTo(Refusal.IS_A_FOLDER);
    assertThat(why(put("/a/f/g", true))).isEqualTo(Refusal.NOT_A_FOLDER);
    assertThat(why(mkdir("/a/f"))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(why(mkdir("/a/f/g"))).isEqualTo(Refusal.NOT_A_FOLDER);
    assertThat(list("/a/f", "", 5).files()).extracting(FileStatus::path).containsExactly("/a/f");
  }

  @Test
  void aFolderIsDeletedWithAllThatIsInItOrNotAtAll() {
    mkdir("/a/b");
    put("/a/b/f", false);
    put("/a/g", false);
    mkdir("/ab");
    assertThat(why(delete("/a", false))).isEqualTo(Refusal.NOT_EMPTY);
    assertThat(delete("/a", true)).isEqualTo(new Done(1));
    assertThat(all("/")).containsExactly("/ab");
    assertThat(state.names().namedFiles()).isZero();
    assertThat(state.names().folders()).isEqualTo(1);
    assertThat(state.names().files().after(0)).hasSize(2).allMatch(FileEntry::isDeleted);
    assertThat(why(delete("/a", true))).isEqualTo(Refusal.NOT_FOUND);
    assertThat(why(delete("/", true))).isEqualTo(Refusal.BAD_REQUEST);
  }

  @Test
  void aFolderMovesWithAllThatIsInIt() {
    mkdir("/a/b/c");
    put("/a/b/f", false);
    put("/a/b/c/g", false);
    put("/a/bx", false);
    mkdir("/z");
    assertThat(rename("/a/b", "/z/new", false)).isEqualTo(new Done(1));
    assertThat(all("/a")).containsExactly("/a/bx");
    assertThat(all("/z/new")).containsExactly("/z/new/c", "/z/new/f");
    assertThat(((Status) stat("/z/new/c/g")).file().path()).isEqualTo("/z/new/c/g");
    assertThat(rename("/z/new", "/top", false)).isEqualTo(new Done(1));
    assertThat(all("/top/c")).containsExactly("/top/c/g");
  }

  @Test
  void whatCannotMoveSaysWhy() {
    mkdir("/a/b");
    put("/f", false);
    put("/g", false);
    assertThat(why(rename("/a", "/a/b/c", false))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(why(rename("/", "/x", false))).isEqualTo(Refusal.BAD_REQUEST);
    assertThat(why(rename("/none", "/x", false))).isEqualTo(Refusal.NOT_FOUND);
    assertThat(why(rename("/f", "/none/x", false))).isEqualTo(Refusal.NOT_FOUND);
    assertThat(why(rename("/f", "/g", false))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(why(rename("/f", "/a", true))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(why(rename("/a", "/f", true))).isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(why(rename("/f", "/g/x", true))).isEqualTo(Refusal.NOT_A_FOLDER);
    assertThat(rename("/f", "/f", false)).isEqualTo(new Done(1));
    assertThat(rename("/f", "/g", true)).isEqualTo(new Done(1));
    assertThat(all("/")).containsExactly("/a", "/g");
    mkdir("/long/" + "y".repeat(200));
    String deep =
        IntStream.range(0, 20).mapToObj(i -> "/" + "x".repeat(200)).reduce("", String::concat);
    mkdir(deep);
    assertThat(why(rename("/long", deep + "/z", false))).isEqualTo(Refusal.BAD_REQUEST);
  }

  @Test
  void aFileOfRecordsThatIsThereIsTheOneThatWasAskedFor() {
    CreateRecords ask = new CreateRecords(null, 1, "/r/log", 0, 2);
    Answer first = take(createRecords(ask));
    assertThat(((Status) first).file().replication()).isEqualTo(2);
    assertThat(take(createRecords(ask))).isEqualTo(first);
    put("/plain", false);
    assertThat(why(createRecords(new CreateRecords(null, 1, "/plain", 0, 0)).answer()))
        .isEqualTo(Refusal.ALREADY_EXISTS);
    assertThat(why(createRecords(new CreateRecords(null, 1, "/x", 7, 0)).answer()))
        .isEqualTo(Refusal.BAD_REQUEST);
    assertThat(why(createRecords(new CreateRecords(null, 1, "/x", 0, 99)).answer()))
        .isEqualTo(Refusal.BAD_REQUEST);
  }

  private Decision createRecords(CreateRecords ask) {
    return FileRules.createRecords(SETTINGS, state.names(), ask, state.nextFileId(), millis);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/a b",
        "/Grüße/日本語",
        "/😀",
        "/...",
        "/a..b",
        "/ ",
        "/c:\\d",
        "/-rf",
        "/*?",
        "/'\"",
        "/a/"
      })
  void anyUnicodeMakesAName(String path) {
    assertThat(NamespacePathRules.problem(NamespacePathRules.normal(path))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a, begins with /",
    "'', begins with /",
    "/a//b, empty part",
    "/a/./b, the part .",
    "/../etc, the part ..",
    "/a/.., the part ..",
  })
  void aBadPathIsToldWhatIsWrong(String path, String cause) {
    assertThat(NamespacePathRules.problem(NamespacePathRules.normal(path)).orElseThrow())
        .contains(cause);
    assertThat(((Refused) mkdir(path)).text()).contains(cause);
    assertThat(((Refused) stat(path)).why()).isEqualTo(Refusal.BAD_REQUEST);
  }

  @Test
  void whoLooksBelowAFileIsToldWhichOneItIs() {
    put("/a/f", false);
    Refused refused = (Refused) stat("/a/f/g/h");
    assertThat(refused.why()).isEqualTo(Refusal.NOT_A_FOLDER);
    assertThat(refused.text()).isEqualTo("/a/f is a file");
    assertThat(((Refused) stat("/a/g/h")).why()).isEqualTo(Refusal.NOT_FOUND);
  }

  @Test
  void aMessageNeitherRepeatsEndlessPathsNorGivesOrdersToATerminal() {
    String path = "/begin\u001b[2J" + "x".repeat(5000) + "end";
    assertThat(new GfsException(Refusal.BAD_REQUEST, path, "the path is too long").getMessage())
        .startsWith("/begin?[2Jx")
        .endsWith("the path is too long")
        .hasSizeLessThan(400);
  }

  @Test
  void namesAndPathsHaveLimitsInBytes() {
    assertThat(NamespacePathRules.problem("/" + "ü".repeat(127))).isEmpty();
    assertThat(NamespacePathRules.problem("/" + "ü".repeat(128)).orElseThrow())
        .contains("256 bytes, and 255 are allowed");
    assertThat(NamespacePathRules.problem("/" + "a/".repeat(2500) + "a").orElseThrow())
        .contains("5002 bytes, and 4096 are allowed");
    assertThat(NamespacePathRules.problem("/a\nb").orElseThrow()).contains("control character");
    assertThat(NamespacePathRules.problem("/a\ud800b").orElseThrow()).contains("not valid Unicode");
  }

  @Test
  @Tag("slow")
  void aHundredThousandFilesInOneFolderStayQuick() {
    int files = 100_000;
    long begin = processorNanos();
    for (int i = 0; i < files; i++) {
      put("/big/file-" + i, false);
    }
    List<String> seen = new ArrayList<>();
    String after = "";
    Listing page;
    do {
      page = list("/big", after, 1000);
      page.files().forEach(file -> seen.add(file.path()));
      after = NamespacePath.of(seen.get(seen.size() - 1)).name();
    } while (page.more());
    assertThat(seen).hasSize(files).isSorted();
    rename("/big", "/moved", false);
    assertThat(stat("/moved/file-99999")).isInstanceOf(Status.class);
    delete("/moved", true);
    assertThat(all("/")).isEmpty();
    // About a second; a table that is copied or searched for each file takes minutes.
    assertThat((processorNanos() - begin) / 1_000_000_000).isLessThan(15);
  }

  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  @Test
  void aCheckpointHoldsAll() {
    mkdir("/a/b");
    put("/a/f", false);
    put("/gone", false);
    delete("/gone", false);
    long draft = state.nextFileId();
    take(
        new Decision(
            List.of(
                new GfsEvent.DraftOpened(draft, 1024, 3),
                new GfsEvent.ChunkAdded(draft, state.nextHandle()),
                new GfsEvent.VersionRaised(state.nextHandle(), 1, List.of()),
                new GfsEvent.VersionSettled(state.nextHandle(), 1, List.of()),
                new GfsEvent.Answered("n", "c", 7, new Done(7))),
            null));
    Metadata again = WholeCheckpoints.of(state).state();
    assertThat(WholeCheckpoints.of(again)).isEqualTo(WholeCheckpoints.of(state));
    assertThat(again.names().status(NamespacePath.of("/a/f")))
        .isEqualTo(((Status) stat("/a/f")).file());
    assertThat(again.names().folders()).isEqualTo(2);
    assertThat(again.answers().to(new GivenAnswers.Key("n", "c", 7))).isEqualTo(new Done(7));
    assertThat(again.nextFileId()).isEqualTo(draft + 1);
  }

  @Test
  void anAnswerOutlivesAJumpOfTheClock() {
    GivenAnswers answers = GivenAnswers.EMPTY;
    for (int id = 1; id <= 3; id++) {
      GivenAnswers.Key key = new GivenAnswers.Key("n", "c", id);
      long millis = id * 2L * GivenAnswers.KEPT_MILLIS;
      answers = answers.with(new GivenAnswers.Given(key, millis, new Done(id)));
    }
    assertThat(answers.to(new GivenAnswers.Key("n", "c", 1))).isEqualTo(new Done(1));
  }
}
