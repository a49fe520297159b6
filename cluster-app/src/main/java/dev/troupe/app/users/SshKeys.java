package dev.troupe.app.users;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.TextFiles;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files of public SSH keys. */
public final class SshKeys {
  private static final Pattern KEY =
      Pattern.compile(
          "(?:ssh|ecdsa|sk)-(?!\\S*-cert-)\\S+\\s+(AAAA(?:[A-Za-z0-9+/]{4}){16,}+(?:[A-Za-z0-9+/]{2}[A-Za-z0-9+/=]=)?)(?:\\s.*)?");

  private SshKeys() {}

  /** The fingerprint of each line. A key with options is refused, since nothing would heed them. */
  public static List<String> fingerprints(Path file) throws IOException {
    List<Matcher> keys =
        TextFiles.read(file)
            .lines()
            .map(String::strip)
            .filter(it -> !it.isEmpty() && !it.startsWith("#"))
            .map(KEY::matcher)
            .toList();
    if (keys.isEmpty() || !keys.stream().allMatch(Matcher::matches)) {
      throw CommandFailure.usage(
          file + " must have public keys without options, as id_ed25519.pub has");
    }
    return keys.stream().map(key -> fingerprint(key.group(1))).toList();
  }

  private static String fingerprint(String key) {
    byte[] hash = Hashes.named("SHA-256").digest(Base64.getDecoder().decode(key));
    return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
  }
}
