package dev.troupe.bench.launch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The one certificate that all processes of a turn show and trust. It is its own authority.
 *
 * @param folder has its files
 */
public record Certificate(Path folder) {

  /** The first choice of Pekko's remoting. All systems get it, so that they do the same work. */
  public static final String CIPHER = "TLS_AES_128_GCM_SHA256";

  private static final String ALIAS = "bench";
  private static final String PASSWORD = "only-for-a-benchmark";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** That of the turn which has this folder. */
  public static Certificate of(Path turn) {
    return new Certificate(turn.resolve("tls"));
  }

  /** The certificate, as a PEM file. */
  public Path pem() {
    return folder.resolve("certificate.pem");
  }

  /** Its key, as a PEM file. */
  public Path key() {
    return folder.resolve("key.pem");
  }

  private Path store() {
    return folder.resolve("keys.p12");
  }

  /** Makes the files anew, by the JDK's keytool. */
  public void create() throws IOException {
    Files.createDirectories(folder);
    Files.deleteIfExists(store());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", ALIAS, "-dname", "CN=troupe", "-keyalg", "EC"));
    command.addAll(List.of("-keystore", store().toString(), "-storepass", PASSWORD));
    try {
      Program.run(command, LIMIT);
      KeyStore keys = keys();
      write(pem(), "CERTIFICATE", keys.getCertificate(ALIAS).getEncoded());
      write(key(), "PRIVATE KEY", keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot read " + store(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private static void write(Path file, String kind, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Files.writeString(file, "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(kind, text));
  }

  private KeyStore keys() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store())) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  /** For a system that takes Java's own TLS. */
  public SSLContext context() throws IOException, GeneralSecurityException {
    KeyStore keys = keys();
    KeyManagerFactory shown = KeyManagerFactory.getInstance("PKIX");
    shown.init(keys, PASSWORD.toCharArray());
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(keys);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(shown.getKeyManagers(), trusted.getTrustManagers(), null);
    return context;
  }
}
