package dev.troupe.frangipani.sftp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;
import org.apache.sshd.common.config.keys.KeyUtils;

/** A running server's host keys as text, for a backup and its restore. All of it is secret. */
@InternalApi
public final class HostKeyFolder {
  private final SftpServer server;
  private final Path mainFile;
  private final Path clusterFile;
  private final SharedHostKeys shared;

  HostKeyFolder(SftpServer server, Path folder, SharedHostKeys shared) {
    this.server = server;
    this.mainFile = folder.toAbsolutePath().resolve(HostKeys.MAIN_FILE);
    this.clusterFile = folder.toAbsolutePath().resolve(HostKeys.CLUSTER_FILE);
    this.shared = shared;
  }

  /** Returns the text if it has private keys. */
  public static String checked(String text) throws IOException {
    var unused = parse(text);
    return text;
  }

  private static List<KeyPair> parse(String text) throws IOException {
    return HostKeyFiles.parse("of the backup", text.getBytes(UTF_8));
  }

  /**
   * The cluster's keys. They are drawn if need be, since clients may pin them before the next
   * backup.
   */
  public String ofCluster() throws IOException {
    return Files.exists(clusterFile)
        ? Files.readString(clusterFile)
        : shared.agreeOn(HostKeys::generate);
  }

  /** The key that the server shows in place of the cluster's. */
  public Optional<String> own() throws IOException {
    return Files.exists(mainFile) && !beginsLike(mainFile, ofCluster())
        ? Optional.of(Files.readString(mainFile))
        : Optional.empty();
  }

  /** Whether clients see these keys, of which the first tells. */
  public boolean shows(String keys) throws IOException {
    return KeyUtils.compareKeys(
        parse(own().orElse(ofCluster())).get(0).getPublic(), parse(keys).get(0).getPublic());
  }

  /** Replaces the keys that the cluster had drawn. Keys that an operator has put there stay. */
  public void replace(String drawn, String restored) throws IOException {
    synchronized (server) {
      if (drawn.equals(restored)
          || Files.notExists(clusterFile)
          || !beginsLike(clusterFile, drawn)) {
        return;
      }
      if (Files.exists(mainFile) && beginsLike(mainFile, drawn)) {
        Files.delete(mainFile); // first, or after a crash it would count as the server's own
      }
      HostKeyFiles.write(clusterFile, restored);
      server.reloadHostKeys();
    }
  }

  /** Gives the server this key of its own, unless it has one. */
  public void offerOwn(String key) throws IOException {
    synchronized (server) {
      if (own().isEmpty()) {
        HostKeyFiles.write(mainFile, key);
        server.reloadHostKeys();
      }
    }
  }

  private static boolean beginsLike(Path file, String keys) throws IOException {
    return KeyUtils.compareKeys(
        HostKeyFiles.read(file).get(0).getPublic(), parse(keys).get(0).getPublic());
  }
}
