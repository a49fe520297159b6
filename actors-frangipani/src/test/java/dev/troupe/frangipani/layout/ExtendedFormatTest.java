package dev.troupe.frangipani.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.workstation.FileRules;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Pins the stored forms of special files, extended attributes, holes and names of any bytes. */
class ExtendedFormatTest {
  @Test
  void onlyWhatAnOlderWorkstationWouldMisreadHasTheLaterFormat() throws IOException {
    Inode file = new Inode(Layout.inode(7));
    file.begin(FileKind.FILE, 2, 0644, Instant.EPOCH);
    file.size = 1 << 20;
    String plain = hex(file);
    file.holes = Holes.NONE.with(1, 3);
    assertThat(hex(file)).isEqualTo(plain + "6800010000000100000003");
    file.xattrs = Xattrs.NONE.with("a", ByteString.fromInts(9));
    assertThat(hex(file))
        .isEqualTo("02" + plain.substring(2) + "7800010161000109" + "6800010000000100000003");
    Inode device = new Inode(Layout.inode(7));
    device.begin(FileKind.BLOCK_DEVICE, 2, 0644, Instant.EPOCH);
    device.device = 0x801;
    assertThat(hex(device)).startsWith("02" + "00".repeat(8) + "62").endsWith("6e00000801");

    Bucket bucket = new Bucket(Layout.bucket(1, 0));
    String latin = NameBytes.decode(new byte[] {(byte) 0xE9});
    bucket.add(new DirectoryEntry(latin, 9, FileKind.FILE));
    assertThat(hex(bucket)).isEqualTo("02" + "00".repeat(8) + "01e90000000966");
    bucket.remove(latin);
    assertThat(hex(bucket)).startsWith("01");
    bucket.add(new DirectoryEntry("p", 9, FileKind.FIFO));
    assertThat(hex(bucket)).startsWith("02");
  }

  @Test
  void theFullestInodeIsOneBlock() {
    Inode file = new Inode(Layout.inode(7));
    file.begin(FileKind.FILE, 2, 0644, Instant.EPOCH);
    file.ranges = Collections.nCopies(FileRules.MAX_RANGES, new Inode.Range(5, 6, 7, 8, true));
    file.xattrs = Xattrs.NONE.with("a", ByteString.fromArray(new byte[Xattrs.MAX_BYTES - 4]));
    for (int i = 0; i < Holes.MAX; i++) {
      file.holes = file.holes.with(2 * i, 2 * i + 1);
    }
    assertThat(file.encode()).hasSizeLessThanOrEqualTo(Blocks.SIZE);
  }

  @Test
  void anyBytesComeBackFromTheirName() {
    Random random = new Random(1);
    byte[] some = HexFormat.of().parseHex("2b252f61c3a9edb3a0f09f92808280efbfbdff");
    for (int round = 0; round < 20_000; round++) {
      byte[] name = new byte[random.nextInt(7)];
      for (int i = 0; i < name.length; i++) {
        name[i] = some[random.nextInt(some.length)];
      }
      String path = "/" + NameBytes.decode(name);
      assertThat(NameBytes.encode(path.substring(1))).isEqualTo(name);
      assertThat(NameBytes.pathOf(URI.create("x://h" + NameBytes.toUriPath(path)))).isEqualTo(path);
    }
    assertThat(NameBytes.isCanonical("" + (char) 0xDCC3 + (char) 0xDCA9)).isFalse();
  }

  /** Encodes the block once more after reading it. */
  private static String hex(Metadata block) throws IOException {
    return HexFormat.of().formatHex(Metadata.decode(block.block, block.encode()).encode());
  }
}
