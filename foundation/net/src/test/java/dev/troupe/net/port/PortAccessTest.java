package dev.troupe.net.port;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.OtherAccount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PortAccessTest {
  @Test
  void anotherAccountIsAStrangerUnlessItsAddressOrItsUidIsListed() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String script = "exec 3<>/dev/tcp/127.0.0.1/" + server.getLocalPort() + "; cat <&3";
      OtherAccount.command("bash", "-c", script).start();
      try (Socket other = server.accept()) {
        assertThat(stranger("", other)).isPresent();
        assertThat(stranger("port.allowed-networks = [\"10.0.0.0/8\"]", other)).isPresent();
        assertThat(stranger("port.allowed-networks = [\"127.0.0.1\"]", other)).isEmpty();
        assertThat(stranger("troupe.allowed-accounts = [65534]", other)).isEmpty();
      }
    }
  }

  private static Optional<String> stranger(String settings, Socket accepted) {
    return PortAccess.of(ConfigFactory.parseString(settings), "port")
        .stranger(accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress());
  }
}
