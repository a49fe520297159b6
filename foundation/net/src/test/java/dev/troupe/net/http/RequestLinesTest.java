package dev.troupe.net.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

class RequestLinesTest {

  private static final List<String> PLAIN =
      List.of(
          "X: é~~",
          "Content-Length: 0~~",
          "content-length:09~~GET /é~",
          "Content-Length: 6~X: 1~~~~é",
          "Transfer-Encoding: chunked~~1~\n~0~X: é~~");
  private static final List<String> UNUSUAL =
      List.of(
          "content-length:~ 9",
          "Content-Length: 1~ 0",
          "Transfer-Encoding: gzip",
          "Content-Length: 1~Content-Length: 1",
          "Content-Length: 1~Transfer-Encoding: chunked");

  @Test
  void onlyRequestLinesAreEscapedHoweverTheBytesArrive() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      StringBuilder sent = new StringBuilder();
      random
          .ints(6, 0, PLAIN.size())
          .forEach(it -> sent.append("PUT /世 HTTP/1.1~").append(PLAIN.get(it)));
      sent.append("PUT /世 HTTP/1.1~")
          .append(UNUSUAL.get(seed % UNUSUAL.size()))
          .append("~~GET /é~~GET /é~");
      String text = sent.toString().replace("~", "\r\n");
      ByteString out = ByteString.emptyByteString();
      RequestLines lines = new RequestLines();
      for (ByteString left = ByteString.fromString(text); !left.isEmpty(); ) {
        int size = 1 + random.nextInt(1 + seed);
        out = out.concat(lines.escaped(left.take(size)));
        left = left.drop(size);
      }
      assertThat(out.utf8String())
          .as("seed %d", seed)
          .isEqualTo(
              text.replace("世", "%E4%B8%96")
                  .replaceAll("(?im)^(content|transfer)-.*\r\n", "Raw-$0$0"));
    }
  }
}
