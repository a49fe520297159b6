package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.settings.BadSetting;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.stream.javadsl.TLS;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which nodes open their WebHDFS port, and for whom. */
@Timeout(120)
@Tag("gfs")
@Tag("cluster")
class WebHdfsNodeTest {
  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();
  private static final String TLS =
      """
      troupe.node.tls { certificate = "%1$s/ec.pem", key = "%1$s/ec.key", ca = "%1$s/ca.pem" }
      troupe.node.redis-tls { certificate = "%1$s/localhost.pem", key = "%1$s/ec.key" }
      """
          .formatted(PEM);
  private static final String CLIENT_CA =
      "troupe.webhdfs.client-ca = \"%s/ca.pem\"\n".formatted(PEM);

  @TempDir Path folder;

  private static List<String> announced(String settings) {
    Config config =
        ConfigFactory.parseString(
                "troupe.node { name = n1, data = d, ports.webhdfs = 99, members.n1.host = localhost }\n"
                    + settings)
            .withFallback(ConfigFactory.defaultReference())
            .resolve();
    Config complete = NodeConfig.complete(config, NodeSettings.of(config));
    NodeConfig.checkParts(complete);
    return complete.getStringList("pekko.cluster.roles").stream()
        .filter(role -> role.startsWith("webhdfs"))
        .toList();
  }

  @Test
  void thePortIsOnLoopbackOrDemandsTlsAndAuthentication() throws IOException {
    String wide = "troupe.webhdfs.host = \"0.0.0.0\"\n";
    Path file = Files.writeString(folder.resolve("token"), "0123456789abcdef");
    String token = "troupe.webhdfs.token-file = \"%s\"\n".formatted(file);

    assertThat(announced("")).containsExactly("webhdfs at http://127.0.0.1:99");
    assertThat(announced("troupe.webhdfs.enabled = off")).isEmpty();
    assertThat(announced(TLS)).as("what tls protects stays protected").isEmpty();
    assertThat(announced(TLS + wide + token)).containsExactly("webhdfs at https://localhost:99");
    assertThatThrownBy(() -> announced(TLS + wide))
        .isInstanceOf(BadSetting.class)
        .hasMessageContaining("demands token-file or client-ca");
    assertThatThrownBy(() -> announced(wide + token)).hasMessageContaining("demands TLS");
    assertThatThrownBy(() -> announced(CLIENT_CA)).hasMessageContaining("demands TLS");
  }

  private static HttpClient client(SslContextBuilder tls) throws IOException {
    var context =
        tls.sslProvider(SslProvider.JDK)
            .trustManager(PEM.resolve("localhost.pem").toFile())
            .build();
    return HttpClient.newBuilder()
        .sslContext(((JdkSslContext) context).context())
        .followRedirects(HttpClient.Redirect.NORMAL)
        .build();
  }

  private static HttpResponse<String> send(
      HttpClient client, Place node, String method, String target, String body) throws Exception {
    URI url = URI.create("https://localhost:" + node.port("webhdfs") + "/webhdfs/v1" + target);
    return client.send(
        HttpRequest.newBuilder(url)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  @Tag("slow")
  void aClientWithACertificateIsSentToTheNodeThatHasItsChunk() throws Exception {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [gfs]\n" + TLS + CLIENT_CA);
    NodesInThisJvm nodes = new NodesInThisJvm(folder, 2, AllServices::start);
    List<Place> places = nodes.places();
    try {
      HttpClient known =
          client(
              SslContextBuilder.forClient()
                  .keyManager(PEM.resolve("rsa.pem").toFile(), PEM.resolve("rsa.key").toFile()));
      assertThat(
              send(known, places.get(0), "PUT", "/f?op=CREATE&replication=1", "one").statusCode())
          .isEqualTo(201);

      var first = send(known, places.get(0), "GET", "/f?op=OPEN", "");
      var second = send(known, places.get(1), "GET", "/f?op=OPEN", "");

      assertThat(List.of(first.body(), second.body())).containsOnly("one");
      assertThat(first.uri().getPort()).isEqualTo(second.uri().getPort());
      HttpClient stranger = client(SslContextBuilder.forClient());
      assertThat(send(stranger, places.get(0), "GET", "/f?op=OPEN", "").statusCode())
          .isEqualTo(401);
    } finally {
      nodes.stop();
    }
    assertThat(Ports.isFree(Place.LOOPBACK, places.get(0).port("webhdfs"))).isTrue();
  }
}
