package dev.troupe.gfs.s3;

import dev.troupe.gfs.s3.wire.S3Failure;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/** Draws the inputs of property tests. */
public record Generator(Random random) {
  private static final int[] LETTERS = "ab0/ +%&=?;<>]\"'~*äｚ😀".codePoints().toArray();

  /** A failure names its seed. */
  public static void forSeeds(int count, Consumer<Generator> property) {
    for (int seed = 0; seed < count; seed++) {
      try {
        property.accept(new Generator(new Random(seed * 0x9E3779B97F4A7C15L)));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /** Empty if it is refused with one of S3's errors; any other failure is a fault. */
  public static <T> Optional<T> unlessRefused(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (S3Failure refused) {
      return Optional.empty();
    }
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  public byte[] bytes(int max) {
    byte[] bytes = new byte[below(max + 1)];
    random.nextBytes(bytes);
    return bytes;
  }

  public String text() {
    int[] drawn = random.ints(1 + below(12), 0, LETTERS.length).map(at -> LETTERS[at]).toArray();
    return new String(drawn, 0, drawn.length);
  }

  /** Cuts the bytes short, or drops, adds or changes one. */
  public ByteString damaged(ByteString bytes) {
    int at = below(bytes.size());
    ByteString other = ByteString.fromInts(bytes.apply(at) ^ (1 << below(8)));
    ByteString rest =
        switch (below(4)) {
          case 0 -> ByteString.emptyByteString();
          case 1 -> bytes.drop(at + 1);
          case 2 -> other.concat(bytes.drop(at));
          default -> other.concat(bytes.drop(at + 1));
        };
    return bytes.take(at).concat(rest);
  }

  public String damaged(String text) {
    return damaged(ByteString.fromString(text)).utf8String();
  }
}
