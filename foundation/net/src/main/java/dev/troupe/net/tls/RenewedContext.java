package dev.troupe.net.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What engines for TLS are made of. The files are read again from time to time, so that renewed
 * ones hold for all connections from then on; those that are open stay.
 */
final class RenewedContext {

  private static final Logger LOG = LoggerFactory.getLogger(RenewedContext.class);
  private static final char[] NO_SECRET = "in memory".toCharArray();

  private final PemFiles files;
  private final Duration readAgain;
  private final Function<Credentials, TrustManager[]> trust;
  private final boolean oneAuthority;
  private Credentials credentials;
  private SSLContext context;
  private long readAt;

  /**
   * Reads the files.
   *
   * @param trust whom to take, by what was read
   * @param oneAuthority whether the own certificate must come from the authorities of the peers
   * @throws BadTlsFile if they cannot be used
   */
  RenewedContext(
      PemFiles files,
      Duration readAgain,
      Function<Credentials, TrustManager[]> trust,
      boolean oneAuthority)
      throws BadTlsFile {
    this.oneAuthority = oneAuthority;
    this.files = files;
    this.readAgain = readAgain;
    this.trust = trust;
    take(Credentials.read(files));
  }

  /** As the files are, or were a moment ago. */
  synchronized SSLContext get() {
    renewIfDue();
    return context;
  }

  synchronized Credentials credentials() {
    renewIfDue();
    return credentials;
  }

  private void renewIfDue() {
    if (System.nanoTime() - readAt >= readAgain.toNanos()) {
      try {
        Credentials read = Credentials.read(files);
        // A change of the authorities alone always holds: it may withdraw trust.
        if (!read.chain().equals(credentials.chain())) {
          (oneAuthority ? read : new Credentials(read.chain(), read.key(), List.of())).check(files);
        }
        if (!read.equals(credentials)) {
          take(read);
          LOG.info("{} was renewed, and ends on {}", files.certificate(), read.ends());
        }
      } catch (BadTlsFile e) { // perhaps half of them are there
        LOG.warn("the certificate of before stays in use: {}", e.getMessage());
      }
      readAt = System.nanoTime();
    }
  }

  private void take(Credentials read) {
    context = context(read, trust.apply(read));
    credentials = read;
    readAt = System.nanoTime();
  }

  static SSLContext context(Credentials read, TrustManager[] trust) {
    try {
      SSLContext made = SSLContext.getInstance("TLS");
      made.init(keys(read).getKeyManagers(), trust, null);
      return made;
    } catch (GeneralSecurityException e) {
      throw noTls(read, e);
    }
  }

  static KeyManagerFactory keys(Credentials read) {
    try {
      // It never leaves memory, and PKCS12 would hash the password 20,000 times.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      X509Certificate[] chain = read.chain().toArray(X509Certificate[]::new);
      store.setKeyEntry("own", read.key(), NO_SECRET, chain);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_SECRET);
      return keys;
    } catch (GeneralSecurityException | IOException e) {
      throw noTls(read, e);
    }
  }

  private static IllegalStateException noTls(Credentials read, Exception cause) {
    return new IllegalStateException(
        "no TLS with " + Certificates.name(read.chain().get(0)), cause);
  }
}
