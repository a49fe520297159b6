package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Harms each kind of file of a chunkserver, and its folder, and starts three times.
 * docs/internals/gfs-chunkserver.md has the outcomes as a table.
 */
@Tag("slow")
class EveryFileTest {
  private static final String HARMED = "0000000000000001";
  private static final String ALL_DATA = "all data";
  private static final int REPLICAS = 4;

  enum Harm {
    REMOVED,
    EMPTIED,
    CUT,
    /** Reads fail as those of a bad sector. */
    EIO,
    /** The operating system refuses to open it, to root too. */
    A_FOLDER,
    /** The operating system does not even tell its length. */
    A_LOOP
  }

  @TempDir Path dir;
  private Path folder;
  private final byte[] content = new byte[200_000];
  private final Set<String> bad = new TreeSet<>();

  @BeforeEach
  void write() throws IOException {
    folder = dir.resolve("gfs");
    new Random(1).nextBytes(content);
    try (ChunkStore store = store()) {
      for (long handle = 1; handle <= REPLICAS; handle++) {
        store.create(handle, 1).append(all());
      }
    }
  }

  private List<Piece> all() {
    return List.of(Piece.of(content, Checksums.ofBlocks(content, content.length)));
  }

  private ChunkStore store() throws IOException {
    FailingFiles files = new FailingFiles(FolderFiles.of(folder, 16));
    bad.forEach(name -> files.unreadable.put(name, new IOException("Input/output error")));
    return new ChunkStore(files, false);
  }

  private void harm(String name, Harm harm) throws IOException {
    Path file = folder.resolve(name);
    byte[] bytes = Files.readAllBytes(file);
    Files.delete(file);
    switch (harm) {
      case REMOVED -> {}
      case EMPTIED -> Files.createFile(file);
      case CUT -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      case EIO -> bad.add(Files.write(file, bytes).getFileName().toString());
      case A_FOLDER -> Files.createDirectory(file);
      case A_LOOP -> Files.createSymbolicLink(file, file);
    }
  }

  /** What has become of the first replica; all others must be whole. */
  private String start() throws IOException {
    try (ChunkStore store = store()) {
      List<StoredReplica> found = store.open();
      assertThat(found).hasSize(REPLICAS);
      for (StoredReplica other : found.subList(1, REPLICAS)) {
        assertThat(outcome(other)).isEqualTo(ALL_DATA);
      }
      return outcome(found.get(0));
    }
  }

  private String outcome(StoredReplica replica) throws IOException {
    try {
      byte[] bytes = replica.read(0, GfsLimits.PIECE).bytes();
      assertThat(Arrays.equals(bytes, Arrays.copyOf(content, bytes.length))).isTrue();
    } catch (DamagedException refused) {
      assertThat(replica.damage()).isNotNull();
    }
    if (replica.damage() != null) {
      return "damaged: " + replica.damage();
    }
    return replica.isTorn() ? "torn" : replica.length() == content.length ? ALL_DATA : "short";
  }

  private Map<Path, ByteBuffer> stored() throws IOException {
    Map<Path, ByteBuffer> all = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
      }
    }
    all.values().removeIf(bytes -> !bytes.hasRemaining());
    return all;
  }

  @ParameterizedTest
  @CsvSource({
    ".chunk, REMOVED, damaged: ",
    ".chunk, EMPTIED, damaged: ",
    ".chunk, CUT, damaged: ",
    ".chunk, EIO, damaged: " + HARMED + ".chunk cannot be read: Input/output error",
    ".chunk, A_FOLDER, damaged: ",
    ".chunk, A_LOOP, damaged: " + HARMED + ".chunk cannot be read",
    ".sums, REMOVED, damaged: " + HARMED + ".sums is gone",
    ".sums, EMPTIED, damaged: the file has 0 bytes",
    ".sums, CUT, torn",
    ".sums, EIO, damaged: " + HARMED + ".sums cannot be read: Input/output error",
    ".sums, A_FOLDER, damaged: " + HARMED + ".sums cannot be read",
    ".sums, A_LOOP, damaged: " + HARMED + ".sums cannot be read"
  })
  void oneReplicaSuffersIsKeptAndGivesWayToACopy(String kind, Harm harm, String expected)
      throws IOException {
    harm(HARMED + kind, harm);
    Map<Path, ByteBuffer> before = stored();

    String outcome = start();

    assertThat(outcome).startsWith(expected);
    assertThat(List.of(start(), start())).containsOnly(outcome);
    assertThat(stored().equals(before)).as("no byte has changed").isTrue();
    try (ChunkStore store = store()) {
      StoredReplica copy = store.beginCopy(1);
      copy.append(all());
      assertThat(outcome(store.adopt(copy, 2))).isEqualTo(ALL_DATA);
    }
    bad.clear();
    assertThat(start()).isEqualTo(ALL_DATA);
  }

  @ParameterizedTest
  @EnumSource
  void whatACrashHasLeftIsNotNeeded(Harm harm) throws IOException {
    List<String> left =
        List.of("copy-" + HARMED + ".chunk", "copy-" + HARMED + ".sums", "new-" + HARMED + ".sums");
    for (String name : left) {
      Files.write(folder.resolve(name), content);
      harm(name, harm);
    }
    assertThat(List.of(start(), start(), start())).containsOnly(ALL_DATA);
    assertThat(folder.toFile().list()).hasSize(2 * REPLICAS);
  }

  @Test
  void otherPeoplesFilesStay() throws IOException {
    String[] others = {"new-customers.csv", "copy-of-report.txt", "new-1.sums", "my.journal"};
    for (String name : others) {
      Files.write(folder.resolve(name), content);
    }
    assertThat(start()).isEqualTo(ALL_DATA);
    assertThat(folder.toFile().list()).contains(others);
  }

  @Test
  void aLeftoverThatCannotBeDeletedStays() throws IOException {
    Files.createDirectories(folder.resolve("copy-" + HARMED + ".chunk/inside"));
    assertThat(start()).isEqualTo(ALL_DATA);
  }

  @Test
  void aFolderThatIsGoneOrEmptyIsANewDisk() throws IOException {
    Files.move(folder, dir.resolve("away"));
    for (int i = 0; i < 3; i++) {
      try (ChunkStore store = store()) {
        assertThat(store.open()).isEmpty();
      }
    }
  }

  @Test
  void somethingElseInThePlaceOfTheFolderIsNamed() throws IOException {
    Path away = Files.move(folder, dir.resolve("away"));
    Files.createSymbolicLink(folder, dir.resolve("not-mounted"));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(this::start).hasMessageContaining(folder + " is not a folder");
    }
    Files.move(away, dir.resolve("not-mounted"));
    assertThat(start()).isEqualTo(ALL_DATA);
  }

  @Test
  void aFolderInWhichNothingCanBeReadIsRefusedUntouched() throws IOException {
    bad.addAll(List.of(folder.toFile().list()));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(this::start)
          .hasMessageContainingAll("none of the 4 replicas can be read", "Input/output error");
    }
    bad.clear();
    assertThat(start()).isEqualTo(ALL_DATA);
  }

  @Test
  void theNamesOfTheFolderAndOfItsFilesAreSyncedAtTheStart() throws IOException {
    Path node = Files.createDirectory(dir.resolve("node")); // by somebody who does not sync
    folder = node.resolve("new/gfs");
    Path events = dir.resolve("syncs.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      try (ChunkStore store = store()) {
        store.open();
      }
      recording.dump(events);
    }
    assertThat(RecordingFile.readAllEvents(events))
        .extracting(event -> event.getString("path"))
        .contains(dir.toString(), node.toString(), node + "/new", folder.toString());
  }
}
