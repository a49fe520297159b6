package dev.troupe.gfs.webhdfs;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.testing.Await;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests of fsspec, HdfsCLI and npm's webhdfs. {@code scripts/trial webhdfs} runs them. */
@Tag("slow")
@Timeout(120)
@Tag("cluster")
class ScriptClientsTest {

  /** 8 MB, which is more than a socket holds. */
  private static final String LARGE =
      IntStream.range(10_000_000, 11_000_000)
          .mapToObj(Integer::toString)
          .collect(Collectors.joining());

  private static Nodes nodes;
  private static WebHdfsServer port;

  @BeforeAll
  static void start() {
    nodes = new Nodes(1);
    port = nodes.port(0);
    await(nodes.gfs().writeString("/d/f", "0123456789"));
    await(nodes.gfs().writeString("/large", LARGE));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static JsonNode status(String path) throws IOException {
    return Wire.ask(port, "GET " + path + "?op=GETFILESTATUS").json().path("FileStatus");
  }

  private static String label(String path) throws IOException {
    JsonNode status = status(path);
    return status.path("owner").asText() + " " + status.path("permission").asText();
  }

  private static String secondStep(String path) throws IOException {
    return Wire.ask(port, "GET " + path + "?op=OPEN")
        .header("Location")
        .split(Request.PREFIX, 2)[1];
  }

  private static long liveHeap() {
    ManagementFactory.getMemoryMXBean().gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @Test
  void thirtyIdleReadersAndFortyWritersAreServedWithoutAPieceEach() throws Exception {
    WebHdfsServer small = nodes.open("max-transfers = 1, transfer-wait = 1ms");
    String part = LARGE.substring(0, 600_000);
    List<Wire> clients = new ArrayList<>();
    try {
      long before = liveHeap();
      for (int i = 0; i < 30; i++) {
        clients.add(new Wire(small).send(Wire.head("GET /large?op=OPEN&data=true&offset=" + i)));
        assertThat(clients.get(i).answerHead().status()).isEqualTo(200);
      }
      long written = nodes.writtenBytes();
      for (int i = 0; i < 40; i++) {
        String head = Wire.head("PUT /w/" + i + "?op=CREATE&data=true", "Content-Length: 600001");
        clients.add(new Wire(small).send(head + part));
      }
      Await.until(() -> nodes.writtenBytes() - written >= 40 * 500_000);
      assertThat(liveHeap() - before).isLessThan(40L << 20);

      assertThat(Wire.ask(small, "GET " + secondStep("/d/f")).body()).isEqualTo("0123456789");
      assertThat(Wire.ask(small, "GET /d/f?op=GETFILECHECKSUM&data=true").status()).isEqualTo(200);
      for (int i = 0; i < 40; i++) {
        assertThat(clients.get(30 + i).send("!").answer().status()).isEqualTo(201);
        assertThat(await(nodes.gfs().readString("/w/" + i))).isEqualTo(part + "!");
      }
      assertThat(Wire.ask(small, "POST /w/0?op=CONCAT&sources=/w/1").status()).isEqualTo(200);
      // The third goes on in whole pieces, because the second has left its room.
      for (int i : List.of(29, 0, 7)) {
        byte[] read = clients.get(i).socket.getInputStream().readNBytes(LARGE.length() - i);
        assertThat(new String(read, UTF_8)).isEqualTo(LARGE.substring(i));
      }
    } finally {
      for (Wire client : clients) {
        client.close();
      }
    }
    Await.until(() -> small.transfers() + small.connections() == 0);
  }

  @Test
  void anErrorBehindTheRedirectCannotBeReadAsTheFile() throws IOException {
    await(nodes.gfs().writeString("/gone", "x"));
    String target = secondStep("/gone");
    await(nodes.gfs().delete("/gone", false));

    var fsspec =
        (HttpURLConnection)
            URI.create(Nodes.url(port) + Request.PREFIX + target).toURL().openConnection();
    assertThat(fsspec.getResponseCode()).isEqualTo(404);
    assertThatThrownBy(() -> fsspec.getErrorStream().readAllBytes())
        .isInstanceOf(IOException.class);

    String npm = "Referer: http://localhost/webhdfs/v1/gone?op=open";
    assertThat(Wire.ask(port, "GET " + target, npm).error()).isEqualTo("404 FileNotFoundException");
    assertThat(Wire.ask(port, "GET /gone?op=OPEN&data=true").error())
        .isEqualTo("404 FileNotFoundException");
  }

  @Test
  void hadoopStillLearnsTheCauseOfSuchAnError() throws IOException {
    await(nodes.gfs().writeString("/opened", "xyz"));
    try (var fs = HadoopClients.of(HadoopClients.uri(port), "ada", Map.of());
        InputStream in = fs.open(new Path("/opened"))) {
      await(nodes.gfs().delete("/opened", false));

      assertThatThrownBy(in::read)
          .isInstanceOf(FileNotFoundException.class)
          .hasMessageContaining("File does not exist: /opened");
    }
  }

  @Test
  void aReadMayNameItsFirstStepAtAnyNodeAsReferer() throws IOException {
    WebHdfsServer other = nodes.open("");
    String read = "GET " + secondStep("/d/f");
    String first = "Referer: http://localhost:" + port.port() + "/webhdfs/v1/d/f?op=open";

    assertThat(Wire.ask(other, read, first).body()).isEqualTo("0123456789");

    assertThat(Wire.ask(other, read, first, "Sec-Fetch-Site: same-origin").status()).isEqualTo(403);
    assertThat(Wire.ask(other, read, first, "Origin: http://localhost").status()).isEqualTo(403);
    assertThat(Wire.ask(other, read, first.replace("localhost", "page.example")).status())
        .isEqualTo(403);
    assertThat(Wire.ask(other, "DELETE /d/f?op=DELETE", first).status()).isEqualTo(403);
  }

  @Test
  void oneChunkOfABodyMayHaveAnySize() throws IOException {
    try (Wire wire = new Wire(port)) {
      wire.send(Wire.head("PUT /one?op=CREATE&data=true", "Transfer-Encoding: chunked"));
      wire.send("%x\r\n%s\r\n1\r\n!\r\n0\r\n\r\n".formatted(LARGE.length(), LARGE));
      assertThat(wire.answer().status()).isEqualTo(201);
    }
    assertThat(await(nodes.gfs().readString("/one"))).isEqualTo(LARGE + "!");
  }

  @Test
  void foldersOnTheWayBelongToWhoeverHasMadeThem() throws Exception {
    Wire.ask(port, "PUT /d/a/b?op=MKDIRS&permission=550&user.name=ada");
    try (Wire slow = new Wire(port)) {
      slow.send(
          Wire.head("PUT /d/a/c/e/f?op=CREATE&user.name=ada&data=true", "Content-Length: 2") + "x");
      Await.until(() -> port.transfers() > 0);
      Wire.ask(port, "PUT /d/a/c?op=MKDIRS&permission=700&user.name=ada");
      assertThat(slow.send("y").answer().status()).isEqualTo(201);
    }

    assertThat(
            List.of(
                label("/d"), label("/d/a"), label("/d/a/b"), label("/d/a/c"), label("/d/a/c/e")))
        .containsExactly("gfs 777", "ada 777", "ada 550", "ada 700", "ada 777");
  }

  @Test
  void doubledSlashesCountAsOneOnlyInReads() throws IOException {
    assertThat(status("//d///f").path("length").asInt()).isEqualTo(10);
    assertThat(Wire.ask(port, "DELETE /d//?op=DELETE&recursive=true").status()).isEqualTo(400);
  }

  @Test
  void answersHaveTheFieldsOfHdfs() throws IOException {
    assertThat(status("/d/f").toString()).contains("\"childrenNum\":0", "\"storagePolicy\":0");
    assertThat(Wire.ask(port, "GET /d?op=GETCONTENTSUMMARY").body())
        .contains("\"typeQuota\":{}", "\"ecPolicy\":\"\"", "\"snapshotLength\":0");
    assertThat(Wire.ask(port, "GET /d/f?op=GETFILECHECKSUM&data=true").body())
        .contains(
            "\"000002000000000000000000b8b6b317656779aff5773e33b180618800000000\"",
            "\"length\":28");
  }
}
