package dev.troupe.gfs.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.s3.Generator;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsersTest {

  @Test
  void keysAndParametersArriveUnchanged() {
    Generator.forSeeds(
        1000,
        draw -> {
          String key = draw.text();
          String value = draw.text();
          String target =
              "/b/" + UriText.encodePath(key) + "?x-id=" + URLEncoder.encode(value, UTF_8);
          S3Request request = S3Request.parse("GET", target, Map.of());
          assertThat(URI.create(target).getPath()).isEqualTo("/b/" + key);
          assertThat(request.name()).isEqualTo(new ObjectName("b", key));
          assertThat(request.text("x-id")).isEqualTo(value);
          Generator.unlessRefused(
              () -> Operation.of(S3Request.parse("GET", draw.damaged(target), Map.of())));
        });
  }

  @Test
  void theSourceOfACopyArrivesUnchangedInBothEncodings() {
    Generator.forSeeds(
        300,
        draw -> {
          String key = draw.text() + " +?versionId=1";
          for (String sent : List.of(UriText.encodePath(key), URLEncoder.encode(key, UTF_8))) {
            Map<String, String> headers = Map.of("x-amz-copy-source", "b/" + sent);
            assertThat(S3Request.parse("PUT", "/b/c", headers).copySource())
                .contains(new ObjectName("b", key));
          }
        });
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /b?list-type=2&metadata=true, LIST_OBJECTS_V2",
    "GET, /b?versions&metadata=true, LIST_VERSIONS",
    "GET, /b?allow-unordered=true, LIST_OBJECTS",
    "GET, /?delimiter=/&max-keys=1000, LIST_BUCKETS",
    "GET, /b/k?v=7, GET_OBJECT",
    "HEAD, /b/k?v=7, HEAD_OBJECT"
  })
  void aReadPassesOverWhatS3DoesNotKnow(String method, String target, Operation operation) {
    assertThat(Operation.of(S3Request.parse(method, target, Map.of()))).isEqualTo(operation);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /b?policy&metadata=true",
    "GET, /b?object-lock",
    "GET, /b?tagging",
    "GET, /b?start-after=k",
    "GET, /b?list-type=2&marker=k",
    "GET, /b/k?acl",
    "GET, /b/k?attributes",
    "HEAD, /b/k?uploadId=1",
    "PUT, /b/k?v=7",
    "POST, /b?delete&v=7",
    "DELETE, /b/k?v=7",
    "DELETE, /b?v=7"
  })
  void otherParametersAreRefused(String method, String target) {
    assertThatThrownBy(() -> Operation.of(S3Request.parse(method, target, Map.of())))
        .hasMessageStartingWith("Troupe does not implement " + method + " with ?");
  }

  @Test
  void textStaysTextInXml() {
    Generator.forSeeds(
        300,
        draw -> {
          String text = draw.text() + "\r\n" + draw.text();
          ByteString xml =
              XmlWriter.DECLARATION.concat(new XmlWriter("A").add("Key", text).bytes());
          assertThat(XmlElement.parse(xml, "A").required("Key")).isEqualTo(text);
          Generator.unlessRefused(() -> XmlElement.parse(draw.damaged(xml), "A"));
          S3Failure quoting = S3Error.INVALID_URI.because(new String(draw.bytes(50), UTF_8));
          assertThat(XmlElement.parse(quoting.xml().bytes(), "Error").children()).hasSize(2);
        });
  }

  @Test
  void xmlHasNoEntitiesAndABoundedSize() {
    for (String xml :
        List.of(
            "",
            "<B/>",
            "<A/><A/>",
            "<!DOCTYPE A [<!ENTITY e 'x'>]><A>&e;</A>",
            "<A>".repeat(50) + "</A>".repeat(50),
            "<A>" + "<B/>".repeat(60_000) + "</A>")) {
      assertThat(Generator.unlessRefused(() -> XmlElement.parse(ByteString.fromString(xml), "A")))
          .isEmpty();
    }
  }

  @Test
  void aRangeHasTheBytesThatWereAskedForAndExist() {
    Generator.forSeeds(
        1000,
        draw -> {
          int size = draw.below(12);
          int first = draw.below(14);
          int last = first + draw.below(14);
          List<Long> all = LongStream.range(0, size).boxed().toList();
          String both = "bytes=" + first + "-" + last;
          assertThat(offsets(both, size))
              .isEqualTo(all.stream().limit(last + 1L).skip(first).toList());
          assertThat(offsets("bytes=" + first + "-", size))
              .isEqualTo(all.stream().skip(first).toList())
              .isEqualTo(offsets(both + "9".repeat(30), size));
          assertThat(offsets("bytes=-" + last, size))
              .isEqualTo(all.stream().filter(at -> at >= size - last).toList());
          assertThat(all.containsAll(offsets(draw.damaged(both), size))).isTrue();
          assertThat(Generator.unlessRefused(() -> ByteRange.ofCopy(both, size)).isPresent())
              .isEqualTo(last < size);
        });
  }

  private static List<Long> offsets(String header, long size) {
    return Generator.unlessRefused(
            () -> ByteRange.ofRead(header, size).orElse(new ByteRange(0, size)))
        .stream()
        .flatMap(range -> LongStream.range(range.begin(), range.end()).boxed())
        .toList();
  }
}
