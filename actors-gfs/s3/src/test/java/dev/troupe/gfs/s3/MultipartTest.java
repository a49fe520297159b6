package dev.troupe.gfs.s3;

import static dev.troupe.gfs.s3.Ports.assertRefused;
import static dev.troupe.gfs.s3.Ports.randomBytes;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.Quota;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.s3.multipart.UploadExpiry;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.testing.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.ReflectionSupport;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.Part;

@Tag("slow")
@Timeout(120)
@Tag("cluster")
class MultipartTest {
  private static final int PART = 5 << 20;
  private static final byte[] DATA = randomBytes(2 * PART + 1000);

  @RegisterExtension final Ports ports = new Ports();
  private String id;

  private String start(String key) {
    id =
        ports
            .s3
            .createMultipartUpload(
                it ->
                    it.bucket(ports.bucket)
                        .key(key)
                        .metadata(Map.of("by", "ann"))
                        .checksumAlgorithm("CRC32")
                        .checksumType("FULL_OBJECT"))
            .uploadId();
    return id;
  }

  private CompletedPart part(S3Client node, int number, int begin, int end) {
    var put =
        node.uploadPart(
            it -> it.bucket(ports.bucket).key("a").uploadId(id).partNumber(number),
            RequestBody.fromBytes(Arrays.copyOfRange(DATA, begin, end)));
    return CompletedPart.builder()
        .partNumber(number)
        .eTag(put.eTag())
        .checksumCRC32(put.checksumCRC32())
        .build();
  }

  private CompleteMultipartUploadRequest.Builder completion(CompletedPart... parts) {
    return CompleteMultipartUploadRequest.builder()
        .bucket(ports.bucket)
        .key("a")
        .uploadId(id)
        .multipartUpload(it -> it.parts(parts));
  }

  private void refused(String code, CompleteMultipartUploadRequest.Builder completion) {
    assertRefused(code, () -> ports.s3.completeMultipartUpload(completion.build()));
  }

  @Test
  void partsAndCopiesCountTowardsTheQuotaOfTheirKey() {
    ports.put("small", "x");
    int replicas = ports.gfs().stat(ports.path("small")).toCompletableFuture().join().replication();
    long space = (PART + 1001L) * replicas;
    ports.gfs().setQuota("/" + ports.bucket, space, Quota.NONE).toCompletableFuture().join();
    start("a");
    CompletedPart first = part(ports.s3, 1, 0, PART);

    assertRefused("QuotaExceeded", () -> part(ports.s3, 2, PART, PART + 1001));
    CompletedPart last = part(ports.s3, 2, PART, PART + 1000);
    ports.s3.completeMultipartUpload(completion(first, last).build());
    assertRefused("QuotaExceeded", () -> ports.put("more", "x"));
    assertRefused(
        "QuotaExceeded",
        () ->
            ports.s3.copyObject(
                it ->
                    it.sourceBucket(ports.bucket)
                        .sourceKey("a")
                        .destinationBucket(ports.bucket)
                        .destinationKey("copy")));
    assertThat(ports.keys()).containsExactly("a", "small");
  }

  private List<String> uploads() {
    return ports
        .s3
        .listMultipartUploadsPaginator(it -> it.bucket(ports.bucket).maxUploads(1))
        .uploads()
        .stream()
        .map(MultipartUpload::uploadId)
        .toList();
  }

  @Test
  void anotherNodeContinuesAnUploadAndNoByteIsCopied() {
    start("a");
    CompletedPart last = part(ports.s3, 7, 2 * PART, DATA.length);
    CompletedPart first = part(ports.s3, 1, 0, PART);
    S3Client other = ports.atOtherNode();
    assertThat(
            other
                .listPartsPaginator(it -> it.bucket(ports.bucket).key("a").uploadId(id).maxParts(1))
                .parts()
                .stream())
        .map(Part::partNumber)
        .containsExactly(1, 7);
    var completion =
        completion(first, part(other, 2, PART, 2 * PART), last).ifNoneMatch("*").build();
    assertThat(ports.keys()).isEmpty();

    var done = other.completeMultipartUpload(completion);

    CRC32 crc = new CRC32();
    crc.update(DATA);
    assertThat(done.checksumCRC32())
        .asBase64Decoded()
        .isEqualTo(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
    assertThat(ports.bytes("a")).isEqualTo(DATA);
    assertThat(await(ports.gfs().stat(ports.path("a"))).chunkSize()).isEqualTo(PART);
    assertThat(ports.s3.completeMultipartUpload(completion).eTag())
        .isEqualTo(done.eTag())
        .endsWith("-3\"");
    refused("NoSuchUpload", completion(first));
    assertThat(uploads()).isEmpty();
    var third = other.headObject(it -> it.bucket(ports.bucket).key("a").partNumber(3));
    assertThat(third.contentLength()).isEqualTo(1000);
    assertThat(third.metadata()).isEqualTo(Map.of("by", "ann"));
  }

  @Test
  void unevenAndCopiedPartsAreJoinedToo() {
    ports.s3.putObject(it -> it.bucket(ports.bucket).key("a"), RequestBody.fromBytes(DATA));
    start("a");
    String copied =
        ports
            .s3
            .uploadPartCopy(
                it ->
                    it.sourceBucket(ports.bucket)
                        .sourceKey("a")
                        .copySourceRange("bytes=1-" + PART)
                        .destinationBucket(ports.bucket)
                        .destinationKey("a")
                        .uploadId(id)
                        .partNumber(1))
            .copyPartResult()
            .eTag();
    CompletedPart first = CompletedPart.builder().partNumber(1).eTag(copied).build();

    ports.s3.completeMultipartUpload(
        completion(first, part(ports.s3, 2, PART + 1, DATA.length)).build());

    assertThat(ports.bytes("a")).isEqualTo(Arrays.copyOfRange(DATA, 1, DATA.length));
  }

  @Test
  void aRefusedCompletionLeavesUploadAndObject() {
    ports.put("a", "old");
    start("a");
    CompletedPart replaced = part(ports.s3, 1, 0, 5);
    CompletedPart first = part(ports.s3, 1, 0, 10);
    CompletedPart second = part(ports.s3, 2, 10, 20);

    refused("InvalidPart", completion(replaced));
    refused("InvalidPartOrder", completion(second, first));
    refused("EntityTooSmall", completion(first, second));
    refused("BadDigest", completion(first).checksumCRC32(second.checksumCRC32()));
    refused("InvalidRequest", completion(first).mpuObjectSize(11L));
    refused("PreconditionFailed", completion(first).ifNoneMatch("*"));
    refused("NoSuchUpload", completion(first).key("b"));
    refused("NoSuchUpload", completion(first).uploadId("../" + ports.bucket + "/" + id));

    assertThat(ports.text("a")).isEqualTo("old");
    ports.s3.abortMultipartUpload(it -> it.bucket(ports.bucket).key("a").uploadId(id));
    assertRefused("NoSuchUpload", () -> part(ports.s3, 3, 0, PART));
  }

  @Test
  void uploadsAreListedByKeyAndEndWithTheirBucket() {
    String last = start("b/c");
    List<String> same = Stream.of(start("a"), start("a")).sorted().toList();
    assertThat(uploads()).containsExactly(same.get(0), same.get(1), last);
    assertThat(
            ports
                .s3
                .listMultipartUploads(it -> it.bucket(ports.bucket).delimiter("/"))
                .commonPrefixes())
        .map(CommonPrefix::prefix)
        .containsExactly("b/");

    ports.s3.deleteBucket(it -> it.bucket(ports.bucket));
    ports.s3.createBucket(it -> it.bucket(ports.bucket));

    assertThat(uploads()).isEmpty();
  }

  @Test
  void anUploadExpiresUnlessItGetsParts() throws InterruptedException {
    start("idle");
    start("a");
    long started = System.currentTimeMillis();
    Await.until(() -> System.currentTimeMillis() > started);
    part(ports.s3, 1, 0, 10);
    var expiry =
        new UploadExpiry(new Storage(ports.system(), ports::gfs, null, null), Duration.ZERO);

    await(expiry.abortIdleSince(started + 1));
    assertThat(uploads()).containsExactly(id);

    ports.open("upload-expiry = 500ms");
    Await.until(() -> await(ports.gfs().list("/.s3-uploads")).isEmpty());
  }

  @Test
  void aCompletionThatLosesARaceIsJudgedAgain() {
    start("a");
    var repeated = completion(part(ports.s3, 1, 0, 10)).build();
    overtakenBy(() -> part(ports.s3, 1, 0, 10)).completeMultipartUpload(repeated);

    start("a");
    var replaced = completion(part(ports.s3, 1, 10, 20)).build();
    assertRefused(
        "InvalidPart",
        () -> overtakenBy(() -> part(ports.s3, 1, 20, 30)).completeMultipartUpload(replaced));

    var aborted = completion(part(ports.s3, 1, 10, 20)).build();
    Runnable abort =
        () -> ports.s3.abortMultipartUpload(it -> it.bucket(ports.bucket).key("a").uploadId(id));
    assertRefused("NoSuchUpload", () -> overtakenBy(abort).completeMultipartUpload(aborted));
    assertThat(ports.bytes("a")).isEqualTo(Arrays.copyOf(DATA, 10));
  }

  /** A client of a port whose first join waits for the rival. */
  private S3Client overtakenBy(Runnable rival) {
    AtomicBoolean first = new AtomicBoolean(true);
    Gfs gfs = ports.gfs();
    ObjectStore objects =
        proxy(
            ObjectStore.class,
            (self, method, arguments) ->
                method.getName().equals("join") && first.getAndSet(false)
                    ? CompletableFuture.runAsync(rival)
                        .thenCompose(
                            done ->
                                (CompletionStage<?>)
                                    ReflectionSupport.invokeMethod(
                                        method, gfs.objects(), arguments))
                    : method.invoke(gfs.objects(), arguments));
    Gfs slow =
        proxy(
            Gfs.class,
            (self, method, arguments) ->
                method.getName().equals("objects") ? objects : method.invoke(gfs, arguments));
    S3Settings settings = S3Settings.of(ports.system().settings().config());
    S3Server port = ports.closing(await(S3Server.bind(ports.system(), settings, 0, () -> slow)));
    return ports.client(port.endpoint(), "any");
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
