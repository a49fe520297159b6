package dev.troupe.frangipani.sftp;

import dev.troupe.net.port.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a file of public keys. SSHD's reader does not fit: one bad line locks everybody out, and it
 * admits a key without heeding options such as {@code from=}.
 */
final class AuthorizedKeys {
  private static final Logger LOG = LoggerFactory.getLogger(AuthorizedKeys.class);

  /** Options about what this port never offers. */
  private static final String IDLE_OPTION =
      "(?i:restrict|(?:no-)?(?:pty|user-rc|(?:port|agent|X11)-forwarding))";

  private static final Pattern KEY =
      Pattern.compile(
          "(?:(?:"
              + IDLE_OPTION
              + ",?)+\\s+)?(?:ssh|ecdsa|sk)-[\\w@.-]+\\s+(AAAA[A-Za-z0-9+/]+=*)(?:\\s.*)?");

  private AuthorizedKeys() {}

  /** Whether the file has the key now; {@code offered} is a line as in the file. */
  static boolean admit(Path file, String offered) {
    try {
      Matcher key = KEY.matcher(offered);
      return key.matches() && read(file).contains(key.group(1));
    } catch (IOException e) {
      LOG.warn("No key can log in: {}", e.getMessage());
      return false;
    }
  }

  /** The keys in Base64, which includes their types. */
  static Set<String> read(Path file) throws IOException {
    Set<String> keys = new HashSet<>();
    List<String> lines =
        SecretFile.text(SftpSettings.PATH + "authorized-keys", file)
            .lines()
            .map(String::strip)
            .toList();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      Matcher key = KEY.matcher(line);
      if (key.matches()) {
        keys.add(key.group(1));
      } else if (line.startsWith("---- BEGIN SSH2 PUBLIC KEY")) {
        List<String> block =
            lines.stream().skip(at + 1L).takeWhile(next -> !next.startsWith("----")).toList();
        keys.add(withoutHeaders(block));
        at += block.size() + 1;
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        LOG.warn(
            "Line {} of {} admits nobody: it is no public key, or has an option that the SFTP port cannot enforce",
            at + 1,
            file);
      }
    }
    return keys;
  }

  /** RFC 4716, as PuTTY saves a key. A header has a colon, and goes on after a backslash. */
  private static String withoutHeaders(List<String> block) {
    return String.join("\n", block).replace("\\\n", "").replaceAll("(?m)^.*:.*$|\n", "");
  }
}
