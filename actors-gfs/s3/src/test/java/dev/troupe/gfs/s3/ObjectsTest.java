package dev.troupe.gfs.s3;

import static dev.troupe.gfs.s3.Ports.assertRefused;
import static dev.troupe.gfs.s3.Ports.randomBytes;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

@Tag("slow")
@Timeout(120)
@Tag("cluster")
class ObjectsTest {
  @RegisterExtension final Ports ports = new Ports();

  @Test
  void objectsAreFilesAndFilesAreObjects() {
    assertThat(ports.put("in/a", "abc")).isEqualTo("\"900150983cd24fb0d6963f7d28e17f72\"");
    assertThat(await(ports.gfs().readString(ports.path("in/a")))).isEqualTo("abc");
    await(ports.gfs().writeString(ports.path("out/b"), "result"));
    assertThat(ports.text("out/b")).isEqualTo("result");

    await(
        Source.single(ByteString.fromString("d"))
            .runWith(ports.gfs().appendTo(ports.path("in/a")), ports.system()));
    assertThat(ports.text("in/a")).as("without its old checksum").isEqualTo("abcd");
    await(ports.gfs().append(ports.path("log"), ByteString.fromString("record")));
    assertRefused("InvalidObjectState", () -> ports.text("log"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_536, 65_537, 2_500_000})
  void bytesComeBackWholeAndInRanges(int size) {
    byte[] data = randomBytes(size);
    ports.s3.putObject(it -> it.bucket(ports.bucket).key("a"), RequestBody.fromBytes(data));

    assertThat(ports.s3.headObject(it -> it.bucket(ports.bucket).key("a")).contentLength())
        .isEqualTo(size);
    assertThat(ports.bytes("a")).isEqualTo(data);
    assertRefused("InvalidRange", () -> from(size));
    if (size > 0) {
      assertThat(from(size / 3)).isEqualTo(Arrays.copyOfRange(data, size / 3, size));
    }
  }

  private byte[] from(int first) {
    return ports
        .s3
        .getObjectAsBytes(it -> it.bucket(ports.bucket).key("a").range("bytes=" + first + "-"))
        .asByteArray();
  }

  @Test
  void aCopyKeepsOrReplacesTheMetadata() throws IOException {
    String[] kept = {
      "Content-Type: Text/x;charset=utf-8", "x-amz-meta-by: Zoë", "content-encoding: br"
    };
    String source = "x-amz-copy-source: " + ports.path("a");
    ports.raw("PUT " + ports.path("a"), "abc", kept);

    ports.raw("PUT " + ports.path("b"), "", source);
    ports.raw("PUT " + ports.path("a"), "", source, "x-amz-metadata-directive: REPLACE");

    assertThat(ports.raw("GET " + ports.path("b"), "")).contains(kept).endsWith("abc");
    assertThat(ports.raw("GET " + ports.path("a"), "")).doesNotContain(kept).endsWith("abc");
    assertThat(ports.raw("PUT " + ports.path("c"), "", source, "x-amz-checksum-algorithm: CRC32"))
        .contains("<ChecksumCRC32>NSRBwg==<");
    assertThat(ports.raw("PUT " + ports.path("d"), "", source, "x-amz-copy-source-if-match: x"))
        .contains("PreconditionFailed");
  }

  @Test
  void aPlusInTheSourceOfACopyIsASpace() throws IOException {
    ports.put("a b", "space");
    ports.put("a+b", "plus");
    String source = "x-amz-copy-source: " + ports.path("a+b");
    String upload =
        ports.s3.createMultipartUpload(it -> it.bucket(ports.bucket).key("d")).uploadId();

    ports.raw("PUT " + ports.path("c"), "", source + "?versionId=null");
    String part = ports.raw("PUT " + ports.path("d?partNumber=1&uploadId=" + upload), "", source);
    ports.s3.copyObject(
        it ->
            it.sourceBucket(ports.bucket)
                .sourceKey("a+b")
                .destinationBucket(ports.bucket)
                .destinationKey("e"));

    assertThat(ports.text("c")).isEqualTo("space");
    assertThat(part).contains(ports.put("f", "space"));
    assertThat(ports.text("e")).isEqualTo("plus");
    assertThat(ports.raw("GET " + ports.path("a+b"), "")).endsWith("plus");
    assertThat(ports.raw("GET " + ports.path("?prefix=a+&encoding-type=url"), ""))
        .contains("<Key>a%20b<")
        .doesNotContain("a%2Bb");
    assertThat(ports.raw("GET " + ports.path("?marker=a+b&encoding-type=url"), ""))
        .contains("<Key>a%2Bb<")
        .doesNotContain("<Key>a%20b<");
  }

  @Test
  void listingsPageInTheOrderOfUtf8AndKeysStayText() {
    List<String> keys = List.of(" <Key>&amp;]]> ", "a+b%20", "a.b", "a/", "a/x", "a0", "ｚ", "😀");
    keys.forEach(key -> ports.put(key, ""));

    assertThat(
            ports
                .s3
                .listObjectsV2Paginator(it -> it.bucket(ports.bucket).maxKeys(3))
                .contents()
                .stream())
        .map(S3Object::key)
        .isEqualTo(keys);
    var page =
        ports.s3.listObjects(
            it ->
                it.bucket(ports.bucket).encodingType("url").delimiter("/").marker("a").maxKeys(3));
    assertThat(page.contents()).map(S3Object::key).containsExactly("a+b%20", "a.b");
    assertThat(page.commonPrefixes()).map(CommonPrefix::prefix).containsExactly("a/");
    assertThat(page.nextMarker()).isEqualTo("a/");
  }

  @Test
  void aBucketCanBeDeletedOnceItsKeysAre() {
    ports.put("a/b/c", "x");
    ports.put(" <d> ", "x");
    assertRefused("BucketNotEmpty", () -> ports.s3.deleteBucket(it -> it.bucket(ports.bucket)));
    assertThat(ports.s3.listBuckets().buckets()).map(Bucket::name).contains(ports.bucket);

    var named =
        Stream.of("a/b/c", " <d> ", "missing")
            .map(key -> ObjectIdentifier.builder().key(key).build())
            .toList();
    assertThat(
            ports
                .s3
                .deleteObjects(it -> it.bucket(ports.bucket).delete(all -> all.objects(named)))
                .deleted())
        .hasSize(3);
    ports.s3.deleteBucket(it -> it.bucket(ports.bucket));

    assertRefused("NoSuchBucket", () -> ports.put("a", "x"));
    assertRefused("NoSuchBucket", () -> ports.put("a", "x".repeat(3_000_000)));
  }

  @Test
  void readsObeyTheirConditions() throws IOException {
    String etag = ports.put("a", "abc");
    String get = "GET " + ports.path("a");

    assertThat(ports.raw(get, "", "If-None-Match: " + etag)).startsWith("HTTP/1.1 304");
    assertThat(ports.raw(get, "", "If-Match: \"other\"")).startsWith("HTTP/1.1 412");
    assertThat(ports.raw(get, "", "If-Unmodified-Since: Sat, 29 Oct 1994 19:43:31 GMT"))
        .startsWith("HTTP/1.1 412");
    assertThat(ports.raw(get, "", "Range: bytes=1-1", "If-Range: " + etag)).endsWith("\nb");
    assertThat(ports.raw(get, "", "Range: bytes=1-1", "If-Range: \"other\"")).endsWith("\nabc");
  }

  @Test
  void exactlyOneOfRacingConditionalWritesWins() {
    List<S3Client> nodes = List.of(ports.s3, ports.atOtherNode());
    var lock = PutObjectRequest.builder().bucket(ports.bucket).key("lock").ifNoneMatch("*");
    for (int round = 0; round < 5; round++) {
      PutObjectRequest request = lock.build();
      List<CompletableFuture<Optional<String>>> racers = new ArrayList<>();
      for (int racer = 0; racer < 8; racer++) {
        S3Client node = nodes.get(racer % 2);
        String text = round + "/" + racer;
        racers.add(
            CompletableFuture.supplyAsync(
                () -> tryPut(node, request, text), task -> new Thread(task).start()));
      }
      List<String> winners = racers.stream().flatMap(it -> it.join().stream()).toList();
      assertThat(winners).containsExactly(ports.text("lock"));
      lock.ifNoneMatch(null)
          .ifMatch(ports.s3.headObject(it -> it.bucket(ports.bucket).key("lock")).eTag());
    }
    assertRefused(
        "PreconditionFailed",
        () -> ports.s3.deleteObject(it -> it.bucket(ports.bucket).key("lock").ifMatch("x")));
  }

  private static Optional<String> tryPut(S3Client node, PutObjectRequest request, String text) {
    try {
      node.putObject(request, RequestBody.fromString(text));
      return Optional.of(text);
    } catch (S3Exception lost) {
      assertThat(lost.statusCode()).isEqualTo(412);
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "csv", "image/*", "*/*", "multipart/mixed; boundary=a"})
  void anyTypeComesBackAsItWasPutAndInASandbox(String type) throws IOException {
    for (String body : List.of("", "a".repeat(70_000))) {
      ports.raw("PUT " + ports.path("a"), body, "Content-Type: " + type);
      for (String method : List.of("GET ", "HEAD ")) {
        assertThat(ports.raw(method + ports.path("a"), "").lines())
            .contains(
                "HTTP/1.1 200 OK", "Content-Type: " + type, "Content-Security-Policy: sandbox");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 200_000})
  void anEntryOfADeltaLogKeepsItsBytes(int size) throws IOException {
    String key = "t/_delta_log/00000000000000000001.json";
    String text = "a".repeat(size);
    String other = "b".repeat(size);
    ports.put(key, text);
    ports.put("other", other);
    String upload =
        ports.s3.createMultipartUpload(it -> it.bucket(ports.bucket).key(key)).uploadId();
    String etag =
        ports
            .s3
            .uploadPart(
                it -> it.bucket(ports.bucket).key(key).uploadId(upload).partNumber(1),
                RequestBody.fromString(other))
            .eTag();
    CompletedPart part = CompletedPart.builder().partNumber(1).eTag(etag).build();

    assertRefused("PreconditionFailed", () -> ports.put(key, other));
    assertRefused("PreconditionFailed", () -> ports.put(key, ""));
    assertRefused(
        "PreconditionFailed",
        () ->
            ports.s3.completeMultipartUpload(
                it ->
                    it.bucket(ports.bucket)
                        .key(key)
                        .uploadId(upload)
                        .multipartUpload(all -> all.parts(part))));
    assertThat(ports.raw("PUT " + ports.path(key), "", "x-amz-copy-source: " + ports.path("other")))
        .contains("PreconditionFailed", "a committed version");
    ports.put(key, text);
    assertThat(ports.text(key)).isEqualTo(text);

    ports.s3.deleteObject(it -> it.bucket(ports.bucket).key(key));
    await(ports.gfs().writeString(ports.path(key), other));
    assertRefused("PreconditionFailed", () -> ports.put(key, text));
    assertThat(
            ports.raw(
                "PUT " + ports.path(key),
                "",
                "x-amz-copy-source: " + ports.path(key),
                "x-amz-metadata-directive: REPLACE"))
        .contains("CopyObjectResult");
    for (String name :
        List.of(
            "_last_checkpoint",
            "00000000000000000001.checkpoint.parquet",
            "00000000000000000001.crc")) {
      ports.put("t/_delta_log/" + name, "old");
      ports.put("t/_delta_log/" + name, "new");
    }
  }
}
