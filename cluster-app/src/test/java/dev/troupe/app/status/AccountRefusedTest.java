package dev.troupe.app.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.place.Place;
import dev.troupe.app.routes.AccountRefused;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.routes.LocalHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command at an HTTP port that admits its account only as the user ann. */
class AccountRefusedTest {
  private static final String STATUS = "{\"name\": \"n1\", \"data\": \"%s\", \"pid\": 1}";

  @TempDir Path folder;
  private HttpServer node;
  private int port;

  @BeforeEach
  void listen() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        call -> {
          boolean ann = "ann:secret".equals(call.getRequestHeaders().getFirst(CommandUser.HEADER));
          if (!ann) {
            call.getResponseHeaders().add(AccountRefused.HEADER, "uid 7 is not admitted");
          }
          call.sendResponseHeaders(ann ? 200 : 403, 0);
          call.getResponseBody().write(STATUS.formatted(folder).getBytes(UTF_8));
          call.close();
        });
    node.start();
    port = node.getAddress().getPort();
  }

  @AfterEach
  void close() {
    node.stop(0);
  }

  @Test
  void itEndsWithTheCause() {
    assertThatThrownBy(() -> new StatusClient().askPort(port))
        .isInstanceOf(CommandFailure.class)
        .hasMessageContaining("uid 7 is not admitted");
    assertThatThrownBy(() -> LocalHttp.get(port, "/status", StatusClient.FIRST_LIMIT))
        .isInstanceOf(CommandFailure.class);
  }

  @Test
  void itsOwnClusterIsMerelyDownAndALoginGetsTheStatus() throws IOException {
    List<Place> own = List.of(new Place("n1", folder, 1, port, 1));
    assertThat(new StatusClient().ask(own)).noneMatch(NodeView::reachable);
    Files.writeString(CommandUser.fileOfNode(folder), "ann:secret");
    assertThat(new StatusClient().ask(own)).allMatch(NodeView::reachable);
  }
}
