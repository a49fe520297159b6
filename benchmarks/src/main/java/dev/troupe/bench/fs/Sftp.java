package dev.troupe.bench.fs;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.file.virtualfs.VirtualFileSystemFactory;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.apache.sshd.sftp.client.SftpVersionSelector;
import org.apache.sshd.sftp.client.extensions.openssh.OpenSSHFsyncExtension;
import org.apache.sshd.sftp.client.fs.SftpFileSystem;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/** A stock SSHD server over a local folder, and the client for it and for the nodes' ports. */
public final class Sftp implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final String password = UUID.randomUUID().toString();
  private final SshServer server = SshServer.setUpDefaultServer();
  private final SshClient client = SshClient.setUpDefaultClient();

  public Sftp(Path folder) throws IOException {
    server.setHost(LOOPBACK);
    server.setKeyPairProvider(new SimpleGeneratorHostKeyProvider());
    server.setPublickeyAuthenticator(null);
    server.setPasswordAuthenticator((user, given, session) -> password.equals(given));
    server.setFileSystemFactory(new VirtualFileSystemFactory(folder));
    server.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
    CoreModuleProperties.TCP_NODELAY.set(server, true);
    server.start();
    // Nothing of the user's ~/.ssh counts, and the cipher is one that the processor accelerates.
    client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
    client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
    client.setServerKeyVerifier((session, address, key) -> true);
    client.setCipherFactories(List.of(BuiltinCiphers.aes128gcm));
    CoreModuleProperties.TCP_NODELAY.set(client, true);
    client.start();
  }

  /** Of the server over the local folder. */
  int port() {
    return server.getPort();
  }

  /** The root, over a new connection that speaks version 3 as OpenSSH does. */
  Path connect(int port) throws IOException {
    return connect(LOOPBACK, port, "bench", password);
  }

  /** Likewise for any host and user. */
  public Path connect(String host, int port, String user, String secret) throws IOException {
    ClientSession session = client.connect(user, host, port).verify(LIMIT).getSession();
    session.addPasswordIdentity(secret);
    session.auth().verify(LIMIT);
    return SftpClientFactory.instance()
        .createSftpFileSystem(session, SftpVersionSelector.fixedVersionSelector(3))
        .getPath("/");
  }

  /** {@code force} on SSHD's channels sends nothing. */
  public static void sync(SftpFileSystem files, Path file) throws IOException {
    try (SftpClient sftp = files.getClient();
        SftpClient.CloseableHandle handle = sftp.open(file.toString(), SftpClient.OpenMode.Write)) {
      sftp.getExtension(OpenSSHFsyncExtension.class).fsync(handle);
    }
  }

  @Override
  public void close() throws IOException {
    client.stop();
    server.stop(true);
  }
}
