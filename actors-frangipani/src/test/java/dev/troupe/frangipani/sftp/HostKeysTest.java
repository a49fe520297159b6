package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Which keys a server shows to which client. */
@Timeout(120)
class HostKeysTest {
  private static final SharedHostKeys UNREACHABLE =
      proposal -> {
        throw new IOException("nobody answers");
      };

  @TempDir Path folder;

  @Test
  void theFirstConnectionBringsThreeKeysThatLast() throws IOException {
    List<String> first;
    try (TestPort port = port(TestPort.CLUSTER)) {
      assertThat(folder).isEmptyDirectory();
      first = eachType(port);
    }
    assertThat(first)
        .map(key -> key.substring(0, key.indexOf(' ')))
        .containsExactly("ssh-ed25519", "ecdsa-sha2-nistp256", "ssh-rsa");
    assertThat(publicKeys(HostKeys.CLUSTER_FILE)).isEqualTo(first);
    assertThat(publicKeys(HostKeys.MAIN_FILE)).containsExactly(first.get(0));
    for (String file : List.of(HostKeys.MAIN_FILE, HostKeys.CLUSTER_FILE)) {
      assertThat(Files.getPosixFilePermissions(folder.resolve(file)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    try (TestPort port = port(UNREACHABLE)) {
      assertThat(eachType(port)).isEqualTo(first);
    }
  }

  @Test
  @Tag("slow")
  void oldJschLogsInAtAServerThatStandsAlone() throws Exception {
    try (SftpServer server =
        SftpServer.bind(
            TestPort.settings(Map.of()), "127.0.0.1", 0, folder, HostKeysTest::noFiles)) {
      assertThat(seenByJsch(server)).isIn(publicKeys(HostKeys.CLUSTER_FILE));
    }
  }

  /** SSHD's client likes ECDSA best, whatever it has pinned. */
  @Test
  void aKeyOfItsOwnIsShownAloneUntilItIsDeleted() throws Exception {
    String own = ownKey("ssh-ed25519", 256);
    try (TestPort port = port(TestPort.CLUSTER)) {
      assertThat(seen(port)).isEqualTo(own);
      Await.until("it has the cluster's", () -> Files.exists(clusterFile()));
      assertThat(seenByJsch(port.server)).isIn(publicKeys(HostKeys.CLUSTER_FILE));
    }
    try (TestPort port = port(UNREACHABLE)) {
      assertThat(seen(port)).isEqualTo(own);
    }
    Files.delete(folder.resolve(HostKeys.MAIN_FILE));
    try (TestPort port = port(UNREACHABLE)) {
      assertThat(eachType(port)).isEqualTo(publicKeys(HostKeys.CLUSTER_FILE));
    }
  }

  @Test
  void aKeyOfItsOwnNeedsNoClusterAndIsShownToJschToo() throws Exception {
    String own = ownKey("ecdsa-sha2-nistp256", 256);
    try (TestPort port = port(UNREACHABLE)) {
      assertThat(List.of(seen(port), seenByJsch(port.server))).containsOnly(own);
    }
  }

  @Test
  void theLogSaysWhyOldJschGetsNoKey() throws Exception {
    ownKey("ssh-ed25519", 256);
    List<String> errors = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> listener =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getLevel().equals(Level.ERROR)) {
              errors.add(event.getFormattedMessage());
            }
          }
        };
    Logger log = (Logger) LoggerFactory.getLogger(HostKeys.class);
    listener.start();
    log.addAppender(listener);
    try (TestPort port = port(UNREACHABLE)) {
      assertThatThrownBy(() -> seenByJsch(port.server)).isInstanceOf(JSchException.class);
    } finally {
      log.detachAppender(listener);
    }
    assertThat(errors).anyMatch(error -> error.contains("nobody answers"));
  }

  @Test
  void withoutTheClustersKeysItMakesNoneOfItsOwn() throws IOException {
    assertRefuses(UNREACHABLE);
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {HostKeys.MAIN_FILE, HostKeys.CLUSTER_FILE})
  void aDamagedKeyIsNotReplaced(String file) throws IOException {
    Path key = Files.writeString(folder.resolve(file), "damaged");
    assertRefuses(TestPort.CLUSTER);
    assertThat(key).hasContent("damaged");
  }

  private void assertRefuses(SharedHostKeys shared) throws IOException {
    try (TestPort port = port(shared);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.server.port())) {
      assertThat(socket.getInputStream()).asString(UTF_8).contains("see its log");
    }
  }

  private String ownKey(String type, int bits) throws IOException, GeneralSecurityException {
    KeyPair key = KeyUtils.generateKeyPair(type, bits);
    HostKeyFiles.write(folder.resolve(HostKeys.MAIN_FILE), List.of(key));
    return PublicKeyEntry.toString(key.getPublic());
  }

  private Path clusterFile() {
    return folder.resolve(HostKeys.CLUSTER_FILE);
  }

  private List<String> publicKeys(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file + ".pub"));
  }

  private TestPort port(SharedHostKeys shared) throws IOException {
    return new TestPort(folder, Map.of(), shared, HostKeysTest::noFiles);
  }

  private static List<String> eachType(TestPort port) throws IOException {
    List<String> keys = new ArrayList<>();
    for (BuiltinSignatures type :
        List.of(
            BuiltinSignatures.ed25519, BuiltinSignatures.nistp256, BuiltinSignatures.rsaSHA512)) {
      port.client.setSignatureFactories(List.of(type));
      keys.add(seen(port));
    }
    return keys;
  }

  private static String seen(TestPort port) throws IOException {
    port.login().close();
    return PublicKeyEntry.toString(port.hostKey.get());
  }

  private static String seenByJsch(SftpServer server) throws JSchException {
    Session session = new JSch().getSession("anybody", "127.0.0.1", server.port());
    session.setConfig("StrictHostKeyChecking", "no");
    session.connect((int) TestPort.LIMIT.toMillis());
    try {
      return session.getHostKey().getType() + " " + session.getHostKey().getKey();
    } finally {
      session.disconnect();
    }
  }

  private static FrangipaniFileSystem noFiles() {
    throw new AssertionError("nothing here needs a mount");
  }
}
