package dev.troupe.gfs.s3;

import static dev.troupe.gfs.s3.Ports.assertRefused;
import static dev.troupe.gfs.s3.Ports.randomBytes;
import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;

@Tag("slow")
@Timeout(120)
@Tag("cluster")
class BadInputTest {
  @RegisterExtension final Ports ports = new Ports();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a?acl                | X: y                                                     | NotImplemented
          a?tagging            | X: y                                                     | NotImplemented
          a?inventedNextYear   | X: y                                                     | NotImplemented
          a?partNumber=1       | X: y                                                     | NotImplemented
          ?versioning          | X: y                                                     | NotImplemented
          a                    | x-amz-acl: public-read                                   | NotImplemented
          a                    | x-amz-server-side-encryption: AES256                     | NotImplemented
          a                    | x-amz-write-offset-bytes: 3                              | NotImplemented
          a                    | x-amz-checksum-xxhash64: AAAAAAAAAAA=                    | NotImplemented
          a                    | Content-MD5: 1B2M2Y8AsgTpgAmY7PhCfg==                    | BadDigest
          a                    | Content-MD5: short                                       | InvalidDigest
          a                    | x-amz-checksum-crc32: AAAAAA==                           | BadDigest
          a                    | x-amz-trailer: x-amz-checksum-crc32                      | MalformedTrailerError
          a                    | x-amz-content-sha256: STREAMING-UNSIGNED-PAYLOAD-TRAILER | IncompleteBody
          a                    | x-amz-decoded-content-length: 1                          | IncompleteBody
          a                    | Content-Encoding: aws-chunked                            | InvalidRequest
          a                    | x-amz-copy-source: /.s3-uploads/x                        | InvalidBucketName
          a                    | Origin: http://localhost:1                               | AccessDenied
          a?x-amz-meta-b=%0D%0A| X: y                                                     | InvalidArgument
          a/b                  | X: y                                                     | InvalidArgument
          b/../a               | X: y                                                     | InvalidArgument
          %2E/a                | X: y                                                     | InvalidArgument
          /a                   | X: y                                                     | InvalidArgument
          b/                   | X: y                                                     | InvalidArgument
          b%00                 | X: y                                                     | InvalidArgument
          b%FF                 | X: y                                                     | InvalidURI
          """)
  void aRefusedPutTouchesNothing(String key, String header, String code) throws IOException {
    ports.put("a", "old");
    for (String body : List.of("new", "new".repeat(400_000))) {
      assertThat(ports.raw("PUT " + ports.path(key), body, header)).contains("<Code>" + code + "<");
    }
    assertThat(ports.keys()).containsExactly("a");
    assertThat(ports.text("a")).isEqualTo("old");
  }

  @Test
  void whatIsTooLongIsRefused() throws IOException {
    assertRefused("KeyTooLongError", () -> ports.put("a/".repeat(512) + "b", ""));
    assertRefused("InvalidArgument", () -> ports.put("a".repeat(256), ""));
    assertThat(ports.raw("PUT " + ports.path("a"), "", "x-amz-meta-a: " + "b".repeat(2048)))
        .contains("MetadataTooLarge");
    assertThat(ports.raw("GET " + ports.path("a".repeat(20_000)), "")).contains("InvalidRequest");
    for (int again = 0; again < 2; again++) { // the first has given its memory back
      assertThat(ports.raw("POST " + ports.path("?delete"), " ".repeat(4 << 20)))
          .contains("MaxMessageLengthExceeded");
    }
  }

  @Test
  void aHeaderInLatin1DoesNotSwallowTheNext() throws IOException {
    ports.put("a", "old");
    assertThat(putIfAbsent("a", "User-Agent: café")).contains("PreconditionFailed");
    assertThat(putIfAbsent("b", "x-amz-meta-by: café")).contains("InvalidArgument");
    assertThat(ports.keys()).containsExactly("a");
  }

  private String putIfAbsent(String key, String header) throws IOException {
    Socket client = ports.connect(ports.endpoint().getPort(), head("PUT", key));
    String rest = "\r\nIf-None-Match: *\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    client.getOutputStream().write((header + rest).getBytes(ISO_8859_1));
    return new String(client.getInputStream().readAllBytes(), ISO_8859_1);
  }

  /** mc mv takes status 200 for success, whatever follows it, and deletes the source. */
  @Test
  void aCopyThatFailsLateHasTheStatusOfItsFailure() throws IOException {
    ports.put("a", "old");
    CompletionStage<?> late =
        CompletableFuture.supplyAsync(
            () -> {
              throw S3Error.UNAVAILABLE.because("no master");
            },
            CompletableFuture.delayedExecutor(7, TimeUnit.SECONDS));
    ObjectStore objects = answering(ObjectStore.class, ports.gfs().objects(), "copy", late);
    Gfs gfs = answering(Gfs.class, ports.gfs(), "objects", objects);
    S3Settings settings = S3Settings.of(ports.system().settings().config());
    S3Server port = ports.closing(await(S3Server.bind(ports.system(), settings, 0, () -> gfs)));
    String rest = "x-amz-copy-source: " + ports.path("a") + "\r\nConnection: close\r\n\r\n";

    assertThat(ports.connect(port.port(), head("PUT", "b") + rest).getInputStream())
        .asString(ISO_8859_1)
        .startsWith("HTTP/1.1 503")
        .contains("no master");
  }

  private static <T> T answering(Class<T> type, T real, String name, Object answer) {
    InvocationHandler calls =
        (self, method, arguments) ->
            method.getName().equals(name) ? answer : method.invoke(real, arguments);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @Test
  void anEmptyKeyDoesNotDeleteTheBucket() throws IOException {
    assertThat(
            ports.raw("POST " + ports.path("?delete"), "<Delete><Object><Key/></Object></Delete>"))
        .contains("InvalidArgument");
    ports.raw("DELETE " + ports.path("/"), "");
    assertThat(ports.keys()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 900000\r\n\r\nabc",
        "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n"
      })
  void aBodyThatBreaksOffIsNotPublished(String begun) throws Exception {
    S3Server port = ports.open("");
    Socket client = ports.connect(port.port(), head("PUT", "a") + begun);
    Await.until(() -> port.transfers() == 1);

    client.close();

    Await.until(() -> port.transfers() + port.connections() == 0);
    assertThat(ports.keys()).isEmpty();
  }

  @Test
  void stalledClientsHoldNobodyUp() throws Exception {
    S3Server port = ports.open("max-transfers = 1");
    for (int client = 0; client < 5; client++) {
      ports.connect(port.port(), head("PUT", "b") + "Content-Length: 900000\r\n\r\nabc");
    }
    Await.until(() -> port.transfers() == 5);

    byte[] data = randomBytes(300_000);
    ports
        .client(port.endpoint(), "any")
        .putObject(it -> it.bucket(ports.bucket).key("a"), RequestBody.fromBytes(data));

    assertThat(ports.bytes("a")).isEqualTo(data);
  }

  @Test
  void stalledClientsAreDropped() throws Exception {
    var large = Source.repeat(ByteString.fromArray(new byte[1 << 20])).take(32);
    await(large.runWith(ports.gfs().write(ports.path("a"), WriteOptions.create()), ports.system()));
    S3Server port = ports.open("request-wait = 2s, stall-timeout = 2s");
    Socket reader = ports.connect(port.port(), head("GET", "a") + "\r\n");
    List<Socket> writers =
        List.of(
            ports.connect(port.port(), head("PUT", "b")),
            ports.connect(port.port(), head("PUT", "b") + "Content-Length: 9\r\n\r\nabc"),
            ports.connect(port.port(), head("PUT", "b") + "Content-Length: 900000\r\n\r\nabc"),
            ports.connect(port.port(), head("POST", "?delete") + "Content-Length: 99\r\n\r\n<De"));

    for (Socket writer : writers) {
      bytesUntilDropped(writer);
    }
    Await.until(() -> port.transfers() + port.connections() == 0);

    assertThat(bytesUntilDropped(reader)).isLessThan(32 << 20);
    assertThat(ports.keys()).containsExactly("a");
  }

  private static long bytesUntilDropped(Socket socket) throws IOException {
    try {
      return socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (SocketException reset) {
      return 0;
    }
  }

  private String head(String method, String key) {
    return method + " " + ports.path(key) + " HTTP/1.1\r\nHost: localhost\r\n";
  }
}
