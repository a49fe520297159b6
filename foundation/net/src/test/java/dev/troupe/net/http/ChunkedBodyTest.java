package dev.troupe.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkedBodyTest {

  private static final int MAX_AT_ONCE = 40;

  /** The data of the new chunks, then a bar and what follows them. */
  private static String decoded(String sent, Random random) {
    RequestLines lines = new RequestLines();
    lines.escaped(ByteString.fromString("PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"));
    StringBuilder out = new StringBuilder();
    for (ByteString left = ByteString.fromString(sent); !left.isEmpty(); ) {
      int size = random.nextInt(MAX_AT_ONCE + 1);
      out.append(lines.escaped(left.take(size)).utf8String());
      left = left.drop(size);
    }
    StringBuilder data = new StringBuilder();
    while (!out.isEmpty() && Character.digit(out.charAt(0), 16) > 0) {
      int begin = out.indexOf("\r\n") + 2;
      int end = begin + Integer.parseInt(out.substring(0, begin - 2), 16);
      assertThat(end - begin).isLessThanOrEqualTo(MAX_AT_ONCE);
      assertThat(out.substring(end, end + 2)).isEqualTo("\r\n");
      data.append(out, begin, end);
      out.delete(0, end + 2);
    }
    return data + "|" + out;
  }

  @Test
  void theDataStayTheSameAndOnlyAWholeBodyEnds() {
    String[] sizeLines = {"%x\r\n", "%020X\r\n", "%x ;a=b\r\n"};
    String end = "0\r\nTrailer: 1\r\n\r\n";
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      StringBuilder sent = new StringBuilder();
      StringBuilder data = new StringBuilder();
      for (int chunks = random.nextInt(6); chunks > 0; chunks--) {
        StringBuilder chunk = new StringBuilder();
        random
            .ints(1L + random.nextInt(200), 0, 5)
            .forEach(it -> chunk.append("0a;\r\n".charAt(it)));
        sent.append(sizeLines[random.nextInt(3)].formatted(chunk.length()))
            .append(chunk)
            .append("\r\n");
        data.append(chunk);
      }
      String cut = sent.substring(0, random.nextInt(sent.length() + 1));

      assertThat(decoded(sent + end, random)).as("seed %d", seed).isEqualTo(data + "|" + end);
      assertThat(decoded(cut, random)).as("seed %d", seed).endsWith("|");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"~", "-1~", "x~", "ffffffffffffffff~", "1~a0~", "1\na~"})
  void aFaultIsHandedOn(String sent) {
    assertThat(decoded((sent + "0~~").replace("~", "\r\n"), new Random(1))).contains("|?\r\n");
  }

  @Test
  void anEndlessLineIsAFault() {
    assertThat(decoded("0".repeat(999), new Random(1))).startsWith("|?\r\n");
  }
}
