package dev.troupe.net.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.kryo.Growing;
import dev.troupe.net.Hashes;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The hashes of one secret, in hex, for each kind of login. A further protocol adds a component.
 * Troupe draws all secrets itself, so they need neither a slow hash nor a random salt.
 *
 * @param sha256 for a password or a token
 * @param scramStoredKey StoredKey of SCRAM-SHA-256 (RFC 5802, §3)
 * @param scramServerKey its ServerKey
 * @param digestMd5 H(user:realm:secret) of DIGEST-MD5 (RFC 2831, §3.9)
 * @param delegationSha256 for the {@link #delegation} secret
 * @param s3Secret the secret of its {@link AccessKey}
 */
@Growing
public record Verifier(
    String sha256,
    String scramStoredKey,
    String scramServerKey,
    String digestMd5,
    String delegationSha256,
    String s3Secret) {
  /** The least that RFC 7677 allows. */
  public static final int SCRAM_ITERATIONS = 4096;

  /** The realm that ZooKeeper's clients use. */
  public static final String DIGEST_REALM = "zk-sasl-md5";

  private static final HexFormat HEX = HexFormat.of();

  /** Refuses a missing hash. */
  public Verifier {
    for (String hash :
        Arrays.asList(
            sha256, scramStoredKey, scramServerKey, digestMd5, delegationSha256, s3Secret)) {
      var unused = HEX.parseHex(Objects.requireNonNull(hash, "a hash is missing"));
    }
  }

  /** Draws 160 bits, as text that needs no quoting in a URL or a shell. */
  public static String newSecret() {
    byte[] drawn = new byte[20];
    new SecureRandom().nextBytes(drawn);
    return HEX.formatHex(drawn);
  }

  /** Hashes a user's secret. */
  public static Verifier of(String user, String secret) {
    try {
      var password = new PBEKeySpec(secret.toCharArray(), scramSalt(user), SCRAM_ITERATIONS, 256);
      byte[] salted =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(password)
              .getEncoded();
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(salted, mac.getAlgorithm()));
      return new Verifier(
          sha256Of(secret),
          HEX.formatHex(hash("SHA-256", mac.doFinal("Client Key".getBytes(UTF_8)))),
          HEX.formatHex(mac.doFinal("Server Key".getBytes(UTF_8))),
          HEX.formatHex(hash("MD5", String.join(":", user, DIGEST_REALM, secret).getBytes(UTF_8))),
          sha256Of(delegation(secret)),
          AccessKey.of(secret).secret());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** It follows from the name, so it fits all secrets of a user and hides who exists. */
  public static byte[] scramSalt(String user) {
    return Arrays.copyOf(hash("SHA-256", ("troupe:" + user).getBytes(UTF_8)), 16);
  }

  /** Derives a secret for WebHDFS' tokens. They travel in URLs, so it opens no other port. */
  public static String delegation(String secret) {
    return sha256Of("delegation:" + secret);
  }

  /** Whether that is this secret's {@link #delegation}. */
  public boolean hasDelegation(String shown) {
    return delegationSha256.equals(sha256Of(shown));
  }

  static String sha256Of(String secret) {
    return HEX.formatHex(hash("SHA-256", secret.getBytes(UTF_8)));
  }

  private static byte[] hash(String algorithm, byte[] bytes) {
    return Hashes.named(algorithm).digest(bytes);
  }

  @Override
  public String toString() {
    return "Verifier";
  }
}
