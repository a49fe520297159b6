package dev.troupe.gfs.s3.body;

import dev.troupe.net.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.apache.pekko.util.ByteString;

/** A running hash or CRC. */
interface Digest {
  void update(ByteBuffer bytes);

  default void update(ByteString bytes) {
    bytes.getByteBuffers().forEach(this::update);
  }

  byte[] finish();

  /** One of the JDK's hashes. */
  record Hash(MessageDigest hash) implements Digest {
    static Hash named(String name) {
      return new Hash(Hashes.named(name));
    }

    @Override
    public void update(ByteBuffer bytes) {
      hash.update(bytes);
    }

    @Override
    public byte[] finish() {
      return hash.digest();
    }
  }

  /** One of the JDK's CRCs. */
  record Crc32(java.util.zip.Checksum crc) implements Digest {
    @Override
    public void update(ByteBuffer bytes) {
      crc.update(bytes);
    }

    @Override
    public byte[] finish() {
      return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
    }
  }
}
