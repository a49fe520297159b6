package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.testing.Await;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.sshd.client.channel.ClientChannel;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the SFTP port's authentication and limits. */
@Timeout(120)
class SftpAccessTest {
  @TempDir Path folder;

  @Test
  void badSettingsFailAtTheStart() throws IOException {
    assertThatThrownBy(
            () ->
                SftpServer.bind(
                    TestPort.settings(Map.of()), "0.0.0.0", 0, folder, SftpAccessTest::noFiles))
        .hasMessageContaining("beyond loopback");
    assertThatThrownBy(() -> port(Map.of("authorized-keys", folder + "/missing")))
        .hasMessageContaining("authorized-keys: cannot read");
    Path empty = Files.writeString(folder.resolve("password"), "\n");
    assertThatThrownBy(() -> port(Map.of("password-file", empty.toString())))
        .hasMessageContaining("is empty");
    assertThatThrownBy(() -> port(Map.of("max-handles", 0)))
        .hasMessageContaining("sftp.max-handles");
  }

  @Test
  void onlyThePasswordAdmits() throws Exception {
    Path file = Files.writeString(folder.resolve("password"), "\uFEFFgrüne Wiese\r\n");
    KeyPair key = KeyUtils.generateKeyPair("ssh-ed25519", 256);
    try (TestPort port = port(Map.of("password-file", file.toString()))) {
      assertThat(port.login("grüne Wiese").isAuthenticated()).isTrue();
      assertThatThrownBy(() -> port.login("grüne")).hasMessageContaining("No more authentication");
      assertThatThrownBy(() -> port.login(key)).hasMessageContaining("No more authentication");
    }
  }

  @Test
  void aKeyAdmitsWhileTheFileHasIt() throws Exception {
    Path file = Files.createFile(folder.resolve("keys"));
    List<KeyPair> keys =
        List.of(
            KeyUtils.generateKeyPair("ssh-ed25519", 256),
            KeyUtils.generateKeyPair("ecdsa-sha2-nistp256", 256),
            KeyUtils.generateKeyPair("ssh-rsa", 1024));
    try (TestPort port = port(Map.of("authorized-keys", file.toString()))) {
      for (KeyPair key : keys) {
        Files.writeString(file, PublicKeyEntry.toString(key.getPublic()));
        assertThat(port.login(key).isAuthenticated()).isTrue();
      }
      assertThatThrownBy(() -> port.login(keys.get(0)))
          .hasMessageContaining("No more authentication");
      assertThatThrownBy(() -> port.login("any")).hasMessageContaining("No more authentication");
    }
  }

  @Test
  void keysAreReadAsPeopleSaveThem() throws IOException {
    String text =
        """
        ssh-ed25519 AAAAplain the "old" laptop

        # ssh-rsa AAAAcommented
          restrict,no-pty\tssh-rsa\tAAAAoptions==
        from="127.0.0.1" ssh-rsa AAAAfrom
        no-pty,command="echo ssh-rsa AAAAquoted " ssh-rsa AAAAcommand
        no key at all
        ---- BEGIN SSH2 PUBLIC KEY ----
        Comment: "two \\
        lines"
        AAAApu
        tty
        ---- END SSH2 PUBLIC KEY ----
        ecdsa-sha2-nistp256 AAAAlast
        """;
    for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
      Path file =
          Files.writeString(
              folder.resolve("keys"), "\uFEFF" + text.strip().replace("\n", "\r\n"), charset);
      assertThat(AuthorizedKeys.read(file))
          .containsExactlyInAnyOrder("AAAAplain", "AAAAoptions==", "AAAAputty", "AAAAlast");
    }
  }

  @Test
  void thereIsNoShellAndNoForwarding() throws IOException {
    try (TestPort port = port(Map.of())) {
      ClientSession session = port.login();
      assertThat(refusal(session.createShellChannel())).contains("no shell");
      assertThat(refusal(session.createExecChannel("ls"))).contains("no shell");
      assertThat(refusal(session.createExecChannel("rsync --server -r . /")))
          .contains("cannot run rsync", "sshfs");
      SshdSocketAddress any = new SshdSocketAddress("127.0.0.1", 0);
      SshdSocketAddress itself = new SshdSocketAddress("127.0.0.1", port.server.port());
      assertThatThrownBy(
              () -> session.createDirectTcpipChannel(any, itself).open().verify(TestPort.LIMIT))
          .hasMessageContaining("direct-tcpip");
      assertThatThrownBy(() -> session.startRemotePortForwarding(any, itself))
          .hasMessageContaining("denied");
    }
  }

  @Test
  void sessionsAreBounded() throws IOException {
    try (TestPort port = port(Map.of("max-sessions", 1))) {
      ClientSession only = port.login();
      try (Socket socket = socket(port)) {
        assertThat(greeting(socket)).isEqualTo("Too many sessions");
      }
      only.close();
      Await.until("the place is free", () -> port.server.sessions() == 0);
      assertThat(port.login().isAuthenticated()).isTrue();
    }
  }

  @Test
  void aConnectionThatDoesNotLogInIsClosed() throws IOException {
    try (TestPort port = port(Map.of("login-time-limit", "1 ms"));
        Socket silent = socket(port)) {
      assertThat(silent.getInputStream()).asString(ISO_8859_1).startsWith("SSH-2.0");
    }
  }

  private TestPort port(Map<String, ?> settings) throws IOException {
    return new TestPort(folder, settings, SftpAccessTest::noFiles);
  }

  private static FrangipaniFileSystem noFiles() {
    throw new AssertionError("nothing here needs a mount");
  }

  private static Socket socket(TestPort port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.server.port());
    socket.setSoTimeout((int) TestPort.LIMIT.toMillis());
    return socket;
  }

  private static String greeting(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
  }

  private static String refusal(ClientChannel channel) throws IOException {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    channel.setErr(err);
    channel.open().verify(TestPort.LIMIT);
    channel.waitFor(Set.of(ClientChannelEvent.CLOSED), TestPort.LIMIT);
    assertThat(channel.getExitStatus()).isEqualTo(1);
    return err.toString(UTF_8);
  }
}
