package dev.troupe.frangipani.sftp;

import static dev.troupe.testing.TimeFactor.dilated;

import com.typesafe.config.ConfigFactory;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;

/** A server on loopback, and SSHD's client for it. */
final class TestPort implements AutoCloseable {
  static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  /**
   * Made before any login, and shorter than a server's own. The search for RSA's primes takes a
   * random time, and without C2 that can be longer than {@link #LIMIT} on a busy machine.
   */
  private static final String KEYS = HostKeys.generate(2048);

  /** All ports of the tests share their keys. */
  static final SharedHostKeys CLUSTER = proposal -> KEYS;

  final SftpServer server;
  final Users users = new Users();
  final AtomicReference<PublicKey> hostKey = new AtomicReference<>();
  final SshClient client = SshClient.setUpDefaultClient();

  TestPort(Path folder, Map<String, ?> settings, Supplier<FrangipaniFileSystem> files)
      throws IOException {
    this(folder, settings, CLUSTER, files);
  }

  TestPort(
      Path folder,
      Map<String, ?> settings,
      SharedHostKeys keys,
      Supplier<FrangipaniFileSystem> files)
      throws IOException {
    PortAccess loopback = PortAccess.of(ConfigFactory.empty(), PortAccess.DEFAULTS);
    server = SftpServer.bind(settings(settings), loopback, users, 0, folder, keys, files);
    // Nothing from the ~/.ssh of whoever runs the tests.
    client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
    client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
    client.setKeyExchangeFactories(
        List.of(ClientBuilder.DH2KEX.apply(BuiltinDHFactories.curve25519)));
    CoreModuleProperties.TCP_NODELAY.set(client, true);
    client.setServerKeyVerifier(
        (session, address, key) -> {
          hostKey.set(key);
          return true;
        });
    client.start();
  }

  static SftpSettings settings(Map<String, ?> settings) {
    return SftpSettings.of(
        ConfigFactory.parseMap(settings)
            .atPath("troupe.frangipani.sftp")
            .withFallback(ConfigFactory.defaultReference()));
  }

  ClientSession login(KeyPair... keys) throws IOException {
    ClientSession session = connect();
    List.of(keys).forEach(session::addPublicKeyIdentity);
    session.auth().verify(LIMIT);
    return session;
  }

  ClientSession login(String password) throws IOException {
    ClientSession session = connect();
    session.addPasswordIdentity(password);
    session.auth().verify(LIMIT);
    return session;
  }

  SftpClient sftp() throws IOException {
    return SftpClientFactory.instance().createSftpClient(login());
  }

  private ClientSession connect() throws IOException {
    return client.connect("anybody", "127.0.0.1", server.port()).verify(LIMIT).getSession();
  }

  @Override
  public void close() {
    client.stop();
    server.close();
  }
}
