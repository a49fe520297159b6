package dev.troupe.app.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "temporary folders elsewhere have long paths")
class NodeSocketTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void aNodeThatWakesUpDropsTheCallThatWasGivenUp() throws Exception {
    List<Call> made = new ArrayList<>();
    var address = UnixDomainSocketAddress.of(folder.resolve("frozen"));
    try (NodeSocket node =
            NodeSocket.open(
                folder.resolve("in/socket"),
                1,
                Gfs.class,
                call -> CompletableFuture.completedFuture(made.add(call)));
        ServerSocketChannel server =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
        Link command = new Link(SocketChannel.open(address));
        Link frozen = new Link(server.accept())) {
      Call call = new Call(Gfs.class.getMethod("mkdirs", String.class), List.of("/a"));
      assertThat(command.call(call, Duration.ofMillis(200))).isEmpty();
      assertThatThrownBy(() -> node.serve(frozen)).isInstanceOf(IOException.class);
    }
    assertThat(made).isEmpty();
  }

  @Test
  void aFinalRefusalOfGfsArrivesInTheSameWords() throws Exception {
    for (String path : List.of("/", "/a", "/b")) {
      GfsException refusal = new GfsException(Refusal.NOT_FOUND, path, "/a is not there");
      Path socket = folder.resolve("in/socket");
      NodeSocket node =
          NodeSocket.open(socket, 1, Gfs.class, call -> CompletableFuture.failedFuture(refusal));
      try (node;
          SocketClient command =
              SocketClient.to(socket, new SocketClient.Limits(LONG, LONG)).orElseThrow()) {
        Gfs gfs = Call.proxy(Gfs.class, call -> command.call(call).orElseThrow());
        assertThatThrownBy(gfs.stat(path).toCompletableFuture()::get)
            .cause()
            .hasMessage(refusal.getMessage())
            .hasFieldOrPropertyWithValue("why", Refusal.NOT_FOUND);
      }
    }
  }
}
