package dev.troupe.net.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One thing in a PEM file.
 *
 * @param kind what its BEGIN line says
 * @param encrypted whether its headers say so, as OpenSSL wrote keys in the past
 * @param der its content
 */
record PemBlock(String kind, boolean encrypted, byte[] der) {

  /** Far more than any bundle of authorities has. */
  private static final int MOST_BYTES = 4 << 20;

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** Lines such as {@code Proc-Type: 4,ENCRYPTED}, and the empty one after them. */
  private static final Pattern HEADERS =
      Pattern.compile("\\A\\s*(?:[A-Za-z0-9-]+:[^\\n]*\\n\\s*)+");

  private static final byte DER_SEQUENCE = 0x30;

  /**
   * All that a file holds, in its order. Ends of lines may be those of any system, there may be a
   * byte-order mark, and text between the blocks.
   *
   * @throws IOException if there is none; the message is the end of a sentence about the file
   */
  static List<PemBlock> in(Path file) throws IOException {
    if (Files.size(file) > MOST_BYTES) {
      throw new IOException("is too large for a PEM file");
    }
    byte[] bytes = Files.readAllBytes(file);
    String text = new String(bytes, StandardCharsets.UTF_8);
    List<PemBlock> blocks = new ArrayList<>();
    Matcher found = BLOCK.matcher(text);
    while (found.find()) {
      blocks.add(block(found.group(1), found.group(2)));
    }
    if (blocks.isEmpty()) {
      throw new IOException(whyNothing(bytes, text));
    }
    return blocks;
  }

  private static PemBlock block(String kind, String body) throws IOException {
    Matcher headers = HEADERS.matcher(body);
    boolean any = headers.find();
    String content = (any ? body.substring(headers.end()) : body).replaceAll("\\s", "");
    try {
      boolean encrypted = any && headers.group().contains("ENCRYPTED");
      return new PemBlock(kind, encrypted, Base64.getDecoder().decode(content));
    } catch (IllegalArgumentException e) {
      throw new IOException("is damaged: its " + kind + " is not Base64", e);
    }
  }

  private static String whyNothing(byte[] bytes, String text) {
    if (text.isBlank()) {
      return "is empty";
    }
    if (bytes[0] == DER_SEQUENCE) {
      return "is binary (DER or PKCS#12), not PEM: openssl converts it";
    }
    return text.contains("-----BEGIN ")
        ? "is cut off: it has a BEGIN line without its END"
        : "is no PEM file: it has no BEGIN line";
  }
}
