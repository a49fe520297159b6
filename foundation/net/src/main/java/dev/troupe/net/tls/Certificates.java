package dev.troupe.net.tls;

import dev.troupe.net.tls.BadTlsFile.Part;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Reads certificates, and names them in messages. */
final class Certificates {

  private static final Set<String> KINDS = Set.of("CERTIFICATE", "X509 CERTIFICATE");
  private static final int LONGEST_NAME = 200;
  private static final Integer DNS_NAME = 2;

  private Certificates() {}

  /** All certificates of a file, of which there must be one. */
  static List<X509Certificate> in(Path file, Part part) throws BadTlsFile {
    try {
      List<X509Certificate> found = new ArrayList<>();
      for (var block : PemFile.read(file, "CERTIFICATE")) {
        if (KINDS.contains(block.label())) {
          found.add(certificate(block.bytes()));
        }
      }
      if (found.isEmpty()) {
        throw new IOException("has no plain CERTIFICATE: openssl x509 converts it");
      }
      return found;
    } catch (IOException e) {
      throw unusable(part, file, e);
    }
  }

  private static X509Certificate certificate(byte[] der) throws IOException {
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der));
    } catch (CertificateException e) {
      throw new IOException("has a damaged certificate: " + e.getMessage(), e);
    }
  }

  /** What reading a file has met, with the file's name. */
  static BadTlsFile unusable(Part part, Path file, IOException why) {
    String problem = why.getMessage();
    if (why instanceof NoSuchFileException) {
      problem = "does not exist";
    } else if (why instanceof AccessDeniedException) {
      problem = "may not be read by this user";
    }
    BadTlsFile bad = new BadTlsFile(part, file, problem);
    bad.initCause(why);
    return bad;
  }

  /**
   * Whether a certificate, and those that go along with it, are valid at this time.
   *
   * @throws CertificateException with the end of a sentence about the first
   */
  static void checkTime(List<X509Certificate> chain) throws CertificateException {
    Instant now = Instant.now();
    for (X509Certificate one : chain) {
      String whose = one.equals(chain.get(0)) ? "" : "has an issuer, " + name(one) + ", which ";
      Instant begins = one.getNotBefore().toInstant();
      Instant ends = one.getNotAfter().toInstant();
      if (now.isAfter(ends)) {
        throw new CertificateException(whose + "expired on " + ends);
      }
      if (now.isBefore(begins)) {
        throw new CertificateException(
            "%sis not valid before %s (the clock here says %s)".formatted(whose, begins, now));
      }
    }
  }

  static boolean issued(X509Certificate issuer, X509Certificate other) {
    if (!issuer.getSubjectX500Principal().equals(other.getIssuerX500Principal())) {
      return false;
    }
    try {
      other.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false; // another authority of the same name
    }
  }

  /** Whose it is, for people; a stranger has chosen the name, so it is made harmless. */
  static String name(X509Certificate certificate) {
    return text(certificate.getSubjectX500Principal());
  }

  static String text(X500Principal principal) {
    String name = principal.getName().replaceAll("\\p{Cntrl}", "?");
    return name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) + "..." : name;
  }

  /** Its common name and its DNS names, as Pekko's remoting compares them. */
  static Set<String> names(X509Certificate certificate) {
    Set<String> names = new TreeSet<>();
    try {
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN")) {
          names.add(part.getValue().toString());
        }
      }
      Collection<List<?>> others = certificate.getSubjectAlternativeNames();
      for (List<?> other : others == null ? List.<List<?>>of() : others) {
        if (other.get(0).equals(DNS_NAME)) {
          names.add((String) other.get(1));
        }
      }
    } catch (InvalidNameException | CertificateParsingException e) {
      return names; // what cannot be read is no name in common
    }
    return names;
  }
}
