package dev.troupe.net.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.pki.pem.PEMDecoder;
import org.apache.pekko.pki.pem.PEMDecoder.DERData;
import org.apache.pekko.pki.pem.PEMLoadingException;

/**
 * Hands a file's blocks to Pekko's PEM decoder, which takes one at a time. Bouncy Castle reads
 * whole files, but its signed jar would break the merged jars of applications.
 */
final class PemFile {
  /** Far more than any bundle of authorities has. */
  private static final int MAX_BYTES = 4 << 20;

  private PemFile() {}

  /**
   * The blocks whose label ends so, of which there must be one.
   *
   * @throws IOException with the end of a sentence about the file
   */
  static List<DERData> read(Path file, String label) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("is too large for a PEM file");
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    List<DERData> blocks = new ArrayList<>();
    for (String block : text.split("(?=-----BEGIN )|(?<=-----END [A-Z0-9 ]{1,40}-----)", -1)) {
      if (block.endsWith(label + "-----")) {
        blocks.add(decode(block));
      }
    }
    if (blocks.isEmpty()) {
      throw new IOException(
          "has no %s in PEM: is it another file, cut off, or binary (openssl converts DER and PKCS#12)?"
              .formatted(label.toLowerCase(Locale.ROOT)));
    }
    return blocks;
  }

  private static DERData decode(String block) throws IOException {
    if (block.contains("BEGIN ENCRYPTED") || block.contains(",ENCRYPTED")) {
      throw new IOException(
          "is encrypted, and nobody is there to say its password: write it without one"
              + " (openssl pkey -in OLD -out NEW), and let only the node's user read it");
    }
    try {
      return PEMDecoder.decode(block);
    } catch (PEMLoadingException e) {
      throw new IOException("is damaged: " + e.getMessage(), e);
    }
  }
}
