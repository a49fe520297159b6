package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.net.users.Verifier;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The server's side of one login by SCRAM-SHA-256 (RFC 5802 and 7677), without channel binding. */
final class Scram {
  static final String MECHANISM = "SCRAM-SHA-256";

  private static final ScramMechanism SHA = ScramMechanism.SCRAM_SHA_256;
  private static final int ITERATIONS = Verifier.SCRAM_ITERATIONS;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Pattern CLIENT_FIRST = Pattern.compile("([ny],,)(n=[^,]*,r=([^,]+).*)");
  private static final Pattern CLIENT_FINAL =
      Pattern.compile("(c=([^,]+),r=([^,]+)),p=([A-Za-z0-9+/]{43}=)");

  /** The stored verifier of a password. */
  record Keys(byte[] salt, byte[] stored, byte[] server) {
    static Keys of(String password) {
      return of(password, random(16));
    }

    static Keys of(String password, byte[] salt) {
      byte[] salted =
          ScramFunctions.saltedPassword(
              SHA, StringPreparation.NO_PREPARATION, password.toCharArray(), salt, ITERATIONS);
      return new Keys(
          salt,
          ScramFunctions.storedKey(SHA, ScramFunctions.clientKey(SHA, salted)),
          ScramFunctions.serverKey(SHA, salted));
    }

    static Keys of(Verifier user, byte[] salt) {
      HexFormat hex = HexFormat.of();
      return new Keys(
          salt, hex.parseHex(user.scramStoredKey()), hex.parseHex(user.scramServerKey()));
    }
  }

  final byte[] salt;
  final String serverFirst;
  private final Matcher first;
  private final String nonce;
  private String serverFinal;

  Scram(String clientFirst, byte[] salt) {
    this(clientFirst, salt, base64(random(18)));
  }

  Scram(String clientFirst, byte[] salt, String serverNonce) {
    this.salt = salt;
    first = match(CLIENT_FIRST, clientFirst);
    nonce = first.group(3) + serverNonce;
    serverFirst = "r=" + nonce + ",s=" + base64(salt) + ",i=" + ITERATIONS;
  }

  boolean proves(String clientFinal, Keys keys) {
    Matcher last = match(CLIENT_FINAL, clientFinal);
    String signed = first.group(2) + "," + serverFirst + "," + last.group(1);
    byte[] proof = Base64.getDecoder().decode(last.group(4));
    if (!last.group(2).equals(base64(first.group(1).getBytes(UTF_8)))
        || !last.group(3).equals(nonce)
        || !ScramFunctions.verifyClientProof(SHA, proof, keys.stored(), signed)) {
      return false;
    }
    serverFinal = "v=" + base64(ScramFunctions.serverSignature(SHA, keys.server(), signed));
    return true;
  }

  /** The server's own proof, by the keys that the client has proved. */
  String serverFinal() {
    return serverFinal;
  }

  private static Matcher match(Pattern pattern, String message) {
    Matcher matcher = pattern.matcher(message);
    if (!matcher.matches()) {
      throw PgError.violation("malformed SCRAM message");
    }
    return matcher;
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
