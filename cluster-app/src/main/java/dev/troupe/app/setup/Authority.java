package dev.troupe.app.setup;

import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.Credentials;
import dev.troupe.net.tls.PemFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A cluster's certificate authority. Bouncy Castle encodes, and Java's own providers sign. */
final class Authority {
  static final Duration LIFE = Duration.ofDays(3650);

  /** A machine whose clock is behind must accept a new certificate too. */
  private static final Duration CLOCK_ERROR = Duration.ofDays(1);

  private static final SecureRandom RANDOM = new SecureRandom();

  private final X500Name name;
  private final KeyPair keys;

  private Authority(X500Name name, KeyPair keys) {
    this.name = name;
    this.keys = keys;
  }

  /** Its name tells it from another cluster's in a refusal. */
  static Authority create() throws GeneralSecurityException {
    return new Authority(
        new X500Name("CN=troupe-ca-" + HexFormat.of().toHexDigits(RANDOM.nextInt())), newKeys());
  }

  static Authority read(Path certificate, Path key) throws BadTlsFile {
    Credentials read = Credentials.read(new PemFiles(certificate, key, Optional.empty()));
    X509Certificate own = read.chain().get(0);
    return new Authority(
        X500Name.getInstance(own.getSubjectX500Principal().getEncoded()),
        new KeyPair(own.getPublicKey(), read.key()));
  }

  /** P-256, which all clients of TLS know. */
  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  static String keyText(KeyPair pair) throws IOException {
    return pem(new JcaPKCS8Generator(pair.getPrivate(), null));
  }

  String keyText() throws IOException {
    return keyText(keys);
  }

  /**
   * Its own certificate, from now on. All of them have the same name and key, so each vouches for
   * the same.
   */
  String certificate() throws IOException, GeneralSecurityException {
    return sign(
        begin(name, publicPart(keys), LIFE)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
  }

  /** A certificate with the name that all members of a cluster share. Clients check the host. */
  String issue(String holder, KeyPair pair, Optional<String> host, Duration life)
      throws IOException, GeneralSecurityException {
    Optional<GeneralNames> names =
        host.map(
            it ->
                new GeneralNames(
                    new GeneralName(
                        IPAddress.isValid(it) ? GeneralName.iPAddress : GeneralName.dNSName, it)));
    return certify(new X500Name("OU=" + holder + ",CN=troupe"), publicPart(pair), names, life);
  }

  /** A file's certificate with new dates. The holder keeps its key. */
  String renew(Path file, Duration life) throws IOException, GeneralSecurityException {
    X509CertificateHolder old = certificateIn(file);
    GeneralNames names =
        GeneralNames.fromExtensions(old.getExtensions(), Extension.subjectAlternativeName);
    return certify(
        old.getSubject(), old.getSubjectPublicKeyInfo(), Optional.ofNullable(names), life);
  }

  boolean hasIssued(Path file) throws IOException {
    return certificateIn(file).getIssuer().equals(name);
  }

  private static X509CertificateHolder certificateIn(Path file) throws IOException {
    try (PEMParser in = new PEMParser(Files.newBufferedReader(file))) {
      if (in.readObject() instanceof X509CertificateHolder certificate) {
        return certificate;
      }
    } catch (IOException | IllegalStateException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
    throw new IOException(file + " has no certificate");
  }

  private String certify(
      X500Name subject, SubjectPublicKeyInfo key, Optional<GeneralNames> names, Duration life)
      throws IOException, GeneralSecurityException {
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    X509v3CertificateBuilder certificate =
        begin(subject, key, life)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    if (names.isPresent()) {
      certificate.addExtension(Extension.subjectAlternativeName, false, names.get());
    }
    return sign(certificate);
  }

  /** Python's strict check demands both key identifiers. */
  private X509v3CertificateBuilder begin(X500Name subject, SubjectPublicKeyInfo key, Duration life)
      throws IOException, GeneralSecurityException {
    Instant now = Instant.now();
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    return new X509v3CertificateBuilder(
            name,
            new BigInteger(127, RANDOM),
            Date.from(now.minus(CLOCK_ERROR)),
            Date.from(now.plus(life)),
            Locale.ROOT,
            subject,
            key)
        .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            ids.createAuthorityKeyIdentifier(keys.getPublic()));
  }

  private String sign(X509v3CertificateBuilder certificate)
      throws IOException, GeneralSecurityException {
    try {
      return pem(
          certificate.build(
              new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException("the authority's key cannot sign", e);
    }
  }

  private static SubjectPublicKeyInfo publicPart(KeyPair pair) {
    return SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
  }

  private static String pem(Object content) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter out = new JcaPEMWriter(text)) {
      out.writeObject(content);
    }
    return text.toString();
  }
}
