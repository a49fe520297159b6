package dev.troupe.zookeeper.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.net.Hashes;
import dev.troupe.net.users.Verifier;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a client's response of DIGEST-MD5 against a stored hash (RFC 2831, §2.1.2.1 and §3.9). The
 * JDK's server needs the password itself.
 */
final class DigestResponse {
  private static final int MAX_BYTES = 4096; // §2.1.2
  private static final Pattern DIRECTIVE =
      Pattern.compile("\\G[\\s,]*+([\\w-]++)=(?:\"([^\"]*+)\"|([^,]*+))");
  private static final HexFormat HEX = HexFormat.of();

  private final String nonce;
  private final Map<String, String> sent;
  private byte[] serverProof;

  DigestResponse(byte[] challenge, byte[] response) {
    nonce = directives(challenge).get("nonce");
    sent = directives(response);
  }

  private static Map<String, String> directives(byte[] token) {
    Map<String, String> all = new HashMap<>();
    Matcher one = DIRECTIVE.matcher(token.length > MAX_BYTES ? "" : new String(token, ISO_8859_1));
    while (one.find()) {
      all.put(one.group(1), one.group(2) != null ? one.group(2) : one.group(3));
    }
    return all;
  }

  String user() {
    return sent("username");
  }

  boolean proves(Verifier secret) {
    if (!MessageDigest.isEqual(bytes(digest(secret, "AUTHENTICATE")), bytes(sent("response")))) {
      return false;
    }
    serverProof = bytes("rspauth=" + digest(secret, ""));
    return true;
  }

  /** By the secret that the client has proved (§2.1.3). */
  byte[] serverProof() {
    return serverProof;
  }

  /** With the server's own nonce, so that a response to another challenge proves nothing. */
  private String digest(Verifier secret, String method) {
    String stored = new String(HEX.parseHex(secret.digestMd5()), ISO_8859_1);
    String actsAs = sent.containsKey("authzid") ? ":" + sent("authzid") : "";
    String session = md5(stored, nonce, sent("cnonce") + actsAs);
    return md5(session, nonce, "00000001", sent("cnonce"), "auth", md5(method, sent("digest-uri")));
  }

  private String sent(String directive) {
    return sent.getOrDefault(directive, "");
  }

  private static String md5(String... parts) {
    return HEX.formatHex(Hashes.named("MD5").digest(bytes(String.join(":", parts))));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }
}
