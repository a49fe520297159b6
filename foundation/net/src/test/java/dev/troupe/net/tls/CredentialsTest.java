package dev.troupe.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.net.tls.BadTlsFile.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsTest {

  @TempDir private Path folder;

  /** One of the files that {@code make.sh} beside them has made. */
  static Path file(String name) {
    return Path.of("src/test/resources/dev/troupe/net/tls", name);
  }

  private static String text(String name) throws IOException {
    return Files.readString(file(name));
  }

  private Path written(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private static Credentials checked(Path certificate, Path key) throws BadTlsFile {
    return checked(certificate, key, file("ca.pem"));
  }

  private static Credentials checked(Path certificate, Path key, Path ca) throws BadTlsFile {
    return Credentials.checked(new PemFiles(certificate, key, Optional.of(ca)));
  }

  @ParameterizedTest
  @CsvSource({
    "rsa.pem, rsa.key",
    "rsa.pem, rsa-pkcs1.key",
    "ec.pem, ec.key",
    "ed25519.pem, ed25519.key"
  })
  void keysOfTheseKindsAreServed(String certificate, String key) throws IOException {
    Credentials read = checked(file(certificate), file(key));
    assertThat(read.chain()).hasSize(1);
    assertThat(read.ends()).isEqualTo(Instant.parse("2120-01-01T00:00:00Z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expired.pem       | ec.key              | CERTIFICATE | expired.pem expired on 2020-02-01T00:00:00Z
          future.pem        | ec.key              | CERTIFICATE | future.pem is not valid before 2110-01-01T00:00:00Z (the clock here says 20
          stranger.pem      | ec.key              | CERTIFICATE | stranger.pem was issued by CN=another authority, not by the authority here, CN=authority
          below-between.pem | ec.key              | CERTIFICATE | was issued by CN=between, not by the authority here, CN=authority
          servers-only.pem  | ec.key              | CERTIFICATE | servers-only.pem cannot be used: Extended key usage does not permit
          ec.key            | ec.key              | CERTIFICATE | ec.key has no certificate in PEM
          none.pem          | ec.key              | CERTIFICATE | none.pem does not exist
          ec.pem            | rsa.key             | KEY         | rsa.key is not the key of the certificate in src/test/resources/dev/troupe/net/tls/ec.pem, CN=troupe
          ec.pem            | encrypted.key       | KEY         | encrypted.key is encrypted
          ec.pem            | encrypted-pkcs1.key | KEY         | encrypted-pkcs1.key is encrypted
          ec.pem            | ec-sec1.key         | KEY         | ec-sec1.key has the form EC PRIVATE KEY, which is not read: write it as PKCS#8 (openssl
          ec.pem            | dsa.key             | KEY         | dsa.key holds no key of a kind that is served: RSA, EC
          ec.pem            | ca.pem              | KEY         | ca.pem has no private key in PEM
          """)
  void whatIsWrongIsSaidWithTheFilesName(String certificate, String key, Part part, String text) {
    assertThatThrownBy(() -> checked(file(certificate), file(key)))
        .hasMessageContaining(text)
        .asInstanceOf(InstanceOfAssertFactories.type(BadTlsFile.class))
        .returns(part, BadTlsFile::part);
  }

  @Test
  void filesAreReadAsPeopleSaveThem() throws IOException {
    String certificate = text("ec.pem");
    String key = text("ec.key");
    Path windows = written("crlf", "\ufeff" + certificate.replace("\n", "\r\n"));
    assertThat(checked(windows, file("ec.key")).chain()).hasSize(1);
    Path both =
        written("both", "Bag Attributes\n  friendlyName: n1\n" + key + "and\n" + certificate);
    assertThat(checked(both, both).chain()).hasSize(1);
  }

  @Test
  void authoritiesInBetweenGoAlongWhereverTheyStand() throws IOException {
    String chain = text("ca.pem") + text("between.pem") + text("below-between.pem");
    Credentials read = checked(written("chain", chain), file("ec.key"));
    assertThat(read.chain())
        .hasSize(3)
        .first()
        .isEqualTo(Certificates.in(file("below-between.pem"), Part.CA).get(0));
  }

  @Test
  void withoutAuthoritiesOnlyTheTimeCounts() throws IOException {
    PemFiles stranger = new PemFiles(file("stranger.pem"), file("ec.key"), Optional.empty());
    assertThat(Credentials.checked(stranger).chain()).hasSize(1);
    PemFiles expired = new PemFiles(file("expired.pem"), file("ec.key"), Optional.empty());
    assertThatThrownBy(() -> Credentials.checked(expired)).hasMessageContaining("expired on 2020");
  }

  @Test
  void anAuthorityIsReplacedByNamingBoth() throws IOException {
    Path both = written("cas", text("other-ca.pem") + text("ca.pem"));
    assertThat(checked(file("ec.pem"), file("ec.key"), both).authorities()).hasSize(2);
    assertThat(checked(file("stranger.pem"), file("ec.key"), both).chain()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                            | has no certificate in PEM
          hello                                                         | has no certificate in PEM
          0binary                                                       | has no certificate in PEM
          -----BEGIN CERTIFICATE----- MIIB                              | has no certificate in PEM
          -----BEGIN CERTIFICATE----- M*IB -----END CERTIFICATE-----    | is damaged
          -----BEGIN CERTIFICATE----- MIIB -----END CERTIFICATE-----    | has a damaged certificate
          -----BEGIN EC PRIVATE KEY----- MIIB -----END EC PRIVATE KEY----- | has no certificate in PEM
          """)
  void whatIsNoPemFileIsNamed(String content, String problem) throws IOException {
    Path file = written("some.pem", content);
    assertThatThrownBy(() -> checked(file, file("ec.key")))
        .hasMessageStartingWith(file + " " + problem);
  }

  @Test
  void aDamagedKeyOfAnOlderFormIsNamed() throws IOException {
    String cut = "-----BEGIN RSA PRIVATE KEY-----\nMIIBAA==\n-----END RSA PRIVATE KEY-----\n";
    Path file = written("cut.key", cut);
    assertThatThrownBy(() -> checked(file("ec.pem"), file)).hasMessage(file + " is damaged");
  }
}
