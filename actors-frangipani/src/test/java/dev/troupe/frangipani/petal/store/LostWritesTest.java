package dev.troupe.frangipani.petal.store;

import static dev.troupe.frangipani.petal.store.Folders.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.FolderStore;
import dev.troupe.frangipani.petal.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A folder that lacks an acknowledged write is refused; one that a crash has left is not. */
class LostWritesTest {
  @TempDir Path dir;
  private Path folder;
  private final List<Version> written = new ArrayList<>();

  @BeforeEach
  void name() {
    folder = dir.resolve("node/frangipani/petal");
  }

  /** One life, which writes a long block and a short one anew. */
  private void write(Path to) throws IOException {
    try (FolderStore store = FolderStore.open(to)) {
      write(store, 1, 30_000);
      write(store, 2, 100);
    }
  }

  private void write(FolderStore store, long block, int length) throws IOException {
    written.add(version(block, written.size() + 1, length));
    store.write(List.of(written.get(written.size() - 1)));
  }

  private void assertHas(List<Version> versions) throws IOException {
    try (FolderStore store = FolderStore.open(folder)) {
      assertThat(Folders.blocks(store)).isEqualTo(Folders.blocks(versions));
    }
  }

  private void assertRefused(String why) throws IOException {
    Map<Path, ByteBuffer> found = Folders.content(folder);
    assertThatThrownBy(() -> FolderStore.open(folder).close())
        .hasMessageContainingAll(folder.toString(), why, "Nothing in the folder was changed");
    assertThat(Folders.content(folder).equals(found)).as("the folder is untouched").isTrue();
  }

  private void replace(String name, Path from) throws IOException {
    Folders.copy(from.resolve(name), folder.resolve(name));
  }

  @Test
  void theLogOfAKilledServerMayNotLackOneByte() throws IOException {
    write(folder);
    try (FolderStore store = FolderStore.open(folder)) {
      write(store, 2, 100);
      Folders.copy(folder, dir.resolve("killed"));
    }
    Folders.copy(dir.resolve("killed"), folder);
    Path log = Folders.inMap(folder, ".log");
    byte[] whole = Files.readAllBytes(log);
    Files.write(log, Arrays.copyOf(whole, whole.length - 1));
    assertRefused("map has 4 of the 5 writes");
  }

  @Test
  void eitherLabelShowsThatTheLogIsCut() throws IOException {
    write(folder);
    write(folder);
    Files.write(Folders.inMap(folder, ".log"), new byte[0]);
    Files.delete(folder.resolve("label"));
    assertRefused("map has 3 of the 6 writes");
    Files.write(folder.resolve("blocks"), new byte[100], StandardOpenOption.WRITE);
    assertRefused("neither the file label nor the start of blocks");
  }

  @Test
  void aWriteThatThePowerFailureToreIsDropped() throws IOException {
    write(folder);
    Path before = dir.resolve("before");
    Path after = dir.resolve("after");
    try (FolderStore store = FolderStore.open(folder)) {
      Folders.copy(folder, before);
      store.write(List.of(version(1, 77, 30_000), version(2, 78, 9_000)));
      Folders.copy(folder, after);
    }
    int synced = (int) Files.size(Folders.inMap(before, ".log"));
    byte[] whole = Files.readAllBytes(Folders.inMap(after, ".log"));
    byte[] zeros = Arrays.copyOf(Arrays.copyOf(whole, 4096), whole.length);
    for (byte[] torn :
        List.of(
            Arrays.copyOf(whole, synced),
            Arrays.copyOf(whole, synced + 3),
            Arrays.copyOf(whole, 4096),
            zeros)) {
      Folders.copy(after, folder);
      replace("label", before);
      Files.write(Folders.inMap(folder, ".log"), torn);
      assertHas(written);
      assertHas(written);
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("power.seed", 1);
    return LongStream.range(first, first + Long.getLong("power.seeds", 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void holesInTheLastWriteAreSetAsideUnlessItWasAcknowledged(long seed) throws IOException {
    Random random = new Random(seed);
    Path before = dir.resolve("before");
    try (FolderStore store = FolderStore.open(dir.resolve("running"))) {
      write(store, 1, 30_000);
      write(store, 2, random.nextInt(1, 16_000));
      Folders.copy(dir.resolve("running"), before);
      store.write(
          LongStream.rangeClosed(1, random.nextInt(1, 12))
              .mapToObj(block -> version(block, 70 + block, random.nextInt(1, 20_000)))
              .toList());
      Folders.copy(dir.resolve("running"), folder);
    }
    Path log = Folders.inMap(folder, ".log");
    int synced = (int) Files.size(Folders.inMap(before, ".log"));
    byte[] whole = Files.readAllBytes(log);
    byte[] torn = whole.clone();
    int unit = random.nextBoolean() ? 512 : 4096;
    while (Arrays.equals(torn, whole) || random.nextBoolean()) {
      int at = random.nextInt(synced, torn.length) / unit * unit;
      Arrays.fill(torn, Math.max(synced, at), Math.min(torn.length, at + unit), (byte) 0);
    }
    Files.write(log, torn);
    assertRefused("map has 3 of the 4 writes");

    replace("label", before);

    assertHas(written);
    assertThat(Folders.inMap(folder, ".damaged"))
        .hasBinaryContent(Arrays.copyOfRange(torn, synced, torn.length));
  }

  @Test
  void aHoleInTheLastWriteOfTheManifestIsSetAside() throws IOException {
    write(folder);
    write(folder);
    String manifest = Files.readString(folder.resolve("map/CURRENT")).strip();
    byte[] onlyAHeader = Arrays.copyOf(new byte[] {9, 9, 9, 9, 0, 4, 1}, 7 + 1024);
    Files.write(folder.resolve("map/" + manifest), onlyAHeader, StandardOpenOption.APPEND);

    assertHas(written);
    assertThat(Folders.inMap(folder, ".damaged")).hasBinaryContent(onlyAHeader);
  }

  @Test
  void aLabelThatThePowerFailureKeptBehindIsNoLoss() throws IOException {
    write(folder);
    Folders.copy(folder, dir.resolve("earlier"));
    write(folder);
    replace("label", dir.resolve("earlier"));
    assertHas(written);
  }

  @Test
  void filesOfAnotherTimeOrAnotherServerAreRefused() throws IOException {
    Path earlier = dir.resolve("earlier");
    Path other = dir.resolve("other");
    Path good = dir.resolve("good");
    write(other);
    write(other);
    write(good);
    write(good);
    Folders.copy(good, earlier);
    write(good);
    for (String name : List.of("map", "blocks", "label")) {
      Folders.copy(good, folder);
      replace(name, other);
      assertRefused("not all of one server");
    }
    for (String name : List.of("map", "blocks")) {
      Folders.copy(good, folder);
      replace(name, earlier);
      assertRefused(name + " is an older copy");
    }
  }

  @Test
  void aManifestThatHasLostATableIsRefusedThoughTheLogIsWhole() throws IOException {
    try (FolderStore store = FolderStore.open(folder)) {
      write(store, 9, 100);
    }
    write(folder);
    Path manifest =
        folder.resolve("map/" + Files.readString(folder.resolve("map/CURRENT")).strip());
    byte[] whole = Files.readAllBytes(manifest);
    List<String> refusals = new ArrayList<>();
    Folders.copy(folder, dir.resolve("good"));
    for (int length = 0; length < whole.length; length += 16) {
      Folders.copy(dir.resolve("good"), folder);
      Files.write(manifest, Arrays.copyOf(whole, length));
      try {
        assertHas(written);
      } catch (IOException refused) {
        refusals.add(refused.getMessage());
      }
    }
    assertThat(refusals).anyMatch(why -> why.contains("map lacks earlier writes"));
  }

  @Test
  void anOperatorCanOpenTheLastCopyOnceWithWhatIsLeft() throws IOException {
    write(folder);
    write(folder);
    Files.delete(Folders.inMap(folder, ".log"));
    Files.delete(folder.resolve("blocks"));
    Files.createFile(folder.resolve("accept-loss"));
    List<Version> left = List.of(written.get(0).with(null), written.get(1));
    assertHas(left);
    assertHas(left);
    Files.delete(Folders.inMap(folder, ".log"));
    assertRefused("no *.log");
  }

  @Test
  void aFirstStartThatACrashHasEndedIsRepeated() throws Exception {
    write(dir.resolve("other"));
    Files.createDirectories(folder);
    new PhysicalMap(folder, PhysicalMap.Access.CREATE, false).close();
    Files.createFile(folder.resolve("blocks"));
    Files.createFile(folder.resolve("label"));
    Files.write(Folders.inMap(folder, ".log"), new byte[] {1, 2, 3});
    assertHas(List.of());
  }

  @Test
  void aFolderThatCannotBeMadeFailsWithTheReason() throws IOException {
    Files.createDirectories(folder.getParent());
    Files.createFile(folder);
    assertThatThrownBy(() -> FolderStore.open(folder).close())
        .hasMessageContainingAll(folder.toString(), "FileAlreadyExists");
  }

  /** Release 0.2 has written blocks 1 to 8, and after a restart 5 to 12, and was killed. */
  private List<Version> unpackFormatOne() throws IOException {
    Files.createDirectories(folder.resolve("map"));
    try (ZipInputStream zip =
        new ZipInputStream(getClass().getResourceAsStream("/petal-format-1.zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, folder.resolve(entry.getName()));
      }
    }
    List<Version> versions = new ArrayList<>();
    for (int block = 1; block <= 12; block++) {
      byte[] bytes = new byte[block % 2 == 1 ? Blocks.SIZE : 100];
      Arrays.fill(bytes, (byte) (block < 5 ? block : 100 + block));
      versions.add(version(block, 1, 0).with(bytes));
    }
    return versions;
  }

  @Test
  void aFolderOfFormatOneOpensWholeAndIsGuardedFromThenOn() throws IOException {
    List<Version> versions = unpackFormatOne();
    assertHas(versions);
    try (FolderStore store = FolderStore.open(folder)) {
      assertThat(store.disk()).isEqualTo(2150967398680726284L);
      write(store, 13, Blocks.SIZE);
    }
    versions.addAll(written);
    assertHas(versions);
    Files.write(Folders.inMap(folder, ".log"), new byte[0]);
    assertRefused("map has 3 of the 4 writes");
  }

  @Test
  void aFolderOfFormatOneWithoutItsLogIsRefused() throws IOException {
    unpackFormatOne();
    Files.delete(Folders.inMap(folder, ".log"));
    assertRefused("no *.log");
  }

  @Test
  void aLabelWithAnyBitTurnedIsNone() {
    Random random = new Random(1);
    for (int bit = 0; bit < 64 * Byte.SIZE; bit++) {
      Label label = new Label(random.nextLong(), random.nextLong(), random.nextLong());
      byte[] bytes = label.bytes();
      assertThat(Label.of(bytes)).isEqualTo(Optional.of(label));
      assertThat(Label.of(Arrays.copyOf(bytes, random.nextInt(bytes.length)))).isEmpty();
      bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertThat(Label.of(bytes)).isEmpty();
    }
  }
}
