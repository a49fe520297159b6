package dev.troupe.net.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Takes peers whose certificate comes from an authority and has a name in common with one's own.
 * Why it refuses one it says in words: the peer itself only hears that there is something about its
 * certificate.
 */
final class PeerTrust extends X509ExtendedTrustManager {

  /** With TLS 1.3 the kind of key says nothing. */
  private static final String ANY_KEY = "UNKNOWN";

  private final X509ExtendedTrustManager path;
  private final String authorities;
  private final Set<String> names;
  private final BiConsumer<SSLEngine, String> refused;

  /**
   * Trusts those with a certificate of the authorities.
   *
   * @param names of which a peer must have one; empty if any will do
   * @param refused hears of each connection that is refused, and why
   */
  PeerTrust(
      List<X509Certificate> authorities, Set<String> names, BiConsumer<SSLEngine, String> refused) {
    this.path = path(authorities);
    this.authorities =
        authorities.stream().map(Certificates::name).distinct().collect(Collectors.joining("; "));
    this.names = names;
    this.refused = refused;
  }

  /** Only by the authorities. */
  static PeerTrust in(List<X509Certificate> authorities) {
    return new PeerTrust(authorities, Set.of(), (peer, why) -> {});
  }

  /** Java's own, which takes whoever has a certificate of the authorities. */
  static X509ExtendedTrustManager path(List<X509Certificate> authorities) {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (int i = 0; i < authorities.size(); i++) {
        store.setCertificateEntry(Integer.toString(i), authorities.get(i));
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("every Java has PKIX", e);
    }
  }

  /**
   * Looks at one's own certificate as others do, who are called by it and call.
   *
   * @throws CertificateException with the end of a sentence about the certificate
   */
  void checkOwn(List<X509Certificate> own) throws CertificateException {
    X509Certificate[] chain = own.toArray(X509Certificate[]::new);
    check(chain, () -> path.checkServerTrusted(chain, ANY_KEY));
    check(chain, () -> path.checkClientTrusted(chain, ANY_KEY));
  }

  private interface Check {
    void run() throws CertificateException;
  }

  private void check(X509Certificate[] chain, Check by) throws CertificateException {
    try {
      by.run();
    } catch (CertificateException e) {
      Certificates.checkTime(List.of(chain));
      throw new CertificateException(why(chain, e), e);
    }
    if (!names.isEmpty() && Collections.disjoint(names, Certificates.names(chain[0]))) {
      throw new CertificateException(
          "has no name (CN or DNS) in common with this side's, which has "
              + String.join(", ", names));
    }
  }

  private String why(X509Certificate[] chain, CertificateException refusal) {
    return refusal.getCause() instanceof CertPathBuilderException
        ? "was issued by %s, not by the authority here, %s"
            .formatted(
                Certificates.text(chain[chain.length - 1].getIssuerX500Principal()), authorities)
        : "cannot be used: " + refusal.getMessage();
  }

  private void checkPeer(X509Certificate[] chain, SSLEngine engine, Check by)
      throws CertificateException {
    try {
      check(chain, by);
    } catch (CertificateException e) {
      String why = "its certificate, " + Certificates.name(chain[0]) + ", " + e.getMessage();
      refused.accept(engine, why);
      throw new CertificateException(why, e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkPeer(chain, engine, () -> path.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkPeer(chain, engine, () -> path.checkServerTrusted(chain, type, engine));
  }

  // Nobody here has sockets of Java's own.

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) {
    throw new UnsupportedOperationException();
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return path.getAcceptedIssuers();
  }
}
