package dev.troupe.gfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** A certificate for 127.0.0.1, which new clients in this JVM trust until it is closed. */
final class LoopbackCertificate implements AutoCloseable {
  private static final String TRUST = "javax.net.ssl.trustStore";
  private static final String PASSWORD = "password";

  /** The bytes of the key store, which is made once, since keytool is a JVM of its own. */
  private static byte[] made;

  private final Path store;

  LoopbackCertificate(Path folder) throws IOException, InterruptedException {
    store = Files.write(folder.resolve("store.p12"), storeBytes(folder));
    System.setProperty(TRUST, store.toString());
    System.setProperty(TRUST + "Password", PASSWORD);
  }

  private static synchronized byte[] storeBytes(Path folder)
      throws IOException, InterruptedException {
    if (made == null) {
      made = generate(folder.resolve("made.p12"));
    }
    return made;
  }

  private static byte[] generate(Path store) throws IOException, InterruptedException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    List<String> command =
        new ArrayList<>(List.of(keytool, "-keystore", store.toString(), "-storepass", PASSWORD));
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    command.addAll(List.of("-genkeypair -alias s3 -keyalg EC -dname CN=s3".split(" ")));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1,dns:s3.test,dns:*.s3.test"));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    return Files.readAllBytes(store);
  }

  /** The keys of a port's section. */
  String settings() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    return "certificate = %s, key = %s"
        .formatted(
            pem("CERTIFICATE", keys.getCertificate("s3").getEncoded()),
            pem("PRIVATE KEY", keys.getKey("s3", PASSWORD.toCharArray()).getEncoded()));
  }

  private String pem(String kind, byte[] der) throws IOException {
    String text =
        "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
            .formatted(kind, Base64.getMimeEncoder().encodeToString(der));
    return ConfigUtil.quoteString(Files.writeString(store.resolveSibling(kind), text).toString());
  }

  @Override
  public void close() {
    System.clearProperty(TRUST);
    System.clearProperty(TRUST + "Password");
  }

  SSLSocketFactory sockets() throws GeneralSecurityException {
    SSLContext trusting = SSLContext.getInstance("TLS");
    trusting.init(null, null, null);
    return trusting.getSocketFactory();
  }
}
