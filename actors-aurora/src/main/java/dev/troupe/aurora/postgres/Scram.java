package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The server's side of SCRAM-SHA-256 (RFC 5802 and 7677), without channel binding. */
final class Scram {
  static final String MECHANISM = "SCRAM-SHA-256";

  private static final ScramMechanism SHA = ScramMechanism.SCRAM_SHA_256;
  private static final int ITERATIONS = 4096;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Pattern CLIENT_FIRST = Pattern.compile("([ny],,)(n=[^,]*,r=([^,]+).*)");
  private static final Pattern CLIENT_FINAL =
      Pattern.compile("(c=([^,]+),r=([^,]+)),p=([A-Za-z0-9+/]{43}=)");

  private final byte[] salt;
  private final byte[] storedKey;
  private final byte[] serverKey;

  Scram(String password) {
    this(password, random(16));
  }

  Scram(String password, byte[] salt) {
    this.salt = salt;
    byte[] salted =
        ScramFunctions.saltedPassword(
            SHA, StringPreparation.NO_PREPARATION, password.toCharArray(), salt, ITERATIONS);
    storedKey = ScramFunctions.storedKey(SHA, ScramFunctions.clientKey(SHA, salted));
    serverKey = ScramFunctions.serverKey(SHA, salted);
  }

  Exchange begin(String clientFirst) {
    return new Exchange(clientFirst, base64(random(18)));
  }

  /** One client's attempt. */
  final class Exchange {
    final String serverFirst;
    private final Matcher first;
    private final String nonce;

    Exchange(String clientFirst, String serverNonce) {
      first = match(CLIENT_FIRST, clientFirst);
      nonce = first.group(3) + serverNonce;
      serverFirst = "r=" + nonce + ",s=" + base64(salt) + ",i=" + ITERATIONS;
    }

    /** The server's own proof, if the client's is right. */
    String serverFinal(String clientFinal) {
      Matcher last = match(CLIENT_FINAL, clientFinal);
      String signed = first.group(2) + "," + serverFirst + "," + last.group(1);
      byte[] proof = Base64.getDecoder().decode(last.group(4));
      if (!last.group(2).equals(base64(first.group(1).getBytes(UTF_8)))
          || !last.group(3).equals(nonce)
          || !ScramFunctions.verifyClientProof(SHA, proof, storedKey, signed)) {
        throw PgError.fatal("28P01", "password authentication failed");
      }
      return "v=" + base64(ScramFunctions.serverSignature(SHA, serverKey, signed));
    }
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
