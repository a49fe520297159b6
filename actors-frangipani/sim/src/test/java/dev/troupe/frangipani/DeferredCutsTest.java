package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the blocks of deleted files are freed. */
class DeferredCutsTest extends Scene {
  DeferredCutsTest() {
    super(IntentsTest.MANY_PARTITIONS, usual -> usual);
  }

  private long storedData() {
    return world.disks.get("n1").versions.values().stream()
        .filter(version -> Layout.regionOf(version.key().block()) == Layout.Region.DATA)
        .mapToLong(version -> version.length())
        .sum();
  }

  private void delete(String path) {
    on("w1", fs -> fs.delete(path));
    sync("w1");
  }

  @Test
  void smallFilesAreFreedTogetherSoonAfterTheLastDeletion() {
    List<String> files = List.of("/a", "/b", "/c", "/d", "/e", "/f", "/g", "/h");
    files.forEach(path -> append("w1", path, "text"));
    sync("w1");

    assertThat(messagesOf(() -> files.forEach(this::delete)))
        .filteredOn(Write.class::isInstance)
        .hasSameSizeAs(files);
    assertThat(storedData()).isEqualTo(32);

    sim.runFor(Duration.ofMillis(120));
    assertThat(storedData()).isZero();
  }

  @Test
  void aLargeFileIsFreedAtOnce() {
    append("w1", "/f", "x".repeat(2 * Blocks.SIZE));
    sync("w1");

    delete("/f");
    sim.runFor(Duration.ofMillis(30));

    assertThat(storedData()).isZero();
  }

  @Test
  void theReplayDoesTheCutsOfEarlierRecords() {
    List.of("/a", "/b").forEach(path -> append("w1", path, "text"));
    sync("w1");
    List.of("/a", "/b").forEach(this::delete);
    sim.node("w1").crash();

    assertThat(names("w2", "/")).isEmpty();
    assertThat(storedData()).isZero();
  }

  /** The bytes lie in another partition than the cut, so they can be lost alone. */
  @Test
  void anInodeWithACutAndNewBytesWaitsForThem() {
    long far = 48L * Blocks.SIZE;
    append("w1", "/f", "old text");
    sync("w1");
    OpenFile file = open("w1", "/f");
    on("w1", fs -> fs.truncate(file, 0, false));
    on("w1", fs -> fs.write(file, far, UTF_8.encode("new")));

    stallWriteBack("w1", to(Layout.Region.DATA));
    sim.node("w1").crash();

    OpenFile replayed = open("w2", "/f");
    ByteBuffer end = ByteBuffer.allocate(3);
    on("w2", fs -> fs.read(replayed, far, end));
    assertThat(UTF_8.decode(end.flip()).toString()).isEqualTo("new");
  }

  @Test
  void theCutSparesTheNextFileOfItsInode() {
    append("w1", "/old", "old text");
    sync("w1");
    long inode = on("w1", fs -> fs.stat("/old", true)).inode();
    delete("/old");
    append("w1", "/new", "new");
    sync("w1");
    sim.runFor(Duration.ofMillis(120));
    assertThat(storedData()).isEqualTo(3);
    sim.node("w1").crash();

    assertThat(on("w2", fs -> fs.stat("/new", true)).inode()).isEqualTo(inode);
    assertThat(read("w2", "/new")).isEqualTo("new");
    assertSound("w2");
  }
}
