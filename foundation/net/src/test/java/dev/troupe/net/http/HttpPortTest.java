package dev.troupe.net.http;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.IpNetworks;
import dev.troupe.net.port.PortAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class HttpPortTest {
  private static final Duration WAIT = dilated(Duration.ofMinutes(1));
  private static ActorTestKit kit;
  private static HttpPort port;

  @BeforeAll
  static void open() {
    kit = ActorTestKit.create();
    var settings =
        new HttpPortSettings(
            PortAccess.plain("test", List.of()).with("127.0.0.1", IpNetworks.NONE, 16),
            WAIT,
            WAIT,
            WAIT);
    port =
        HttpPort.bind(kit.system(), "test", settings, 0, (request, connection) -> answer(request))
            .toCompletableFuture()
            .join();
  }

  @AfterAll
  static void close() {
    port.close();
    kit.shutdownTestKit();
  }

  private static CompletionStage<HttpResponse> answer(HttpRequest request) {
    HttpResponse ok = HttpResponse.create();
    return switch (request.getUri().path()) {
      case "/refuse" -> completedFuture(ok.withStatus(409));
      case "/large" ->
          completedFuture(
              ok.withEntity(
                  HttpEntities.create(
                      ContentTypes.APPLICATION_OCTET_STREAM, 12_345, Source.empty())));
      default ->
          request
              .entity()
              .toStrict(WAIT.toMillis(), kit.system())
              .thenApply(
                  body ->
                      ok.withEntity(
                          body.getData().size()
                              + " bytes of "
                              + request.getHeader("Raw-Content-Type").orElseThrow().value()));
    };
  }

  private static String send(String requests) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
      socket.getOutputStream().write(requests.replace("~", "\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void aConnectionOutlastsBodiesAndKeepsHeadersAsSent() throws IOException {
    String put = "PUT / HTTP/1.1~Host: localhost~Raw-Content-Type: forged~Content-Type: ";
    assertThat(
            send(
                put
                    + "text/plain;charset=utf-8~Content-Length: 2~~é"
                    + "HEAD /large HTTP/1.1~Host: localhost~~"
                    + put
                    + "no type~Transfer-Encoding: chunked~~200000~"
                    + "x".repeat(2 << 20)
                    + "~0~~"
                    + put
                    + "a/B~Connection: close~~"))
        .containsSubsequence(
            "2 bytes of text/plain;charset=utf-8",
            "Content-Length: 12345",
            "2097152 bytes of no type",
            "0 bytes of a/B");
  }

  @Test
  void aRefusalReachesAClientThatSendsItsWholeBodyFirst() throws IOException {
    int size = 16 << 20;
    assertThat(
            send(
                "PUT /refuse HTTP/1.1~Host: localhost~Content-Length: "
                    + size
                    + "~~"
                    + "x".repeat(size)))
        .startsWith("HTTP/1.1 409");
  }
}
