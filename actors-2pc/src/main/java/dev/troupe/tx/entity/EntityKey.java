package dev.troupe.tx.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Hashes;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entity's id in a form that addresses, Cluster Sharding and journals all take: short, not
 * empty, and whole as UTF-8. Most ids are their own key. Journals have keys, so the rule never
 * changes.
 */
public final class EntityKey {
  private static final int MAX_CHARACTERS = 160;
  private static final int KEPT_CHARACTERS = 80;

  /** No key has more bytes in UTF-8. */
  public static final int MAX_BYTES = 3 * MAX_CHARACTERS;

  private static final Pattern ESCAPE = Pattern.compile("%(....)");

  private EntityKey() {}

  public static String of(String entityId) {
    StringBuilder key = new StringBuilder();
    for (int i = 0; i < entityId.length(); i++) {
      char next = entityId.charAt(i);
      if (next < ' ' || Character.isSurrogate(next) || "%|~".indexOf(next) >= 0) {
        key.append('%').append(HexFormat.of().toHexDigits(next));
      } else {
        key.append(next);
      }
    }
    return key.isEmpty() || key.length() > MAX_CHARACTERS
        ? key.substring(0, Math.min(key.length(), KEPT_CHARACTERS)) + "~" + hash(key.toString())
        : key.toString();
  }

  /** Empty for the key of a long id, which ends in a hash. */
  public static Optional<String> idOf(String key) {
    if (key.contains("~")) {
      return Optional.of("").filter(id -> of(id).equals(key));
    }
    return Optional.of(
        ESCAPE
            .matcher(key)
            .replaceAll(
                escape ->
                    Matcher.quoteReplacement(
                        String.valueOf((char) HexFormat.fromHexDigits(escape.group(1))))));
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(text.getBytes(UTF_8)));
  }
}
