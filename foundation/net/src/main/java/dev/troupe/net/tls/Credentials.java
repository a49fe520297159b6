package dev.troupe.net.tls;

import dev.troupe.net.tls.BadTlsFile.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * By what a process shows who it is, and whom it takes.
 *
 * @param chain its certificate, and those between it and the authority, if there are any
 * @param key its private key
 * @param authorities whose certificates it takes; empty if it asks nobody for one
 */
@InternalApi
public record Credentials(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {

  /** Keeps the lists as they are now. */
  public Credentials {
    chain = List.copyOf(chain);
    authorities = List.copyOf(authorities);
  }

  /**
   * Reads PEM files. Certificate and key may stand in one file.
   *
   * @throws BadTlsFile naming the file, also if key and certificate do not fit
   */
  public static Credentials read(PemFiles files) throws BadTlsFile {
    PrivateKey own = key(files.key());
    List<X509Certificate> all = Certificates.in(files.certificate(), Part.CERTIFICATE);
    List<X509Certificate> chain = chain(own, all);
    if (chain.isEmpty()) {
      throw new BadTlsFile(
          Part.KEY,
          files.key(),
          "is not the key of the certificate in %s, %s: name the one that it was requested with"
              .formatted(files.certificate(), Certificates.name(all.get(0))));
    }
    Optional<Path> ca = files.ca();
    return new Credentials(
        chain, own, ca.isPresent() ? Certificates.in(ca.get(), Part.CA) : List.of());
  }

  private static PrivateKey key(Path file) throws BadTlsFile {
    try {
      return PrivateKeys.of(PemFile.read(file, "PRIVATE KEY").get(0));
    } catch (IOException e) {
      throw Certificates.unusable(Part.KEY, file, e);
    }
  }

  /** The certificate of the key, and who has issued it, and so on; empty if it is not there. */
  private static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> all) {
    List<X509Certificate> rest = new ArrayList<>(all);
    List<X509Certificate> chain = new ArrayList<>();
    rest.stream()
        .filter(it -> PrivateKeys.fit(key, it.getPublicKey()))
        .findFirst()
        .ifPresent(chain::add);
    while (!chain.isEmpty() && rest.remove(chain.get(chain.size() - 1))) {
      X509Certificate last = chain.get(chain.size() - 1);
      rest.stream().filter(it -> Certificates.issued(it, last)).findFirst().ifPresent(chain::add);
    }
    return chain;
  }

  /**
   * Reads PEM files, and looks at the certificate as others will.
   *
   * @throws BadTlsFile also if they would not take it: expired, not valid yet, of another authority
   */
  public static Credentials checked(PemFiles files) throws BadTlsFile {
    Credentials read = read(files);
    read.check(files);
    return read;
  }

  /** Looks at the certificate as others will; the files are for the message. */
  void check(PemFiles files) throws BadTlsFile {
    try {
      if (authorities.isEmpty()) {
        Certificates.checkTime(chain);
      } else {
        PeerTrust.in(authorities).checkOwn(chain);
      }
    } catch (CertificateException e) {
      throw new BadTlsFile(
          Part.CERTIFICATE, files.certificate(), e.getMessage() + ": others refuse it");
    }
  }

  /** When the first of the certificates that it shows ends. */
  public Instant ends() {
    return chain.stream()
        .map(it -> it.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** When the authority that has issued it ends; the latest, if the authority was renewed. */
  public Optional<Instant> authorityEnds() {
    return authorities.stream()
        .filter(authority -> chain.stream().anyMatch(it -> Certificates.issued(authority, it)))
        .map(authority -> authority.getNotAfter().toInstant())
        .max(Comparator.naturalOrder());
  }
}
