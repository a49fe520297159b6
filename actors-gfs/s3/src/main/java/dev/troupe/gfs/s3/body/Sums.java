package dev.troupe.gfs.s3.body;

import java.util.HexFormat;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** Computes the length, MD5 and checksum of the bytes that are stored. */
public final class Sums {

  /** The sums of all the bytes; {@code md5} is in hex. */
  public record Result(long length, String md5, Optional<Checksum> checksum) {}

  private final Digest md5 = Algorithm.MD5.start();
  private final Optional<Algorithm> algorithm;
  private final Optional<Digest> checksum;
  private long length;

  public Sums(Optional<Algorithm> algorithm) {
    this.algorithm = algorithm;
    this.checksum = algorithm.map(Algorithm::start);
  }

  /** Returns the same bytes. */
  public ByteString add(ByteString bytes) {
    length += bytes.size();
    md5.update(bytes);
    checksum.ifPresent(digest -> digest.update(bytes));
    return bytes;
  }

  long length() {
    return length;
  }

  /** Call it once. */
  public Result finish() {
    return new Result(
        length,
        HexFormat.of().formatHex(md5.finish()),
        checksum.map(digest -> Checksum.of(algorithm.orElseThrow(), digest.finish())));
  }
}
