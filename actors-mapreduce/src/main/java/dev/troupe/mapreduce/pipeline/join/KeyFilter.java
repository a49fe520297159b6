package dev.troupe.mapreduce.pipeline.join;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A Bloom filter of the hashes of keys. All bits of a key lie in one word, so a test misses the
 * processor's cache at most once (Putze, Sanders and Singler, WEA 2007).
 */
final class KeyFilter {

  /** 8 MiB. A filter begins with so many, since nobody knows the number of different keys. */
  private static final int MAX_WORDS = 1 << 20;

  /** With this share of its bits set, about one absent key in a hundred passes. */
  private static final double SPARSE = 0.3;

  /** With this share, more than a third of them do. */
  private static final double FULL = 0.75;

  /** Odd, so the high bits of a product depend on all bits of the hash. */
  private static final long SPREAD = 0xd6e8feb86659fd93L;

  private final long[] words;

  KeyFilter() {
    this(new long[MAX_WORDS]);
  }

  private KeyFilter(long[] words) {
    this.words = words;
  }

  void add(int hash) {
    words[hash & (words.length - 1)] |= bits(hash);
  }

  boolean mayHave(int hash) {
    long bits = bits(hash);
    return (words[hash & (words.length - 1)] & bits) == bits;
  }

  /** A shift takes the lowest six bits of its distance. */
  private static long bits(int hash) {
    long spread = hash * SPREAD;
    return (1L << (spread >>> 58))
        | (1L << (spread >>> 52))
        | (1L << (spread >>> 46))
        | (1L << (spread >>> 40));
  }

  /**
   * Ends the filter's use. It shows the number of words of the smallest filter that is sparse, and
   * then those words, in pieces of at most so many bytes. A full filter has no words.
   */
  void write(int pieceBytes, Consumer<byte[]> out) {
    int size = words.length;
    while (size > 1 && share(size / 2, size / 2) <= SPARSE) {
      size /= 2;
      for (int i = 0; i < size; i++) {
        words[i] |= words[size + i];
      }
    }
    if (share(size, 0) > FULL) {
      size = 0;
    }
    out.accept(ByteBuffer.allocate(Integer.BYTES).putInt(size).array());
    int each = pieceBytes / Long.BYTES;
    for (int from = 0; from < size; from += each) {
      ByteBuffer piece = ByteBuffer.allocate(Math.min(each, size - from) * Long.BYTES);
      piece.asLongBuffer().put(words, from, piece.capacity() / Long.BYTES);
      out.accept(piece.array());
    }
  }

  /** The share of set bits in so many words, if each also had those of the word so far behind. */
  private double share(int size, int behind) {
    long set = 0;
    for (int i = 0; i < size; i++) {
      set += Long.bitCount(words[i] | words[behind + i]);
    }
    return (double) set / size / Long.SIZE;
  }

  /**
   * Takes the pieces of {@link #write} from their source; empty if the filter was full. Without any
   * piece there was no key.
   */
  static Optional<KeyFilter> read(Consumer<Consumer<byte[]>> source) {
    LongBuffer[] read = {null};
    source.accept(
        piece -> {
          if (read[0] == null) {
            read[0] = LongBuffer.allocate(ByteBuffer.wrap(piece).getInt());
          } else {
            read[0].put(ByteBuffer.wrap(piece).asLongBuffer());
          }
        });
    long[] words = read[0] == null ? new long[1] : read[0].array();
    return words.length == 0 ? Optional.empty() : Optional.of(new KeyFilter(words));
  }
}
