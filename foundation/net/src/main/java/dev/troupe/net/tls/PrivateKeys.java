package dev.troupe.net.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import org.apache.pekko.pki.pem.DERPrivateKeyLoader;
import org.apache.pekko.pki.pem.PEMDecoder.DERData;

/** Private keys from PEM files. */
final class PrivateKeys {

  /** By what each kind of key signs. */
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private static final byte[] SAMPLE = {1};

  private PrivateKeys() {}

  /**
   * The key.
   *
   * @throws IOException if it is of no kind that is read; the message is the end of a sentence
   */
  static PrivateKey of(DERData block) throws IOException {
    return switch (block.label()) {
      case "PRIVATE KEY" -> pkcs8(block.bytes());
      case "RSA PRIVATE KEY" -> pkcs1(block);
      default ->
          throw new IOException(
              "has the form %s, which is not read: write it as PKCS#8 (openssl pkey -in OLD -out NEW)"
                  .formatted(block.label()));
    };
  }

  private static PrivateKey pkcs1(DERData block) throws IOException {
    try {
      return DERPrivateKeyLoader.load(block);
    } catch (RuntimeException e) { // of many kinds, by where the damage is
      throw new IOException("is damaged", e);
    }
  }

  private static PrivateKey pkcs8(byte[] der) throws IOException {
    for (String algorithm : SIGNATURES.keySet()) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
      } catch (InvalidKeySpecException ofAnotherKind) {
        // The next one may be it.
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every Java 17 has " + algorithm, e);
      }
    }
    throw new IOException("holds no key of a kind that is served: RSA, EC, Ed25519");
  }

  /** True if what the one signs the other verifies. */
  static boolean fit(PrivateKey key, PublicKey other) {
    if (!key.getAlgorithm().equals(other.getAlgorithm())) {
      return false;
    }
    try {
      Signature signature = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
      signature.initSign(key);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(other);
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
