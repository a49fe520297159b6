package dev.troupe.frangipani.sftp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.SessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys by which clients know this server: the cluster's, unless it has another key of its own.
 * That one is shown alone. Many libraries (Go's, SSHD) take the type that they like best, not the
 * one that they have pinned, so a further type would look like an attack to them.
 */
final class HostKeys implements KeyPairProvider {
  /** A copy of the cluster's first key, or a key of the server's own. */
  static final String MAIN_FILE = "ssh_host_key";

  static final String CLUSTER_FILE = "ssh_cluster_keys";

  /**
   * Only our tests set it. Without the better compiler, 3,072 bits take them many seconds a key.
   */
  private static final int RSA_BITS = Integer.getInteger("test.sftp.rsa-bits", 3072);

  private static final Logger LOG = LoggerFactory.getLogger(HostKeys.class);

  /** JSch up to 0.1.55, which says 0.1.54. It knows no ed25519, so it has pinned no such key. */
  private static final Pattern OLD_JSCH = Pattern.compile("SSH-2\\.0-JSCH-0\\.1\\.(4\\d|5[0-5])");

  private final Path clusterFile;
  private final SharedHostKeys shared;
  private final Path mainFile;
  private final Executor background;
  private volatile List<KeyPair> shown;

  /** Gets missing keys, but never replaces damaged ones: clients would take that for an attack. */
  HostKeys(Path folder, SharedHostKeys shared, Executor background) throws IOException {
    this.shared = shared;
    clusterFile = folder.toAbsolutePath().resolve(CLUSTER_FILE);
    mainFile = folder.toAbsolutePath().resolve(MAIN_FILE);
    this.background = background;
    load();
  }

  /** Later connections see the keys that the files have now. */
  void load() throws IOException {
    if (Files.notExists(mainFile)) {
      HostKeyFiles.write(mainFile, ofCluster().subList(0, 1));
    }
    KeyPair main = HostKeyFiles.read(mainFile).get(0);
    if (Files.notExists(clusterFile)) {
      shown = List.of(main);
      background.execute(this::fetchForTheOperator);
    } else {
      List<KeyPair> cluster = ofCluster();
      shown =
          KeyUtils.compareKeys(main.getPublic(), cluster.get(0).getPublic())
              ? cluster
              : List.of(main);
    }
    for (KeyPair key : shown) {
      LOG.info(
          "The SFTP host key is {} ({})",
          KeyUtils.getFingerPrint(key.getPublic()),
          KeyUtils.getKeyType(key));
    }
  }

  @Override
  public Iterable<KeyPair> loadKeys(SessionContext session) throws IOException {
    boolean canUseNone =
        OLD_JSCH.matcher(session.getClientVersion()).matches()
            && shown.stream().map(KeyUtils::getKeyType).allMatch(SSH_ED25519::equals);
    try {
      return canUseNone ? ofCluster() : shown;
    } catch (IOException e) { // the connection would take it for a client that has left
      LOG.error("The SFTP port has no host key for {}: {}", session, e.getMessage());
      throw e;
    }
  }

  /** Clients must have the cluster's public keys before the server gives up its own. */
  private void fetchForTheOperator() {
    try {
      ofCluster();
    } catch (IOException | RuntimeException e) {
      LOG.info("The SFTP port has its own host key, but not yet the cluster's: {}", e.getMessage());
    }
  }

  private synchronized List<KeyPair> ofCluster() throws IOException {
    if (Files.notExists(clusterFile)) {
      HostKeyFiles.write(clusterFile, shared.agreeOn(HostKeys::generate));
    }
    return HostKeyFiles.read(clusterFile);
  }

  static String generate() {
    return generate(RSA_BITS);
  }

  static String generate(int rsaBits) {
    try {
      return HostKeyFiles.text(
          List.of(
              KeyUtils.generateKeyPair(SSH_ED25519, 256),
              KeyUtils.generateKeyPair(ECDSA_SHA2_NISTP256, 256),
              KeyUtils.generateKeyPair(SSH_RSA, rsaBits)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot make host keys", e);
    }
  }
}
