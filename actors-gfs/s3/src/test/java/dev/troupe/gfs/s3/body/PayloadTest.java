package dev.troupe.gfs.s3.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.s3.Generator;
import dev.troupe.gfs.s3.wire.S3Request;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadTest {

  /** The check values of the catalogue of CRCs. */
  @ParameterizedTest
  @CsvSource({"CRC32,cbf43926", "CRC32C,e3069283", "CRC64NVME,ae8b14860a799888"})
  void crcsAreRightAndCombine(Algorithm crc, String check) {
    assertThat(HexFormat.of().formatHex(crc.of(List.of("123456789".getBytes(UTF_8)))))
        .isEqualTo(check);
    Generator.forSeeds(
        200,
        draw -> {
          byte[] first = draw.bytes(40);
          byte[] second = draw.bytes(1 << draw.below(14));
          assertThat(crc.combine(crc.of(List.of(first)), crc.of(List.of(second)), second.length))
              .isEqualTo(crc.of(List.of(first, second)));
        });
  }

  @Test
  void chunksGiveTheirDataHoweverTheyArriveAndDamageNeverPasses() {
    Generator.forSeeds(
        2000,
        draw -> {
          ByteString data = ByteString.fromArray(draw.bytes(100));
          Algorithm algorithm =
              List.of(Algorithm.values()).get(draw.below(Algorithm.values().length));
          ByteString body = framed(draw, data, algorithm);
          assertThat(decoded(draw, body, algorithm)).isEqualTo(data.toArray());
          Generator.unlessRefused(() -> decoded(draw, draw.damaged(body), algorithm))
              .ifPresent(passed -> assertThat(passed).isEqualTo(data.toArray()));
        });
  }

  private static ByteString framed(Generator draw, ByteString data, Algorithm algorithm) {
    StringBuilder body = new StringBuilder();
    for (ByteString chunk : split(draw, data)) {
      body.append(
          Integer.toHexString(chunk.size()) + "\r\n" + chunk.decodeString(ISO_8859_1) + "\r\n");
    }
    String sum = Checksum.of(algorithm, algorithm.of(List.of(data.toArray()))).value();
    return ByteString.fromString(
        body + "0\r\n" + algorithm.header() + ":" + sum + "\r\n\r\n", ISO_8859_1);
  }

  private static byte[] decoded(Generator draw, ByteString body, Algorithm algorithm) {
    var headers =
        Map.of(
            Payload.SHA256_HEADER,
            "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
            "x-amz-trailer",
            algorithm.header());
    Payload payload =
        new Payload(S3Request.parse("PUT", "/b/k", headers), Optional.empty(), Optional.empty());
    ByteStringBuilder data = new ByteStringBuilder();
    split(draw, body).forEach(piece -> data.append(payload.decode(piece)));
    payload.finish();
    return data.result().toArray();
  }

  private static List<ByteString> split(Generator draw, ByteString bytes) {
    List<ByteString> pieces = new ArrayList<>();
    for (ByteString left = bytes; left.nonEmpty(); ) {
      int size = 1 + draw.below(40);
      pieces.add(left.take(size));
      left = left.drop(size);
    }
    return pieces;
  }
}
