package dev.troupe.gfs.webhdfs;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.WriteOptions;
import dev.troupe.net.tls.PemFiles;
import dev.troupe.testing.Await;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol as curl sees it, and what the port does with bad and stalled clients. */
@Timeout(120)
@Tag("cluster")
class ProtocolTest {

  private static final int LARGE = 24 << 20;
  private static final Path PEM =
      Path.of("../../foundation/net/src/test/resources/dev/troupe/net/tls");
  private static final PemFiles TLS =
      new PemFiles(PEM.resolve("localhost.pem"), PEM.resolve("ec.key"), Optional.empty());

  private static Nodes nodes;
  private static WebHdfsServer port;

  @BeforeAll
  static void start() {
    nodes = new Nodes(1);
    port = nodes.port(0);
    await(nodes.gfs().writeString("/d/f", "0123456789"));
    await(nodes.gfs().append("/records", ByteString.fromString("one")));
    writeLarge(nodes);
  }

  private static void writeLarge(Nodes to) {
    await(
        Source.single(ByteString.fromArrayUnsafe(new byte[LARGE]))
            .runWith(to.gfs().write("/large", WriteOptions.create()), to.system()));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static Wire.Answer ask(String request, String... headers) throws IOException {
    return Wire.ask(port, request, headers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /none?op=OPEN                                 | 404 FileNotFoundException
          GET /d?op=OPEN                                    | 404 FileNotFoundException
          GET /d/f/below?op=GETFILESTATUS                   | 404 FileNotFoundException
          GET /d/f?op=OPEN&offset=11                        | 403 EOFException
          GET /d/f?op=OPEN&length=-1                        | 400 IllegalArgumentException
          GET /records?op=OPEN                              | 403 IOException
          GET /d/../d/f?op=OPEN                             | 400 IllegalArgumentException
          GET /d/%ff?op=OPEN                                | 400 IllegalArgumentException
          GET /d/%zz?op=OPEN                                | 400 IllegalArgumentException
          GET /none/a%00?op=GETFILESTATUS                   | 400 IllegalArgumentException
          GET /d/f                                          | 400 IllegalArgumentException
          GET /d/f?op=DELETE                                | 400 IllegalArgumentException
          GET /d/f?op=GETXATTRS                             | 400 UnsupportedOperationException
          PUT /d/f?op=CREATE                                | 403 FileAlreadyExistsException
          PUT /d?op=CREATE&overwrite=true                   | 403 FileAlreadyExistsException
          PUT /d/f/g/h?op=CREATE                            | 403 ParentNotDirectoryException
          PUT /none/g?op=CREATE&createparent=false          | 404 FileNotFoundException
          PUT /g?op=CREATE&blocksize=1                      | 400 IllegalArgumentException
          PUT /g?op=CREATE&replication=0                    | 400 IllegalArgumentException
          PUT /g?op=CREATE&overwrite=yes                    | 400 IllegalArgumentException
          PUT /g?op=MKDIRS&permission=888                   | 400 IllegalArgumentException
          PUT /d/f?op=MKDIRS                                | 403 FileAlreadyExistsException
          PUT /d/f?op=RENAME&destination=relative           | 400 IllegalArgumentException
          PUT /d/f?op=SETOWNER                              | 400 IllegalArgumentException
          PUT /d/.snapshot/s/g?op=CREATE                    | 403 SnapshotAccessControlException
          PUT /d/f?op=RENAME&destination=/.snapshots        | 403 SnapshotAccessControlException
          PUT /d?op=CREATESNAPSHOT&snapshotname=a/b         | 400 IllegalArgumentException
          POST /none?op=APPEND                              | 404 FileNotFoundException
          POST /d?op=APPEND                                 | 403 FileAlreadyExistsException
          POST /d/f?op=TRUNCATE&newlength=11                | 400 IllegalArgumentException
          POST /d/f?op=CONCAT&sources=/none                 | 404 FileNotFoundException
          DELETE /d?op=DELETE                               | 403 PathIsNotEmptyDirectoryException
          """)
  void whatIsWrongGetsTheProtocolsError(String request, String error) throws IOException {
    assertThat(ask(request).error()).isEqualTo(error);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUT /d/f?op=CREATE&data=true",
        "PUT /new?op=CREATE",
        "PUT /%zz?op=CREATE",
        "GET /d?op=NONE"
      })
  void theBodyOfARefusedOrRedirectedRequestStaysData(String request) throws IOException {
    String body = Wire.head("PUT /payload?op=MKDIRS");
    String length = "Content-Length: " + body.length();
    String chunked = Wire.head(request, "Transfer-Encoding: chunked");
    for (String whole :
        List.of(
            Wire.head(request, length) + body,
            Wire.head(request, "Content-Length: many") + body,
            chunked + "%x\r\n%s\r\n0\r\n\r\n".formatted(body.length(), body))) {
      try (Wire wire = new Wire(port)) {
        assertThat(wire.send(whole).answer().status()).isIn(307, 400, 403);
        assertThat(wire.drain()).isZero();
      }
    }
    assertThat(ask("GET /payload?op=GETFILESTATUS").status()).isEqualTo(404);
  }

  @Test
  void longPathsAreRefusedAndDeepOnesWork() throws IOException {
    assertThat(ask("PUT /" + "a".repeat(10_000) + "?op=MKDIRS").error())
        .isEqualTo("400 IllegalArgumentException");
    assertThat(ask("PUT /" + "a".repeat(70_000) + "?op=MKDIRS").error())
        .isEqualTo("400 IllegalArgumentException");
    String deep = "/deep".repeat(16);
    await(nodes.gfs().mkdirs(deep));
    assertThat(ask("PUT " + deep + "/f?op=CREATE&createparent=false").status()).isEqualTo(307);
    assertThat(ask("PUT " + deep + "/e/f?op=CREATE&createparent=false").status()).isEqualTo(404);
  }

  @Test
  void aFileIsWrittenAndReadInTwoStepsUnderANameThatIsNotEscaped() throws IOException {
    Wire.Answer first = ask("PUT /é%20+世?op=CREATE", "Host: localhost:77");
    assertThat(first.status()).isEqualTo(307);
    assertThat(first.header("Location"))
        .isEqualTo("http://localhost:77/webhdfs/v1/%C3%A9%20%2B%E4%B8%96?op=CREATE&data=true");
    assertThat(ask("GET /é%20+世?op=GETFILESTATUS").status()).isEqualTo(404);

    assertThat(Wire.upload(port, "PUT /é%20+世?op=CREATE", "é\r\n\r\nGET /é").status())
        .isEqualTo(201);

    assertThat(await(nodes.gfs().readString("/é +世"))).isEqualTo("é\r\n\r\nGET /é");
    assertThat(
            ask("GET /d/f?op=OPEN&offset=7&length=9&noredirect=true")
                .json()
                .path("Location")
                .asText())
        .isEqualTo(
            "http://localhost/webhdfs/v1/d/f?op=OPEN&data=true&length=9&offset=7&redirected=true");
    assertThat(ask("GET /d/f?op=OPEN&offset=7&length=9&data=true").body()).isEqualTo("789");
    assertThat(ask("GET /d/f?op=OPEN&offset=10&data=true").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Origin: null",
        "Referer: http://localhost:3000/",
        "Referer: http://localhost:3000/webhdfs/v1/d/f?op=OPEN",
        "Referer: http://localhost@page.example/webhdfs/v1/d/f?op=OPEN",
        "Referer: http://page.example/http://localhost/webhdfs/v1/d/f?op=OPEN",
        "Referer: http://localhost/page.html",
        "Sec-Fetch-Site: same-site",
        "Host: rebound.example"
      })
  void aWebPageGetsNothing(String header) throws IOException {
    assertThat(ask("GET /d/f?op=OPEN&data=true", header).error())
        .isEqualTo("403 AccessControlException");
    assertThat(ask("POST /d/f?op=TRUNCATE&newlength=0", header).status()).isEqualTo(403);

    Wire.Answer typed = ask("GET /d/f?op=OPEN&data=true", "Sec-Fetch-Site: none");
    assertThat(typed.body()).isEqualTo("0123456789");
    assertThat(typed.header("X-Content-Type-Options")).isEqualTo("nosniff");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Content-Length: 9          | abc
          Transfer-Encoding: chunked | 3~abc~
          Transfer-Encoding: chunked | 3~abc~xyz~0~~
          Transfer-Encoding: chunked | 200000~abc
          """)
  void aBrokenBodyLeavesTheOldFile(String framing, String body) throws IOException {
    try (Wire wire = new Wire(port)) {
      wire.send(
          Wire.head("PUT /d/f?op=CREATE&overwrite=true&data=true", framing)
              + body.replace("~", "\r\n"));
      wire.socket.shutdownOutput();
      assertThat(wire.answer().error()).isEqualTo("400 IllegalArgumentException");
    }
    assertThat(await(nodes.gfs().readString("/d/f"))).isEqualTo("0123456789");
  }

  @Test
  void aRefusedUploadCanBeFinishedAndTheReasonRead() throws IOException {
    assertThat(Wire.upload(port, "PUT /d/f?op=CREATE", "x".repeat(LARGE)).error())
        .isEqualTo("403 FileAlreadyExistsException");
  }

  @Test
  void behindTlsTooARefusedUploadCanBeFinished() throws IOException {
    WebHdfsServer secure = nodes.open("n1", "", Optional.of(TLS));
    int length = LARGE / 2; // more than the kernel takes
    try (Wire wire = new Wire(secure, tlsSocket())) {
      wire.send(Wire.head("PUT /d/f?op=CREATE&data=true", "Content-Length: " + length));
      assertThat(wire.send("x".repeat(length)).answer().error())
          .isEqualTo("403 FileAlreadyExistsException");
      assertThat(secure.connections()).as("it counts until the client has left").isOne();
    }
    Await.until(() -> secure.connections() == 0);
  }

  private static Socket tlsSocket() throws IOException {
    var trusting =
        SslContextBuilder.forClient()
            .sslProvider(SslProvider.JDK)
            .trustManager(PEM.resolve("localhost.pem").toFile())
            .build();
    return ((JdkSslContext) trusting).context().getSocketFactory().createSocket();
  }

  @Test
  void onlyHalfOfTheConnectionsAreKeptForFurtherRequests() throws IOException {
    WebHdfsServer small = nodes.open("max-connections = 2");
    String request = Wire.head("GET /d?op=GETFILESTATUS");
    try (Wire first = new Wire(small)) {
      assertThat(first.send(request).answer().header("Connection")).isEmpty();
      assertThat(Wire.ask(small, "GET /d?op=GETFILESTATUS").header("Connection"))
          .isEqualTo("close");
    }
  }

  @Test
  @Tag("slow")
  void strangersMakeRoomOnACrowdedPortAndThoseLetInStay(@TempDir Path folder) throws Exception {
    String token = "only-for-this-test";
    WebHdfsServer small =
        nodes.open(
            "max-connections = 3, request-wait = 30s, token-file = \"%s\""
                .formatted(Files.writeString(folder.resolve("token"), token)));
    String known = "Authorization: Bearer " + token;
    try (Wire reader = new Wire(small)) {
      reader.send(Wire.head("GET /large?op=OPEN&data=true", known, "Connection: close"));
      reader.answerHead();
      try (Wire silent = new Wire(small);
          Wire slow = new Wire(small);
          Wire next = new Wire(small)) {
        slow.send("GET /");
        next.socket.setSoTimeout(20_000); // less than request-wait

        assertThat(next.send(Wire.head("GET /d?op=LISTSTATUS", known)).answer().status())
            .isEqualTo(200);
        assertThat(silent.drain()).isZero();
      }
      assertThat(reader.drain()).isEqualTo(LARGE);
    }
  }

  @Test
  void scratchOfJobsIsDeletedForGoodAndOtherFilesCanBeUndeleted() throws IOException {
    for (String name :
        List.of("_temporary/0/a", ".spark-staging-7", "a._COPYING_", "my_temporary")) {
      await(nodes.gfs().writeString("/job/" + name, "x"));
      assertThat(ask("DELETE /job/" + name + "?op=DELETE").body()).contains("true");
    }
    assertThat(ask("DELETE /job/_temporary?op=DELETE&recursive=true").body()).contains("true");

    assertThat(await(nodes.gfs().listDeleted("/job").runWith(Sink.seq(), nodes.system())))
        .extracting(deleted -> deleted.file().path())
        .containsExactly("/job/my_temporary");
  }

  @Test
  void aSnapshotOfTheRootLeavesOutTheOlderSnapshots() throws IOException {
    assertThat(ask("PUT /?op=CREATESNAPSHOT&snapshotname=one").status()).isEqualTo(200);
    assertThat(ask("PUT /?op=CREATESNAPSHOT&snapshotname=two").status()).isEqualTo(200);

    assertThat(ask("GET /.snapshot/two/d/f?op=OPEN&data=true").body()).isEqualTo("0123456789");
    assertThat(ask("GET /.snapshot/two/.snapshots?op=GETFILESTATUS").status()).isEqualTo(404);
  }

  @Test
  @Tag("slow")
  void aReaderThatStallsBehindTlsHoldsFewPieces() throws Exception {
    try (Nodes own = new Nodes(1)) {
      writeLarge(own);
      WebHdfsServer strict = own.open("n1", "stall-timeout = 4s", Optional.of(TLS));
      try (Wire reader = new Wire(strict, tlsSocket())) {
        reader.send(Wire.head("GET /large?op=OPEN&data=true")).answerHead();
        Await.until(() -> strict.connections() == 0 && own.readBytes() > 0);
      }
      assertThat(own.readBytes()).as("with what the kernel takes").isLessThan(LARGE / 2);
    }
  }

  @Test
  @Tag("slow")
  void clientsThatStallAreDropped() throws Exception {
    WebHdfsServer strict = nodes.open("stall-timeout = 3s");
    try (Wire reader = new Wire(strict);
        Wire writer = new Wire(strict)) {
      reader.send(Wire.head("GET /large?op=OPEN&data=true", "Connection: close"));
      writer.send(Wire.head("PUT /stalled?op=CREATE&data=true", "Content-Length: 9") + "abc");
      reader.answerHead();

      assertThat(writer.drain()).isZero();
      Await.until(() -> strict.transfers() + strict.connections() == 0);
      assertThat(reader.drain()).as("what the port has read ahead").isLessThan(LARGE / 2);
    }
    assertThat(ask("GET /stalled?op=GETFILESTATUS").status()).isEqualTo(404);
  }

  @Test
  @Tag("slow")
  void headersThatTrickleAreDroppedAndASlowDownloadIsNot() throws Exception {
    WebHdfsServer strict = nodes.open("request-wait = 2s, max-connections = 2");
    try (Wire reader = new Wire(strict);
        Wire trickle = new Wire(strict)) {
      reader.send(Wire.head("GET /large?op=OPEN&data=true", "Connection: close")).answerHead();
      trickle.send("GET /");
      assertThatThrownBy(() -> Await.until(() -> trickle.send("a").socket.isClosed()))
          .isInstanceOf(SocketException.class);

      assertThat(Wire.ask(strict, "GET /d?op=LISTSTATUS").status()).isEqualTo(200);
      assertThat(reader.drain()).isEqualTo(LARGE);
    }
  }

  @Test
  void anEntryOfADeltaLogKeepsItsBytes() throws IOException {
    String entry = "/t/_delta_log/00000000000000000000.json";
    // As fsspec writes a file.
    Wire.upload(port, "PUT " + entry + "?op=CREATE", "");
    assertThat(Wire.upload(port, "POST " + entry + "?op=APPEND", "first").status()).isEqualTo(200);
    await(nodes.gfs().writeString("/t/other", "other"));

    for (Wire.Answer answer :
        List.of(
            Wire.upload(port, "PUT " + entry + "?op=CREATE&overwrite=true", "other"),
            Wire.upload(port, "POST " + entry + "?op=APPEND", "other"),
            ask("POST " + entry + "?op=TRUNCATE&newlength=1"),
            ask("POST " + entry + "?op=CONCAT&sources=/t/other"),
            ask("PUT /t/other?op=RENAME&renameoptions=OVERWRITE&destination=" + entry))) {
      assertThat(answer.error()).isEqualTo("403 FileAlreadyExistsException");
      assertThat(answer.body()).contains("a committed version");
    }
    assertThat(await(nodes.gfs().readString(entry))).isEqualTo("first");
    await(nodes.gfs().delete("/t", true));
  }
}
