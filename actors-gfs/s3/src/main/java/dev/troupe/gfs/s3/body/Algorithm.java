package dev.troupe.gfs.s3.body;

import dev.troupe.gfs.s3.wire.Unsupported;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The algorithms of S3's checksums. */
public enum Algorithm {
  CRC32(0xEDB88320L),
  CRC32C(0x82F63B78L),
  CRC64NVME(Crc64Nvme.POLYNOMIAL),
  MD5(0),
  SHA1(0),
  SHA256(0),
  SHA512(0);

  static final String HEADERS = "x-amz-checksum-";

  /** With the lowest power in the highest bit; 0 for a hash. */
  private final long polynomial;

  Algorithm(long polynomial) {
    this.polynomial = polynomial;
  }

  public static Algorithm named(String name) {
    return Stream.of(values())
        .filter(it -> it.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() -> Unsupported.feature("the checksum " + name));
  }

  public String header() {
    return HEADERS + name().toLowerCase(Locale.ROOT);
  }

  public String element() {
    return "Checksum" + name();
  }

  public boolean isCrc() {
    return polynomial != 0;
  }

  Digest start() {
    return switch (this) {
      case CRC32 -> new Digest.Crc32(new java.util.zip.CRC32());
      case CRC32C -> new Digest.Crc32(new java.util.zip.CRC32C());
      case CRC64NVME -> new Crc64Nvme();
      case MD5, SHA1, SHA256, SHA512 -> Digest.Hash.named(name().replace("SHA", "SHA-"));
    };
  }

  /** The checksum of the arrays, one after the other. */
  public byte[] of(List<byte[]> arrays) {
    Digest digest = start();
    arrays.forEach(bytes -> digest.update(ByteBuffer.wrap(bytes)));
    return digest.finish();
  }

  /** The CRC of two pieces from the CRC of each: first * x^(8 * secondLength) + second. */
  public byte[] combine(byte[] first, byte[] second, long secondLength) {
    long one = 1L << (Byte.SIZE * first.length - 1);
    long shifted = new BigInteger(1, first).longValue();
    long power = one >>> Byte.SIZE;
    for (long left = secondLength; left > 0; left >>= 1) {
      shifted = (left & 1) == 0 ? shifted : multiply(shifted, power, one);
      power = multiply(power, power, one);
    }
    long sum = shifted ^ new BigInteger(1, second).longValue();
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
    return Arrays.copyOfRange(bytes, Long.BYTES - first.length, Long.BYTES);
  }

  private long multiply(long left, long right, long one) {
    long product = 0;
    long term = right;
    for (long bit = one; bit != 0; bit >>>= 1) {
      product ^= (left & bit) == 0 ? 0 : term;
      term = (term >>> 1) ^ ((term & 1) * polynomial);
    }
    return product;
  }
}
