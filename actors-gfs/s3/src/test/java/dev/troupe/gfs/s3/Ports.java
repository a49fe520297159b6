package dev.troupe.gfs.s3;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.net.users.AccessKey;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Two nodes with S3 ports, which all tests share. Each test has a new bucket, and no users. */
final class Ports implements BeforeEachCallback {
  private static final AtomicInteger BUCKETS = new AtomicInteger();

  TroupeCluster cluster;
  S3Client s3;
  String bucket;
  private ExtensionContext.Store closedAfterTest;

  private static TroupeCluster start() {
    System.setProperty("aws.disableEc2Metadata", "true");
    TroupeCluster cluster = TroupeCluster.ofVoters(1).with(S3Node::get);
    return cluster
        .workers(1)
        .config("troupe.gfs { sync = flush, replication = 1 }")
        .configOfNode(name -> "troupe.cluster.gfs.chunkserver = " + name.equals("n1"))
        .start();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    var names = ExtensionContext.Namespace.create(Ports.class);
    cluster =
        context
            .getRoot()
            .getStore(names)
            .computeIfAbsent("cluster", any -> start(), TroupeCluster.class);
    closedAfterTest = context.getStore(names);
    users();
    s3 = client(endpoint(), "any");
    bucket = "bucket-" + BUCKETS.incrementAndGet();
    s3.createBucket(it -> it.bucket(bucket));
  }

  <T extends AutoCloseable> T closing(T resource) {
    closedAfterTest.put(resource, resource);
    return resource;
  }

  URI endpoint() {
    return cluster.on("n1", S3Node::get).endpoint();
  }

  /** A further port on n1, with these keys of {@code troupe.s3}. */
  S3Server open(String keys) {
    Config own = ConfigFactory.parseString("troupe.s3 { " + keys + " }");
    S3Settings settings = S3Settings.of(own.withFallback(system().settings().config()));
    Gfs gfs =
        closing(
            GfsNode.get(system()).connect(ClusterNode.get(system()).network(), settings.client()));
    return closing(await(S3Server.bind(system(), settings, 0, () -> gfs)));
  }

  /** With the SDK's default options. */
  S3Client client(URI endpoint, String secret) {
    return closing(
        S3Client.builder()
            .endpointOverride(endpoint)
            .region(Region.US_EAST_1)
            .credentialsProvider(keyOf(secret))
            .build());
  }

  S3Presigner presigner(String secret) {
    return closing(
        S3Presigner.builder()
            .endpointOverride(endpoint())
            .region(Region.US_EAST_1)
            .credentialsProvider(keyOf(secret))
            .build());
  }

  private static StaticCredentialsProvider keyOf(String secret) {
    AccessKey key = AccessKey.of(secret);
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret()));
  }

  S3Client atOtherNode() {
    return client(cluster.on("w1", S3Node::get).endpoint(), "any");
  }

  void users(User... all) {
    Users.get(system()).update(List.of(all));
  }

  ActorSystem<?> system() {
    return cluster.system("n1");
  }

  Gfs gfs() {
    return cluster.on("n1", GfsNode::get).client();
  }

  String path(String key) {
    return "/" + bucket + "/" + key;
  }

  /** Returns the ETag. */
  String put(String key, String text) {
    return s3.putObject(it -> it.bucket(bucket).key(key), RequestBody.fromString(text)).eTag();
  }

  byte[] bytes(String key) {
    return s3.getObjectAsBytes(it -> it.bucket(bucket).key(key).checksumMode(ChecksumMode.ENABLED))
        .asByteArray();
  }

  String text(String key) {
    return new String(bytes(key), UTF_8);
  }

  List<String> keys() {
    return s3.listObjectsV2(it -> it.bucket(bucket)).contents().stream()
        .map(S3Object::key)
        .toList();
  }

  /** Sends the text as it is, and leaves the connection open. */
  Socket connect(int port, String sent) throws IOException {
    Socket socket = closing(new Socket(InetAddress.getLoopbackAddress(), port));
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(sent.getBytes(UTF_8));
    return socket;
  }

  /** The whole answer to a request such as {@code GET /bucket}. */
  String raw(String line, String body, String... headers) throws IOException {
    int port = endpoint().getPort();
    List<String> lines = new ArrayList<>(List.of(line + " HTTP/1.1", "Host: 127.0.0.1:" + port));
    lines.addAll(List.of(headers));
    lines.addAll(
        List.of("Content-Length: " + body.getBytes(UTF_8).length, "Connection: close", "", body));
    try (Socket socket = connect(port, String.join("\r\n", lines))) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  static void assertRefused(String code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            S3Exception.class, e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
  }

  static byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }
}
