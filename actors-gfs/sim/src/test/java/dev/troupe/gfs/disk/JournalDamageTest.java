package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica that has lost confirmed bytes with its journal must never look whole. */
class JournalDamageTest {
  private static final String SEGMENT = FileNames.of(1) + FileNames.SEGMENT;
  private static final String DATA = FileNames.data(1);
  private static final String LOG = FileNames.log(1);
  private static final byte[] BYTES = {1, 2, 3};
  private static final List<Piece> PIECE = List.of(Piece.of(BYTES, Checksums.ofBlocks(BYTES, 3)));

  private SimFiles disk;

  private ChunkStore store() {
    JournalLimits limits = new JournalLimits(1 << 20, 100, Duration.ofNanos(1));
    return new ChunkStore(new SimulatedFolder(disk, 1 << 30), true, limits);
  }

  /** The files have three bytes, and only the journal has three more. */
  private void losePowerAfterAnAppend() throws IOException {
    disk = SimFiles.standalone(1);
    ChunkStore direct = new ChunkStore(new SimulatedFolder(disk, 1 << 30), true);
    direct.create(1, 1).append(PIECE);
    int log = disk.length(LOG);
    store().open().get(0).append(PIECE);
    cut(DATA, BYTES.length);
    cut(LOG, log);
  }

  private void cut(String file, int length) throws IOException {
    disk.truncate(file, length);
    disk.sync(file);
  }

  private StoredReplica start() throws IOException {
    return store().open().get(0);
  }

  @Test
  void aFlippedBitMakesTheReplicasTornWhereverItIs() throws IOException {
    losePowerAfterAnAppend();
    for (int at = disk.length(SEGMENT) - 1; at >= 0; at--) {
      losePowerAfterAnAppend();
      disk.rot(SEGMENT, at);
      assertThat(start().isTorn()).as("byte %s", at).isTrue();
      assertThat(disk.durable(FileNames.of(1) + FileNames.TORN)).isNotNull();
      assertThat(start().isTorn()).isTrue();
    }
    start().cut(BYTES.length);
    assertThat(start().isTorn()).isFalse();
    assertThat(disk.list()).containsExactly(DATA, FileNames.of(1) + DamagedSegments.ENDING, LOG);
  }

  @Test
  void aMarkIsDurableWithoutALaterSync() throws IOException {
    disk = SimFiles.standalone(1);
    new TornMarks(new SimulatedFolder(disk, 1 << 30)).add(List.of(1L));
    assertThat(disk.durable(FileNames.of(1) + FileNames.TORN)).isNotNull();
  }

  @Test
  void theMarksAreDurableBeforeTheJournalIsSetAside() throws IOException {
    losePowerAfterAnAppend();
    disk.rot(SEGMENT, 0);
    InterruptedFiles files = new InterruptedFiles(new SimulatedFolder(disk, 1 << 30));
    for (int point = 0; disk.exists(SEGMENT); point++) {
      files.pointsLeft = point;
      assertThatThrownBy(new ChunkStore(files, true)::open).hasMessage("as it was told");
    }
    assertThat(disk.durable(FileNames.of(1) + FileNames.TORN)).isNotNull();
  }

  @Test
  void anEntryCountsIfZerosBeginWithinItsLastCheckAndTheRestFits() throws IOException {
    for (int zeros = 1; zeros < Integer.BYTES; zeros++) {
      endWithZeros(zeros);
      assertThat(start().isTorn()).isFalse();
      assertThat(start().read(0, 10).bytes()).containsExactly(1, 2, 3, 1, 2, 3);

      endWithZeros(zeros);
      disk.rot(SEGMENT, disk.length(SEGMENT) - Integer.BYTES);
      assertThat(start().isTorn()).isTrue();
    }
  }

  private void endWithZeros(int count) throws IOException {
    losePowerAfterAnAppend();
    cut(SEGMENT, disk.length(SEGMENT) - count);
    disk.append(SEGMENT, new byte[count]);
  }

  @Test
  void halfAnEntryOrZerosAtTheEndAreWhatACrashLeaves() throws IOException {
    losePowerAfterAnAppend();
    byte[] entry = disk.read(SEGMENT);
    for (int kept = 0; kept < entry.length; kept++) {
      for (int length : new int[] {kept, 100_000}) {
        losePowerAfterAnAppend();
        disk.append(SEGMENT, Arrays.copyOf(Arrays.copyOf(entry, kept), length));
        StoredReplica found = start();
        // An append whose header is whole and whose check is zero may have been confirmed.
        boolean inDoubt =
            length > kept && kept >= JournalEntry.HEADER && kept <= entry.length - Integer.BYTES;
        assertThat(found.isTorn()).as("%s bytes", kept).isEqualTo(inDoubt);
        assertThat(disk.exists(SEGMENT)).isTrue();
        assertThat(found.read(0, 10).bytes()).containsExactly(1, 2, 3, 1, 2, 3);
      }
    }
  }

  @Test
  void filesThatEndBeforeTheirEntriesAreTornAfterTheJournalIsGone() throws IOException {
    losePowerAfterAnAppend();
    cut(DATA, 0);
    cut(LOG, ReplicaLog.HEADER + ReplicaLog.RECORD);
    ChunkStore store = store();
    assertThat(store.open().get(0).isTorn()).isTrue();
    store.checkpoint(0);
    store.checkpoint(1);

    assertThat(disk.exists(SEGMENT)).isFalse();
    assertThat(start().isTorn()).isTrue();
  }

  @Test
  void entriesThatCouldNotBeReplayedStayUntilTheyAre() throws IOException {
    losePowerAfterAnAppend();
    InterruptedFiles files = new InterruptedFiles(new SimulatedFolder(disk, 1 << 30));
    ChunkStore store = new ChunkStore(files, true, new JournalLimits(0, 0, Duration.ZERO));
    files.unwritable = DATA;
    StoredReplica found = store.open().get(0);
    assertThat(found.isUnreadable()).isTrue();
    assertThatThrownBy(() -> store.checkpoint(0)).hasMessageContaining("waits for its replay");

    files.unwritable = "";

    assertThat(store.readAgain(found).read(0, 10).bytes()).containsExactly(1, 2, 3, 1, 2, 3);
    store.checkpoint(0);
    assertThat(disk.list()).containsExactly(DATA, LOG);
  }
}
