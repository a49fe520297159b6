package dev.troupe.tx;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Hashes;
import java.util.HexFormat;

/**
 * An entity's id in a form that addresses, Cluster Sharding and journals all take: short, not
 * empty, and whole as UTF-8. Most ids are their own key. Journals have keys, so the rule is for
 * life.
 */
final class EntityKey {
  private static final int MOST_CHARACTERS = 160;
  private static final int KEPT_CHARACTERS = 80;

  private EntityKey() {}

  static String of(String entityId) {
    StringBuilder key = new StringBuilder();
    for (int i = 0; i < entityId.length(); i++) {
      char next = entityId.charAt(i);
      if (next < ' ' || Character.isSurrogate(next) || "%|~".indexOf(next) >= 0) {
        key.append('%').append(HexFormat.of().toHexDigits(next));
      } else {
        key.append(next);
      }
    }
    return key.isEmpty() || key.length() > MOST_CHARACTERS
        ? key.substring(0, Math.min(key.length(), KEPT_CHARACTERS)) + "~" + hash(key.toString())
        : key.toString();
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Hashes.named("SHA-256").digest(text.getBytes(UTF_8)));
  }
}
