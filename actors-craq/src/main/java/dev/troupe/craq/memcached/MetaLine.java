package dev.troupe.craq.memcached;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The key and the flags of one meta command. Bad ones throw a {@link Refusal}. */
final class MetaLine {
  static final String BAD_TOKEN = "CLIENT_ERROR bad token in command line format";

  /** memcached passes over a flag that belongs to another command. */
  private static final String KNOWN = "bcfhklqstuvxCDEFIJLMNOPRT";

  private static final int MAX_OPAQUE = 31;

  private final Map<Character, String> flags = new LinkedHashMap<>();
  private final String keyAsSent;
  final Key key;

  MetaLine(String keyAsSent, List<String> words) {
    Key plain = Fields.key(keyAsSent);
    for (String word : words) {
      if (KNOWN.indexOf(word.charAt(0)) < 0) {
        throw Refusal.malformed("CLIENT_ERROR invalid flag");
      } else if (flags.put(word.charAt(0), word.substring(1)) != null) {
        throw Refusal.malformed("CLIENT_ERROR duplicate flag");
      }
    }
    if (text('O', "").length() > MAX_OPAQUE) {
      throw Refusal.malformed("CLIENT_ERROR opaque token too long");
    }
    this.keyAsSent = keyAsSent;
    this.key = has('b') ? decode(keyAsSent) : plain;
    refuse('E', "the chain chooses each CAS value");
  }

  private static Key decode(String base64) {
    try {
      return new Key(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      throw Refusal.malformed("CLIENT_ERROR error decoding key");
    }
  }

  void refuse(char flag, String why) {
    if (has(flag)) {
      throw Refusal.malformed("CLIENT_ERROR flag " + flag + " is not supported: " + why);
    }
  }

  boolean has(char flag) {
    return flags.containsKey(flag);
  }

  String text(char flag, String otherwise) {
    return flags.getOrDefault(flag, otherwise);
  }

  long number(char flag, long otherwise) {
    return has(flag) ? Fields.unsigned(flags.get(flag), BAD_TOKEN) : otherwise;
  }

  /** Null without the flag. */
  Expiry expiry(char flag) {
    return has(flag) ? Fields.expiry(flags.get(flag), BAD_TOKEN) : null;
  }

  /**
   * The item's expiry as a flag sees it. Flags act in their order, so "t T9" tells the old one.
   *
   * @param former the item before the command, or null if the command has created it
   */
  long expirySeenBy(char flag, Item former) {
    long millis = former == null ? 0 : former.expiresAtMillis();
    for (char earlier : flags.keySet()) {
      if (earlier == flag) {
        break;
      } else if (earlier == 'T' || (earlier == 'N' && former == null)) {
        millis = atMillis(expiry(earlier));
      }
    }
    return millis;
  }

  private boolean precedes(char first, char second) {
    if (!has(first) || !has(second)) {
      return false;
    }
    List<Character> order = List.copyOf(flags.keySet());
    return order.indexOf(first) < order.indexOf(second);
  }

  /** For an item that the command creates; null if it creates none. */
  Expiry expiryOfNew() {
    Expiry vivify = expiry('N');
    return precedes('N', 'T') ? expiry('T') : vivify;
  }

  /** The code with the flags that were asked for; the function gives null for all others. */
  String answer(String code, Function<Character, Object> values) {
    StringBuilder line = new StringBuilder(code);
    flags.forEach(
        (flag, token) -> {
          Object value =
              switch (flag) {
                case 'O' -> token;
                case 'k' -> has('b') ? keyAsSent + " b" : keyAsSent;
                default -> values.apply(flag);
              };
          if (value != null) {
            line.append(' ').append(flag).append(value);
          }
        });
    return line.toString();
  }

  /** As {@link Item#expiresAtMillis}, by this node's clock. */
  static long atMillis(Expiry expiry) {
    return expiry.millis() + (expiry.relative() ? System.currentTimeMillis() : 0);
  }

  /** The value of the flag t. */
  long secondsLeft(Item former) {
    long expiresAtMillis = expirySeenBy('t', former);
    long left = Math.max(0, expiresAtMillis - System.currentTimeMillis());
    return expiresAtMillis == 0 ? -1 : (left + 999) / 1000;
  }
}
