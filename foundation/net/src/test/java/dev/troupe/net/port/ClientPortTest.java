package dev.troupe.net.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ClientPortTest {
  private final Loops loops = Loops.nio("busy", 1).acceptingOn(Loops.nio("accept", 1).group());

  @Test
  void theOwnerWhoLeavesWhileThePortIsBusyIsServed() throws IOException {
    var refusal = new CompletableFuture<Optional<String>>();
    var busy = new CompletableFuture<Void>();
    var free = new CompletableFuture<Void>();
    var thread = (SingleThreadEventExecutor) loops.group().next();
    try (var port =
        new ClientPort("test", PortAccess.plain("port", List.of()), new Users(), loops)) {
      port.bind(
          0, (client, admitted) -> refusal.complete(ClientPort.refusal(client, "test", false)));
      thread.execute(
          () -> {
            busy.complete(null);
            free.join();
          });
      busy.join();
      try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
        client.setSoLinger(true, 0); // Linux forgets it at once
        Await.until(() -> thread.pendingTasks() > 0);
      } finally {
        free.complete(null);
      }
      assertThat(refusal.join()).isEmpty();
    }
    assertThat(loops.acceptor().isShuttingDown()).isTrue();
  }

  @Test
  void theAcceptorEndsWithTheThreadsThatServe() {
    var unused = loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
    Await.until(() -> loops.acceptor().isTerminated());
  }
}
