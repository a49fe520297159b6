package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.disk.NoRoom;
import dev.troupe.journal.rocks.TablesFailure;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.Operation;
import dev.troupe.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** What differs from machine to machine: its language, its mounts, its quotas, its locks. */
@Tag("slow")
@Tag("processes")
@Tag("root")
class MachineTest {
  private static final Map<String, String> GERMAN = Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "de");

  @TempDir Path dir;

  private static EventStore open(Path folder, Disk disk) {
    Config config =
        ConfigFactory.parseString("reserve-bytes = 4 MiB, write-buffer-bytes = 1 MiB")
            .withFallback(TestStores.config(folder).getConfig("troupe.journal"));
    return EventStore.open(JournalSettings.from(config), disk);
  }

  public static void main(String[] args) {
    try (EventStore store = open(Path.of(args[0]), Disk.real())) {
      System.out.println("found " + TestStores.read(store, "a"));
    } catch (JournalLockedException locked) {
      System.out.println(locked.getMessage());
    }
  }

  private static void writeAndCrash(Path folder) {
    EventStore store = open(folder, Disk.real());
    TestStores.write(store, "a", 1, "x");
    store.abandon();
  }

  /** With some bytes left RocksDB opens, and the JDK is the one that finds no room. */
  @ParameterizedTest
  @ValueSource(ints = {0, 600_000})
  void aFullDiskIsRecognisedInGerman(int left) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")), "no German here");
    try (SmallDisk disk = SmallDisk.mount(dir, 12)) {
      Path folder = disk.path().resolve("journal");
      writeAndCrash(folder);
      disk.occupyAllBut(left);
      assertThat(ChildJvm.run(getClass(), GERMAN, folder)).contains("found [1=x]");
      assertThat(folder.resolve("reserve")).doesNotExist();
    }
  }

  @Test
  void theTemporaryFolderMayBeOnTheFullDiskToo() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(dir, 40)) {
      Path folder = disk.path().resolve("journal");
      writeAndCrash(folder);
      Files.write(folder.resolve("reserve"), new byte[30 << 20]);
      disk.occupyTheRest();
      Map<String, String> sameDisk = Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + disk.path());
      assertThat(ChildJvm.run(getClass(), sameDisk, folder)).contains("found [1=x]");
    }
  }

  @Test
  void theDataDiskMayBeMountedNoexec() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(dir, "size=64m,noexec")) {
      writeAndCrash(disk.path());
      assertThat(ChildJvm.run(getClass(), Map.of(), disk.path())).contains("found [1=x]");
    }
  }

  @Test
  void aQuotaIsAFullDisk() throws Exception {
    writeAndCrash(dir);
    FaultyDisk disk = new FaultyDisk();
    disk.quota.set(-100_000);
    try (EventStore store = open(dir, disk)) {
      assertThatThrownBy(() -> TestStores.write(store, "a", 2, "y"))
          .isInstanceOf(JournalFullException.class);
      TestStores.await(store.deleteTo("a", 1));
      disk.quota.set(1 << 30);
      List<Operation.Write> next = List.of(TestStores.event("a", 2, "y"));
      Await.until("it writes", () -> store.write(next).handle((done, why) -> why == null).get());
      assertThat(dir.resolve("reserve")).hasSize(4 << 20);
    }
  }

  @Test
  void aFailureOfTheTablesIsJudgedByTheRoom() {
    Exception failure =
        TablesFailure.of(dir, new RocksDBException("Der Plattenplatz ist aufgebraucht"));
    FaultyDisk disk = new FaultyDisk();
    assertThat(NoRoom.explains(failure, disk, dir, 1 << 20)).isFalse();
    disk.quota.set(1 << 19);
    assertThat(NoRoom.explains(failure, disk, dir, 1 << 20)).isTrue();
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void theReserveCannotBeCompressed() throws IOException {
    open(dir, Disk.real()).close();
    Files.write(dir.resolve("reserve"), new byte[4 << 20]);
    writeAndCrash(dir);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(packed)) {
      Files.copy(dir.resolve("reserve"), out);
    }
    assertThat(packed.size()).isGreaterThanOrEqualTo(4 << 20);
  }

  @Test
  void aRefusedOpenerInThisJvmLeavesTheLockInForce() throws Exception {
    Path folder = dir.resolve("journal");
    Path link = Files.createSymbolicLink(dir.resolve("link"), folder);
    EventStore store = TestStores.open(folder);
    try (store) {
      for (Path same : List.of(folder, link)) {
        assertThatThrownBy(() -> TestStores.open(same)).isInstanceOf(JournalLockedException.class);
      }
      assertThat(ChildJvm.run(getClass(), Map.of(), folder))
          .contains("in use by process " + ProcessHandle.current().pid());
    }
  }
}
