package dev.troupe.gfs.s3;

import static dev.troupe.gfs.s3.Ports.assertRefused;
import static dev.troupe.gfs.s3.Ports.randomBytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

@Tag("slow")
@Timeout(120)
@Tag("cluster")
@Tag("processes")
class S3UsersTest {
  private static final String DENIED = "AccessDenied";
  private static final User ADMIN = User.administrator("root", "any");

  @RegisterExtension final Ports ports = new Ports();
  private String bucket;
  private S3Client ann;

  @BeforeEach
  void addUsers() {
    bucket = ports.bucket;
    ports.users(
        ADMIN,
        User.of("ann", "ann's", new Right("gfs", ports.path("ann"), true)),
        User.of("bob", "bob's", Right.parse("gfs", false)));
    ann = ports.client(ports.endpoint(), "ann's");
    ports.put("anna/secret", "secret");
  }

  private void put(S3Client client, String key) {
    client.putObject(
        it -> it.bucket(bucket).key(key).contentType("text/x;charset=utf-8"),
        RequestBody.fromString("x"));
  }

  @Test
  void strangersAndRemovedUsersAreRefused() throws IOException {
    assertThat(ports.raw("GET " + ports.path("anna/secret"), "")).contains(DENIED);
    put(ann, "ann/ä +*~%");
    ports.users(ADMIN);
    assertRefused("InvalidAccessKeyId", () -> put(ann, "ann/a"));
  }

  @Test
  void modesHold() {
    Right all = Right.parse("gfs", true);
    ports.users(ADMIN, User.of("ann", "ann's", all), User.of("bob", "bob's", all));
    S3Client bob = ports.client(ports.endpoint(), "bob's");
    List.of("file", "open", "own/in/f").forEach(key -> put(ann, key));
    Await.await(ports.gfs().setPermission(ports.path("file"), 0600));
    Await.await(ports.gfs().setPermission(ports.path("own"), 0700));
    put(ann, "file");
    for (String key : List.of("file", "own/in/f")) {
      assertRefused(DENIED, () -> bob.getObjectAsBytes(it -> it.bucket(bucket).key(key)));
      assertRefused(DENIED, () -> put(bob, key));
      assertRefused(DENIED, () -> bob.createMultipartUpload(it -> it.bucket(bucket).key(key)));
      assertRefused(
          DENIED,
          () ->
              bob.copyObject(
                  it ->
                      it.sourceBucket(bucket)
                          .sourceKey(key)
                          .destinationBucket(bucket)
                          .destinationKey("b")));
    }
    assertRefused(DENIED, () -> bob.deleteObject(it -> it.bucket(bucket).key("own/in/f")));
    assertRefused(DENIED, () -> bob.listObjectsV2(it -> it.bucket(bucket).prefix("own/")));
    assertThat(bob.listObjectsV2(it -> it.bucket(bucket)).contents())
        .map(it -> it.key())
        .containsExactly("anna/secret", "file", "open", "own/");
    assertThat(bob.listObjectsV2(it -> it.bucket(bucket).startAfter("own/in/")).contents())
        .isEmpty();
    put(bob, "open");

    String id = ann.createMultipartUpload(it -> it.bucket(bucket).key("own/big")).uploadId();
    assertThat(bob.listMultipartUploads(it -> it.bucket(bucket)).uploads()).isEmpty();
    assertRefused(DENIED, () -> bob.listParts(it -> it.bucket(bucket).key("own/big").uploadId(id)));
    assertRefused(
        DENIED,
        () ->
            bob.uploadPart(
                it -> it.bucket(bucket).key("own/big").uploadId(id).partNumber(1),
                RequestBody.fromString("x")));
    ann.abortMultipartUpload(it -> it.bucket(bucket).key("own/big").uploadId(id));

    ann.deleteObject(it -> it.bucket(bucket).key("own/in/f"));
    assertRefused(DENIED, () -> put(bob, "own/new"));
  }

  @Test
  void aReaderChangesNothing() {
    S3Client bob = ports.client(ports.endpoint(), "bob's");
    assertThat(bob.getObjectAsBytes(it -> it.bucket(bucket).key("anna/secret")).asUtf8String())
        .isEqualTo("secret");
    assertRefused(DENIED, () -> put(bob, "a"));
    assertRefused(DENIED, () -> bob.deleteObject(it -> it.bucket(bucket).key("anna/secret")));
    assertRefused(DENIED, () -> bob.createMultipartUpload(it -> it.bucket(bucket).key("a")));
    assertRefused(DENIED, () -> bob.createBucket(it -> it.bucket("bobs")));
    assertRefused(DENIED, () -> bob.deleteBucket(it -> it.bucket(bucket)));
  }

  @Test
  void aConfinedUserSeesAndChangesOnlyTheFolder() {
    ports.s3.createBucket(it -> it.bucket("not-anns"));
    ann.createBucket(it -> it.bucket(bucket));
    put(ann, "ann/a");
    assertThat(ann.listBuckets().buckets()).map(Bucket::name).containsExactly(bucket);
    assertThat(ann.listObjectsV2(it -> it.bucket(bucket).prefix("ann/")).contents()).hasSize(1);
    for (String prefix : List.of("", "ann", "ann/../")) {
      assertRefused(DENIED, () -> ann.listObjectsV2(it -> it.bucket(bucket).prefix(prefix)));
    }
    for (String key : List.of("anna/secret", "ann/../anna/secret")) {
      assertRefused(DENIED, () -> put(ann, key));
      assertRefused(DENIED, () -> ann.getObjectAsBytes(it -> it.bucket(bucket).key(key)));
      assertRefused(
          DENIED,
          () ->
              ann.copyObject(
                  it ->
                      it.sourceBucket(bucket)
                          .sourceKey(key)
                          .destinationBucket(bucket)
                          .destinationKey("ann/b")));
    }
    var all =
        ports.keys().stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    assertThat(
            ann.deleteObjects(it -> it.bucket(bucket).delete(list -> list.objects(all))).deleted())
        .map(DeletedObject::key)
        .containsExactly("ann/a");
    assertThat(ports.keys()).containsExactly("anna/secret");
  }

  /** As pyarrow does before it writes. */
  @Test
  void aUserMakesTheBucketAndTheFoldersOnTheWay() {
    ports.users(ADMIN, User.of("eve", "eve's", Right.parse("gfs:/teams/red/eve", true)));
    S3Client eve = ports.client(ports.endpoint(), "eve's");
    eve.createBucket(it -> it.bucket("teams"));
    eve.putObject(it -> it.bucket("teams").key("red/"), RequestBody.empty());
    eve.putObject(it -> it.bucket("teams").key("red/eve/"), RequestBody.empty());
    assertRefused("NoSuchKey", () -> eve.getObject(it -> it.bucket("teams").key("red/eve/none")));
    assertThatThrownBy(() -> eve.headObject(it -> it.bucket("teams").key("red/")))
        .as("the folder above gets no marker")
        .isInstanceOf(NoSuchKeyException.class);
    for (String key : List.of("blue/", "red", "red/eva/")) {
      assertRefused(
          DENIED, () -> eve.putObject(it -> it.bucket("teams").key(key), RequestBody.empty()));
    }
    assertRefused(
        DENIED,
        () -> eve.putObject(it -> it.bucket("teams").key("red/"), RequestBody.fromString("x")));
    assertRefused(DENIED, () -> eve.deleteObject(it -> it.bucket("teams").key("red/")));
    assertRefused(DENIED, () -> eve.createBucket(it -> it.bucket("others")));
  }

  @Test
  void uploadsAreConfinedToo() {
    String own = ann.createMultipartUpload(it -> it.bucket(bucket).key("ann/a")).uploadId();
    String other = ports.s3.createMultipartUpload(it -> it.bucket(bucket).key("b")).uploadId();

    assertRefused(DENIED, () -> ann.listParts(it -> it.bucket(bucket).key("b").uploadId(other)));
    assertRefused(
        "NoSuchUpload",
        () ->
            ann.uploadPart(
                it -> it.bucket(bucket).key("ann/a").uploadId(other).partNumber(1),
                RequestBody.empty()));
    assertRefused(
        DENIED,
        () ->
            ann.uploadPartCopy(
                it ->
                    it.sourceBucket(bucket)
                        .sourceKey("anna/secret")
                        .destinationBucket(bucket)
                        .destinationKey("ann/a")
                        .uploadId(own)
                        .partNumber(1)));
    for (String prefix : List.of("", "ann", "ann/")) {
      assertThat(ann.listMultipartUploads(it -> it.bucket(bucket).prefix(prefix)).uploads())
          .map(MultipartUpload::uploadId)
          .containsExactly(own);
    }
    assertThat(ann.listMultipartUploads(it -> it.bucket(bucket).delimiter("/")).commonPrefixes())
        .map(it -> it.prefix())
        .containsExactly("ann/");
  }

  private String presignedPut() {
    var signed =
        ports
            .presigner("ann's")
            .presignPutObject(
                it ->
                    it.signatureDuration(Duration.ofHours(1))
                        .putObjectRequest(put -> put.bucket(bucket).key("ann/a")));
    return "PUT " + signed.url().getFile();
  }

  @Test
  void aPresignedUrlAllowsOnlyItsRequest() throws IOException {
    String put = presignedPut();
    assertThat(ports.raw(put, "abc")).startsWith("HTTP/1.1 200");
    assertThat(ports.text("ann/a")).isEqualTo("abc");

    assertThat(ports.raw(put.replace("ann/a", "ann/b"), "")).contains("SignatureDoesNotMatch");
    assertThat(ports.raw(put, "", "x-amz-copy-source: " + ports.path("ann/b"))).contains(DENIED);
  }

  @Test
  void aBrowserHearsWhatIsMissingWithUsersAndWithout() throws IOException {
    String preflight = presignedPut().replaceFirst("PUT", "OPTIONS");
    String origin = "Origin: http://localhost:1";
    String form = "Content-Type: multipart/form-data; boundary=b";
    for (int round = 0; round < 2; round++) {
      assertThat(ports.raw(preflight, "", origin)).contains("NotImplemented", "CORS");
      assertThat(ports.raw("POST /" + bucket, "--b--", origin, form))
          .contains("NotImplemented", "form");
      ports.users();
    }
  }

  @Test
  void aRemovedUsersUploadIsDropped() throws Exception {
    S3Server port = ports.open("");
    String host = "Host: " + ports.endpoint().getAuthority();
    ports.connect(
        port.port(),
        presignedPut() + " HTTP/1.1\r\n" + host + "\r\nContent-Length: 900000\r\n\r\nabc");
    Await.until(() -> port.transfers() == 1);

    ports.users(ADMIN);

    Await.until(() -> port.transfers() + port.connections() == 0);
  }

  @Test
  void thePortStaysOnLoopbackWithoutLoginAndTls() {
    Config open =
        ConfigFactory.parseString("troupe.s3.host = 0.0.0.0")
            .withFallback(ports.system().settings().config());
    assertThatThrownBy(() -> S3Settings.of(open)).hasMessageContaining("login-required");
  }

  /** There the SDK sends its chunks unsigned. */
  @Test
  void theSdkWorksOverTls(@TempDir Path folder) throws Exception {
    LoopbackCertificate certificate = ports.closing(new LoopbackCertificate(folder));
    URI endpoint = ports.open(certificate.settings()).endpoint();
    assertThat(endpoint).hasScheme("https");
    S3Client client = ports.client(endpoint, "ann's");
    for (byte[] data : List.of(randomBytes(10), randomBytes(1_500_000))) {
      client.putObject(it -> it.bucket(bucket).key("ann/a"), RequestBody.fromBytes(data));
      assertThat(client.getObjectAsBytes(it -> it.bucket(bucket).key("ann/a")).asByteArray())
          .isEqualTo(data);
      assertRefused(
          DENIED,
          () -> client.putObject(it -> it.bucket(bucket).key("a"), RequestBody.fromBytes(data)));
    }
  }

  @Test
  void aHostNameThatMayBeginWithABucketIsRefused(@TempDir Path folder) throws Exception {
    LoopbackCertificate certificate = ports.closing(new LoopbackCertificate(folder));
    int port = ports.open(certificate.settings() + ", host-names = [lb.test]").port();
    SocketFactory tls = certificate.sockets();
    for (String host : List.of("s3.test", "lb.test", "node", "[::1]:1", "S3.test.:1")) {
      assertThat(getAs(host, tls, port)).contains("the request is not signed");
    }
    for (String host : List.of("b.s3.test", "b.lb.test:1", "b.node", "b.localhost")) {
      assertThat(getAs(host, tls, port)).contains("NotImplemented", "path style");
    }
    assertThat(getAs("s3.test", SocketFactory.getDefault(), ports.endpoint().getPort()))
        .contains("path style");
  }

  private static String getAs(String host, SocketFactory sockets, int port) throws IOException {
    try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
      String request = "GET /a/b HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
