package dev.troupe.net.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import dev.troupe.testing.OtherAccount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(OS.LINUX)
class PeersTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Peer OWN = new Peer.Account(Peers.OWN_UID);

  static Stream<InetAddress> addresses() throws IOException {
    return Stream.concat(
        Stream.of(InetAddress.getByName("127.0.0.2")),
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(it -> !it.isLinkLocalAddress()));
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void bothEndsKnowTheAccountAtEachAddressOfTheMachine(InetAddress address) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, address);
        Socket client = new Socket(address, server.getLocalPort())) {
      assertThat(serverOf(client)).as("before accept").isEqualTo(OWN);
      try (Socket accepted = server.accept()) {
        assertThat(serverOf(client)).isEqualTo(OWN);
        assertThat(clientOf(accepted)).isEqualTo(OWN);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void anotherAccountIsRefusedUnlessItIsListed(InetAddress address) throws IOException {
    String host = address.getHostAddress().replaceAll("%.*", "");
    try (ServerSocket server = new ServerSocket(0, 5, address)) {
      String script = "exec 3<>/dev/tcp/%s/%d; cat <&3".formatted(host, server.getLocalPort());
      OtherAccount.command("bash", "-c", script).start();
      try (Socket accepted = server.accept()) {
        assertThat(clientOf(accepted)).isEqualTo(new Peer.Account(OtherAccount.UID));
        assertThat(refusal("[]", accepted).orElseThrow())
            .contains("uid 65534", AllowedAccounts.SETTING);
        assertThat(refusal("[1]", accepted)).isPresent();
        for (String listed : List.of("[nobody]", "[65534]", "[\"*\"]")) {
          assertThat(refusal(listed, accepted)).as(listed).isEmpty();
        }
      }
    }
  }

  @Test
  void aClientIsKnownAfterItsHalfCloseButNotInTimeWait() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, LOOPBACK)) {
      Socket client = new Socket(LOOPBACK, server.getLocalPort());
      try (Socket accepted = server.accept()) {
        client.shutdownOutput();
        assertThat(accepted.getInputStream().read()).isEqualTo(-1);
        assertThat(clientOf(accepted)).isEqualTo(OWN);
        client.close();
        Await.until(() -> clientOf(accepted) instanceof Peer.Unknown);
        assertThat(refusal("[]", accepted)).isPresent();
      }
    }
  }

  @Test
  void anotherAccountThatWritesAndLeavesIsNeverTakenForRoot() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, LOOPBACK)) {
      String script = "echo FLUSHALL > /dev/tcp/127.0.0.1/" + server.getLocalPort();
      OtherAccount.command("bash", "-c", script).start();
      try (Socket accepted = server.accept()) {
        accepted.getInputStream().readAllBytes();
        Await.until(
            () -> {
              assertThat(refusal("[]", accepted)).isPresent();
              return clientOf(accepted) instanceof Peer.Unknown;
            });
      }
    }
  }

  @Test
  void aConnectionThatWasResetIsNotTakenForTheNextOneFromItsPort() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 5, LOOPBACK)) {
      Socket first = new Socket(LOOPBACK, server.getLocalPort(), LOOPBACK, 0);
      first.setSoLinger(true, 0);
      first.close();
      try (Socket next =
              new Socket(LOOPBACK, server.getLocalPort(), LOOPBACK, first.getLocalPort());
          Socket stale = server.accept()) {
        assertThat(stale.getPort()).isEqualTo(next.getLocalPort());
        assertThat(clientOf(stale)).isInstanceOf(Peer.Unknown.class);
      }
    }
  }

  @Test
  void netlinkAgreesWithTheLists() throws IOException {
    Optional<SockDiag> netlink = SockDiag.open();
    assumeTrue(netlink.isPresent(), "needs jnr-ffi");
    for (InetAddress address : addresses().toList()) {
      try (ServerSocket server = new ServerSocket(0, 5, address);
          Socket client = new Socket(address, server.getLocalPort())) {
        var from = (InetSocketAddress) client.getLocalSocketAddress();
        var to = (InetSocketAddress) client.getRemoteSocketAddress();
        var none = new InetSocketAddress(address, 0);
        assertThat(netlink.get().find(from, to)).isPresent().isEqualTo(ProcNetTcp.find(from, to));
        assertThat(netlink.get().find(to, none)).isPresent().isEqualTo(ProcNetTcp.find(to, none));
        assertThat(netlink.get().find(to, new InetSocketAddress(address, 1))).isEmpty();
      }
    }
  }

  @Test
  void anotherMachineIsLeftToThePort() throws IOException {
    var own = new InetSocketAddress(InetAddress.getByName("198.51.100.1"), 7410);
    var other = new InetSocketAddress(InetAddress.getByName("198.51.100.2"), 40000);
    assertThat(Peers.client(own, other)).isEqualTo(new Peer.Remote());
  }

  @Test
  void anUnknownNameIsAWrongSetting() {
    assertThatThrownBy(() -> allowed("[no-such-account]")).hasMessageContaining("no-such-account");
  }

  private static AllowedAccounts allowed(String list) {
    return AllowedAccounts.of(ConfigFactory.parseString(AllowedAccounts.SETTING + "=" + list));
  }

  private static Optional<String> refusal(String list, Socket accepted) {
    return allowed(list)
        .refusalOfClient(accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress());
  }

  private static Peer clientOf(Socket accepted) {
    return Peers.client(accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress());
  }

  private static Peer serverOf(Socket client) {
    return Peers.server(client.getLocalSocketAddress(), client.getRemoteSocketAddress());
  }
}
