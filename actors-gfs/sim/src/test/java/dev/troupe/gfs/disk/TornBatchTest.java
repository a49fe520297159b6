package dev.troupe.gfs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.disk.JournalEntry.Kind;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tears batches of several entries, which only several threads write, and so no simulation. */
class TornBatchTest {
  private static final int SEEDS = Integer.getInteger("power.seeds", 40);
  private static final long FIRST_SEED = Long.getLong("power.seed", 1);
  private static final String SEGMENT = FileNames.of(1) + FileNames.SEGMENT;

  private SimFiles disk;
  private Random random;

  private ChunkStore store() {
    JournalLimits limits = new JournalLimits(1 << 30, 1 << 16, Duration.ofHours(1));
    return new ChunkStore(new SimulatedFolder(disk, 1 << 30), true, limits);
  }

  private Piece piece() {
    byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 500 : 50_000)];
    random.nextBytes(bytes);
    return Piece.of(bytes, Checksums.ofBlocks(bytes, bytes.length));
  }

  /** Returns the bytes of chunk 1, which are confirmed. */
  private byte[] begin(long seed) throws IOException {
    disk = SimFiles.standalone(seed);
    disk.leavesHoles(true);
    random = new Random(seed);
    Piece confirmed = piece();
    store().create(1, 1).append(List.of(confirmed));
    return confirmed.bytes();
  }

  private void appendBatch(long firstHandle) throws IOException {
    List<byte[]> entries = new ArrayList<>();
    for (long handle = firstHandle; handle < firstHandle + 8; handle++) {
      Piece piece = piece();
      byte[] log = ReplicaLog.anew(handle, 1, Extent.EMPTY.with(piece)).bytes();
      entries.add(JournalEntry.bytes(Kind.GROWN, handle, 0, log, 0, List.of(piece)));
    }
    disk.append(SEGMENT, JournalEntry.batch(entries));
  }

  @Test
  void holesInTheLastBatchAreNoDamage() throws IOException {
    int withHoles = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      byte[] confirmed = begin(seed);
      appendBatch(10);
      disk.losePower();

      List<StoredReplica> found = store().open();

      assertThat(found).as("seed %s", seed).noneMatch(it -> it.isTorn() || it.damage() != null);
      assertThat(found.get(0).holds(0, confirmed)).as("seed %s", seed).isTrue();
      withHoles += FileNames.numbers(disk.list(), DamagedSegments.ENDING).size();
    }
    assertThat(withHoles).isGreaterThanOrEqualTo(SEEDS / 4);
  }

  @Test
  void aHoleInAnEarlierBatchIsDamage() throws IOException {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      byte[] confirmed = begin(seed);
      int from = disk.length(SEGMENT);
      appendBatch(10);
      byte[] bytes = disk.read(SEGMENT);
      int sector = random.nextInt(from + 1, bytes.length - 4) / Sectors.BYTES * Sectors.BYTES;
      int end = Math.min(bytes.length, sector + Sectors.BYTES);
      Arrays.fill(bytes, Math.max(from, sector), end, (byte) 0);
      disk.write(SEGMENT, bytes);
      appendBatch(20);
      disk.sync(SEGMENT);
      disk.syncFolder();
      disk.losePower();
      store().open();
      disk.losePower();

      List<StoredReplica> found = store().open();

      assertThat(found).as("seed %s", seed).allMatch(it -> it.isTorn() && it.damage() == null);
      assertThat(found.get(0).holds(0, confirmed)).as("seed %s", seed).isTrue();
    }
  }
}
