package dev.troupe.bench.gfs;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Records of 100 to 1,000 bytes, each with its number in front, the same ones each time.
 *
 * @param count of them
 */
record Records(int count) {

  private static final int LEAST = 100;
  private static final int MOST = 1_000;

  /** Prime to the number of lengths, so that all of them are there, mixed. */
  private static final long STRIDE = 541;

  /** The length of one of them. */
  static int length(int number) {
    return LEAST + (int) (number * STRIDE % (MOST - LEAST + 1));
  }

  /** One of them, counted from 0. */
  static byte[] record(int number) {
    byte[] record = new byte[length(number)];
    new Content(Long.MAX_VALUE).part(number, Content.BLOCK).buffer().get(record);
    ByteBuffer.wrap(record).putInt(number);
    return record;
  }

  /** Looks whether all have arrived, each once and as it was. */
  final class Check {

    private final BitSet seen = new BitSet(count);

    /**
     * Takes the next one.
     *
     * @throws IllegalStateException if it is none of ours, or came before
     */
    void accept(byte[] record) {
      int number = record.length < Integer.BYTES ? -1 : ByteBuffer.wrap(record).getInt();
      if (number < 0 || number >= count || !Arrays.equals(record, record(number))) {
        throw new IllegalStateException("a record that nobody has written: number " + number);
      }
      if (seen.get(number)) {
        throw new IllegalStateException("record " + number + " is there twice");
      }
      seen.set(number);
    }

    /** Takes all of a stream that has them in their order, with nothing between them. */
    void acceptAll(InputStream log) throws IOException {
      byte[] record = log.readNBytes(length(0));
      for (int next = 1; record.length > 0; next++) {
        accept(record);
        record = log.readNBytes(length(next));
      }
    }

    /**
     * Must be called when there are no more.
     *
     * @throws IllegalStateException if one is missing
     */
    void end() {
      if (seen.cardinality() != count) {
        throw new IllegalStateException(
            count - seen.cardinality() + " acknowledged records are missing");
      }
    }
  }
}
