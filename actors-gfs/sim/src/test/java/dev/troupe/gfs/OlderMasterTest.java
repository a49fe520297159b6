package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.JournalCopy;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The master returns to an older copy of its journal, and the chunkservers do not. */
class OlderMasterTest {
  private final GfsWorld world = new GfsWorld(1, 3, List.of("user"), "OlderMasterTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final SimNode master = world.sim.node(GfsWorld.MASTER);

  @BeforeEach
  void start() {
    pass(1);
    put("/old", "old");
  }

  @AfterEach
  void end() {
    world.close();
  }

  private void pass(int seconds) {
    world.sim.runFor(Duration.ofSeconds(seconds));
  }

  private void returnTo(JournalCopy copy) {
    copy.restore();
    master.restart();
    pass(1);
  }

  private void put(String path, String text) {
    audit.ask(user -> user.gfs().writeString(path, text));
  }

  private void append(String path, String text) {
    audit.ask(
        user ->
            Source.single(ByteString.fromString(text))
                .runWith(user.gfs().appendTo(path), user.system()));
  }

  private String text(String path) {
    return audit.ask(user -> user.gfs().readString(path));
  }

  /** Its lease ends, so the next record needs a new version. */
  private void record(String text) {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString(text)));
    pass(6);
  }

  private String handle(String path) {
    return audit.ask(user -> user.gfs().locations(path)).get(0).handle();
  }

  private List<String> records() {
    return audit.ask(user -> SimUser.all(user, "/log"));
  }

  @Test
  void aNewFileHasItsOwnBytesAlsoForAClientThatRemembersTheLostOne() {
    JournalCopy copy = new JournalCopy(master);
    put("/a", "aaa");
    assertThat(text("/a")).isEqualTo("aaa");
    returnTo(copy);
    put("/b", "bbb");
    assertThat(List.of(text("/old"), text("/b"))).containsExactly("old", "bbb");
  }

  @Test
  void aServerThatWasAwayBringsNoOtherFilesBytes() {
    JournalCopy copy = new JournalCopy(master);
    List.of("s2", "s3").forEach(world::switchOff);
    put("/a", "aaa");
    world.switchOff("s1");
    List.of("s2", "s3").forEach(world::switchOn);
    returnTo(copy);
    put("/b", "bbb");
    world.switchOn("s1");
    pass(6);
    List.of("s2", "s3").forEach(world::switchOff);
    assertThat(text("/b")).isEqualTo("bbb");
  }

  @Test
  void aCopyOnWriteHasItsOwnHandle() {
    audit.ask(user -> user.gfs().snapshot("/old", "/snapshot"));
    JournalCopy copy = new JournalCopy(master);
    append("/old", " aaa");
    String lost = handle("/old");
    returnTo(copy);
    append("/old", " bbb");
    assertThat(handle("/old")).isNotEqualTo(lost);
    assertThat(List.of(text("/snapshot"), text("/old"))).containsExactly("old", "old bbb");
  }

  private List<Long> versionsInSnapshot(String path) {
    audit.ask(user -> user.gfs().snapshot("/log", path));
    FileStatus copy = audit.ask(user -> user.gfs().stat(path));
    return audit.ask(user -> user.gfs().versions(copy));
  }

  /** A backup knows by them whether it has a chunk of records. */
  @Test
  void aSealedChunkKeepsItsVersionAndOneThatIsFilledAgainHasAnother() {
    record("a");
    JournalCopy copy = new JournalCopy(master);
    world.switchOff("s3");
    record("x");
    List<Long> first = versionsInSnapshot("/first");
    assertThat(versionsInSnapshot("/second")).hasSize(1).isEqualTo(first);
    world.watch.acknowledged(Long.parseLong(handle("/log"), 16)).clear();
    List.of("s1", "s2").forEach(world::switchOff);
    copy.restore();
    world.switchOn("s3");
    master.restart();
    record("b");
    assertThat(versionsInSnapshot("/first")).hasSize(1).isNotEqualTo(first);
  }

  @Test
  void theLaterJournalStillFindsItsChunks() {
    JournalCopy older = new JournalCopy(master);
    put("/a", "aaa");
    JournalCopy later = new JournalCopy(master);
    returnTo(older);
    put("/b", "bbb");
    audit.ask(user -> user.gfs().deleteForGood("/b", false));
    pass(10);
    returnTo(later);
    assertThat(text("/a")).isEqualTo("aaa");
  }

  @Test
  void aReportedHigherVersionIsTheCurrentOne_4_5() {
    record("a");
    JournalCopy copy = new JournalCopy(master);
    world.switchOff("s3");
    record("b");
    copy.restore();
    world.switchOn("s3");
    master.restart();
    record("c");
    assertThat(records()).containsExactly("a", "b", "c");
  }

  @Test
  void aHigherVersionThatWasAwayIsStaleOnceTheChunkHasNewRecords() {
    record("a");
    JournalCopy copy = new JournalCopy(master);
    List.of("s2", "s3").forEach(world::switchOff);
    List.of("x", "y", "z").forEach(this::record);
    world
        .watch
        .acknowledged(Long.parseLong(handle("/log"), 16))
        .clear(); // They go with the journal.
    world.switchOff("s1");
    copy.restore();
    List.of("s2", "s3").forEach(world::switchOn);
    master.restart();
    record("b");
    world.switchOn("s1");
    pass(6);
    List.of("s2", "s3").forEach(world::switchOff);
    assertThat(records()).containsExactly("a", "b");
  }
}
