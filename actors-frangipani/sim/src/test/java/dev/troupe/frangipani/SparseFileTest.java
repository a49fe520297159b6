package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.HoleRules;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseFileTest extends Scene {
  private static final int BLOCK = Blocks.SIZE;

  SparseFileTest() {
    super(oneServer());
  }

  private void write(OpenFile file, long at, int count) {
    byte[] ones = new byte[count];
    Arrays.fill(ones, (byte) 1);
    on("w1", fs -> fs.write(file, at, ByteBuffer.wrap(ones)));
  }

  @Test
  void bytesAndHolesFollowAnArrayThroughWritesPunchesAndTruncations() {
    Random random = new Random(1);
    OpenFile file = open("w1", "/f");
    OpenFile other = open("w2", "/f");
    byte[] expected = {};
    BitSet stored = new BitSet();
    for (int step = 0; step < 120; step++) {
      int from = random.nextInt(10) * BLOCK + random.nextInt(2) * random.nextInt(BLOCK);
      int to = (from / BLOCK + 1 + random.nextInt(3)) * BLOCK + random.nextInt(2) * 100;
      switch (random.nextInt(5)) {
        case 0 -> {
          on("w1", fs -> fs.truncate(file, from, true));
          expected = Arrays.copyOf(expected, from);
          stored.clear(Holes.blockFrom(from), 16);
        }
        case 1, 2 -> {
          write(file, from, to - from);
          expected = Arrays.copyOf(expected, Math.max(expected.length, to));
          Arrays.fill(expected, from, to, (byte) 1);
          stored.set(from / BLOCK, Holes.blockFrom(to));
        }
        default -> {
          on("w1", fs -> fs.run("/f", tx -> HoleRules.punch(tx, file, from, to)));
          int end = Math.min(to, expected.length);
          for (int at = from; at < end; at = (int) FileRules.nextBlock(at)) {
            int first = at - at % BLOCK;
            Arrays.fill(expected, at, Math.min(end, first + BLOCK), (byte) 0);
            byte[] block = Arrays.copyOfRange(expected, first, first + BLOCK);
            stored.set(at / BLOCK, !Arrays.equals(block, new byte[BLOCK]));
          }
        }
      }
      if (step % 3 == 0) {
        ByteBuffer found = ByteBuffer.allocate(16 * BLOCK);
        on("w2", fs -> fs.read(other, 0, found));
        assertThat(found.flip().mismatch(ByteBuffer.wrap(expected))).isEqualTo(-1);
        Holes holes = on("w2", fs -> fs.run("/f", tx -> tx.inode(other, Mode.SHARED).holes));
        for (int at = 0; at < expected.length; at += BLOCK) {
          assertThat(holes.contains(at)).isEqualTo(!stored.get(at / BLOCK));
        }
      }
    }
    assertSound("w1");
  }

  /** Few bytes travel in the record, and many after it. */
  @ParameterizedTest
  @ValueSource(ints = {10, 3 * BLOCK})
  void aCrashLeavesNoBytesInAHole(int count) {
    OpenFile file = open("w1", "/f");
    write(file, 8 * BLOCK, 1);
    sync("w1");
    write(file, BLOCK, count);
    stallWriteBack(
        "w1", count < BLOCK ? to(Layout.Region.LOG) : write -> hasLaterInode(write, count));
    assertSound("w2");
    sim.node("w1").crash();
    assertThat(read("w2", "/f")).isEqualTo("\0".repeat(8 * BLOCK) + "\1");
    assertThat(on("w2", fs -> fs.stat("/f", false)).allocated()).isEqualTo(1);
    assertSound("w2");
  }

  private static boolean hasLaterInode(Write write, int filled) {
    return write.puts().stream()
        .anyMatch(
            put ->
                Layout.regionOf(put.block()) == Layout.Region.INODE
                    && Content.of(put.block(), put.bytes()) instanceof Inode inode
                    && !inode.isFree()
                    && inode.status().allocated() > filled);
  }

  @Test
  void aPunchGivesRoomBackAndLeavesTheSnapshotAlone() {
    OpenFile file = open("w1", "/f");
    write(file, 0, 8 * BLOCK);
    sync("w1");
    long before = on("w1", FrangipaniClient::usage).used();
    on("w1", fs -> fs.run("/f", tx -> HoleRules.punch(tx, file, 0, 4 * BLOCK)));
    on("w1", fs -> fs.snapshot("s"));
    assertThat(before - on("w1", FrangipaniClient::usage).used()).isGreaterThan(3 * BLOCK);
    on("w1", fs -> fs.run("/f", tx -> HoleRules.punch(tx, file, 0, 6 * BLOCK)));
    sync("w1");
    String kept = on("w2", fs -> read(fs.mountSnapshot("s"), "/f"));
    assertThat(kept).isEqualTo("\0".repeat(4 * BLOCK) + "\1".repeat(4 * BLOCK));
  }

  @Test
  void ofTooManyHolesTheShortestCountsAsData() {
    Holes holes = Holes.NONE.with(0, 1);
    for (int i = 1; i <= Holes.MAX; i++) {
      holes = holes.with(3 * i, 3 * i + 2);
    }
    assertThat(holes.contains(0)).isFalse();
    assertThat(holes.bytesBefore(Layout.MAX_FILE_BYTES)).isEqualTo(2L * Holes.MAX * BLOCK);
  }
}
