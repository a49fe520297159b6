package dev.troupe.gfs.webhdfs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.net.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import org.apache.pekko.util.ByteString;

/**
 * The checksum that HDFS gives a file of the same bytes and block size, which DistCp compares: the
 * MD5 of each block's MD5 of the CRC32C of each 512 bytes.
 */
final class FileChecksum {

  static final int BYTES_PER_CRC = 512;

  /** HDFS digests the whole buffer of its blocks' MD5s, which begins so large and doubles. */
  private static final int FIRST_BUFFER = 32;

  private static final int MD5_BYTES = 16;

  private final long blockSize;
  private final CRC32C crc = new CRC32C();
  private final MessageDigest block = Hashes.named("MD5");
  private final MessageDigest file = Hashes.named("MD5");
  private long inBlock;
  private long blocks;

  FileChecksum(long blockSize) {
    this.blockSize = blockSize;
  }

  FileChecksum add(ByteString bytes) {
    byte[] array = bytes.toArrayUnsafe();
    int at = 0;
    while (at < array.length) {
      long space = Math.min(BYTES_PER_CRC - inBlock % BYTES_PER_CRC, blockSize - inBlock);
      int taken = (int) Math.min(space, array.length - at);
      crc.update(array, at, taken);
      at += taken;
      inBlock += taken;
      if (inBlock == blockSize) {
        endCrc();
        endBlock();
      } else if (inBlock % BYTES_PER_CRC == 0) {
        endCrc();
      }
    }
    return this;
  }

  private void endCrc() {
    block.update(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
    crc.reset();
  }

  private void endBlock() {
    file.update(block.digest());
    blocks++;
    inBlock = 0;
  }

  /** Call it once, after the last byte. */
  ObjectNode json() {
    if (inBlock % BYTES_PER_CRC != 0) {
      endCrc();
    }
    if (inBlock != 0) {
      endBlock();
    }
    long buffer = FIRST_BUFFER;
    while (buffer < blocks * MD5_BYTES) {
      buffer *= 2;
    }
    for (long filled = blocks * MD5_BYTES; filled < buffer; filled++) {
      file.update((byte) 0);
    }
    int bytesPerCrc = blocks == 0 ? 0 : BYTES_PER_CRC;
    long crcsPerBlock = blocks > 1 ? (blockSize + BYTES_PER_CRC - 1) / BYTES_PER_CRC : 0;
    // HDFS shows the unused end of its buffer too, and scripts compare the text.
    ByteBuffer bytes = ByteBuffer.allocate(FIRST_BUFFER);
    bytes.putInt(bytesPerCrc).putLong(crcsPerBlock).put(file.digest());
    String crcName = blocks == 0 ? "CRC32" : "CRC32C";
    return HdfsJson.object()
        .put("algorithm", "MD5-of-" + crcsPerBlock + "MD5-of-" + bytesPerCrc + crcName)
        .put("bytes", HexFormat.of().formatHex(bytes.array()))
        .put("length", bytes.position());
  }
}
