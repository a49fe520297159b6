package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.RecordFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** §3.3: readers see each record once, whatever lies between them. */
class RecordScannerTest {

  private static final long FILE = 7;

  private final ByteBuffer chunk = ByteBuffer.allocate(4096);

  private void put(long writer, long number, String text) {
    RecordFormat.put(chunk, FILE, writer, number, ByteString.fromString(text));
  }

  /** What a reader finds that gets the bytes in pieces of this size. */
  private List<String> read(int pieceSize, byte[] bytes) {
    RecordScanner scanner = new RecordScanner(FILE);
    List<ByteString> records = new ArrayList<>();
    for (int from = 0; from < bytes.length; from += pieceSize) {
      int to = Math.min(bytes.length, from + pieceSize);
      records.addAll(scanner.add(Arrays.copyOfRange(bytes, from, to)));
    }
    records.addAll(scanner.end());
    return records.stream().map(ByteString::utf8String).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 17, 4096})
  void duplicatesAndPaddingAreSkipped_3_3(int pieceSize) {
    put(1, 1, "a");
    put(2, 1, "b");
    put(1, 1, "a");
    put(1, 2, "");
    put(1, 3, "c");
    put(1, 2, "");
    assertThat(read(pieceSize, chunk.array())).containsExactly("a", "b", "", "c");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64, 4096})
  void whatIsBehindATornRecordIsFound(int pieceSize) {
    put(1, 1, "whole");
    int torn = chunk.position();
    put(1, 2, "torn in the middle, and appended again");
    chunk.position(torn + RecordFormat.HEADER + 5);
    put(1, 2, "torn in the middle, and appended again");
    put(2, 1, "last");
    byte[] bytes = Arrays.copyOf(chunk.array(), chunk.position());
    assertThat(read(pieceSize, bytes))
        .containsExactly("whole", "torn in the middle, and appended again", "last");
    assertThat(read(pieceSize, Arrays.copyOf(bytes, bytes.length - 1))).hasSize(2);
  }

  @Test
  void aRecordOfAnotherFileIsNone() {
    RecordFormat.put(chunk, FILE + 1, 1, 1, ByteString.fromString("of another file"));
    put(1, 1, "own");
    assertThat(read(100, chunk.array())).containsExactly("own");
  }

  @Test
  void flippedBitsNeverPassForARecord_5_2() {
    put(1, 1, "some text that is checked");
    int length = chunk.position();
    Random random = new Random(1);
    for (int i = 0; i < length; i++) {
      byte[] damaged = Arrays.copyOf(chunk.array(), length);
      damaged[i] ^= (byte) (1 << random.nextInt(8));
      assertThat(read(length, damaged)).as("byte %d", i).isEmpty();
    }
  }
}
