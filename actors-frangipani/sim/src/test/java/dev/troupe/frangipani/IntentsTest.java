package dev.troupe.frangipani;

import static dev.troupe.frangipani.layout.Layout.Region.DATA;
import static dev.troupe.frangipani.layout.Layout.Region.LOG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.workstation.WriteBack;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When data go to Petal beside their record, and what a crash between the two leaves. */
class IntentsTest extends Scene {
  /** So that the record and the data do not share a request. */
  static final SimSettings MANY_PARTITIONS =
      FrangipaniWorld.SETTINGS.withNodeConfig(
          ConfigFactory.parseString("troupe.frangipani.petal.partitions = 16")
              .withFallback(FrangipaniWorld.SETTINGS.nodeConfig()));

  IntentsTest() {
    super(MANY_PARTITIONS, usual -> usual);
  }

  /** Lets w1 sync, loses its record and kills it. Returns whether data have gone out meanwhile. */
  private boolean crashWithoutTheRecord() {
    List<Write> lost = new ArrayList<>();
    List<Write> passed = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (message instanceof Request request && request.access() instanceof Write write) {
            (to(LOG).test(write) ? lost : passed).add(write);
            return !to(LOG).test(write);
          }
          return true;
        };
    world.on("w1", FrangipaniClient::sync);
    sim.runFor(Duration.ofMillis(50));
    sim.node("w1").crash();
    world.filter = (from, message) -> true;
    assertThat(lost).isNotEmpty().noneMatch(to(DATA));
    return passed.stream().anyMatch(to(DATA));
  }

  private void syncFile() {
    append("w1", "/f", "synced");
    sync("w1");
  }

  @Test
  void theRecordCutsTheRoomAfterAFileThatHasGrown() {
    append("w1", "/f", "synced");
    long inode = on("w1", fs -> fs.stat("/f", true)).inode();

    assertThat(messagesOf(() -> sync("w1")))
        .filteredOn(sent -> sent instanceof Write write && to(LOG).test(write))
        .map(sent -> LogRecord.of(List.of(((Write) sent).puts().get(0).bytes())).orElseThrow())
        .flatMap(LogRecord::cuts)
        .contains(Layout.cut(inode, 6, 6 + WriteBack.FEW_BYTES));
  }

  @Test
  void theReplayRemovesAnAppendThatHasComeWithoutItsRecord() {
    syncFile();
    append("w1", "/f", " and more");

    assertThat(crashWithoutTheRecord()).isTrue();

    OpenFile file = open("w2", "/f");
    assertSound("w2");
    on("w2", fs -> fs.truncate(file, 8, true));
    sync("w2");
    assertThat(read("w3", "/f")).isEqualTo("synced\0\0");
  }

  @Test
  void theReplayRemovesTheBytesOfANewFileThatHaveComeWithoutTheirRecord() {
    syncFile();
    append("w1", "/g", "new");

    assertThat(crashWithoutTheRecord()).isTrue();

    assertThat(names("w2", "/")).containsExactly("f");
    assertSound("w2");
  }

  @Test
  void dataWaitForTheirRecordOnceTheInodeIsInPlace() {
    syncFile();
    read("w2", "/f");
    append("w1", "/f", " and more");

    assertThat(crashWithoutTheRecord()).isFalse();
  }

  @Test
  void dataFarBeyondTheEndWaitForTheirRecord() {
    syncFile();
    OpenFile file = open("w1", "/f");
    on("w1", fs -> fs.write(file, 3L * Blocks.SIZE, UTF_8.encode("far")));

    assertThat(crashWithoutTheRecord()).isFalse();
  }

  @Test
  void dataWaitForTheirRecordAfterATruncation() {
    syncFile();
    OpenFile file = open("w1", "/f");
    on("w1", fs -> fs.truncate(file, 2, false).thenCompose(done -> fs.sync(file)));
    append("w1", "/f", "more");

    assertThat(crashWithoutTheRecord()).isFalse();

    assertThat(read("w2", "/f")).isEqualTo("sy");
    assertSound("w2");
  }
}
