package dev.troupe.gfs.objects;

import dev.troupe.gfs.objects.ObjectNames.Child;
import java.util.Iterator;
import java.util.List;

/**
 * Reads a folder's names in the order of UTF-8. They are stored in that of UTF-16, which differs
 * only in that surrogates come before U+E000 instead of after U+FFFF.
 */
final class Utf8Order {
  /** Sorts behind every valid text. */
  static final String LAST = String.valueOf(Character.MAX_SURROGATE).repeat(2);

  private static final char ABOVE_SURROGATES = 0xE000;

  private record Range(char first, char last) {}

  /** In the order of UTF-8; within each both orders agree. */
  private static final List<Range> RANGES =
      List.of(
          new Range(Character.MIN_VALUE, (char) (Character.MIN_SURROGATE - 1)),
          new Range(ABOVE_SURROGATES, Character.MAX_VALUE),
          new Range(Character.MIN_SURROGATE, Character.MAX_SURROGATE));

  private final ObjectNames names;
  private final long folder;
  private String from;

  /** Stands at {@link #from}; null if both orders may differ there. */
  private Iterator<Child> stored;

  Utf8Order(ObjectNames names, long folder, String from) {
    this.names = names;
    this.folder = folder;
    this.from = from;
  }

  static int compare(String one, String other) {
    for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
      if (one.charAt(i) != other.charAt(i)) {
        return rank(one.charAt(i)) - rank(other.charAt(i));
      }
    }
    return one.length() - other.length();
  }

  private static int rank(char c) {
    return Character.isSurrogate(c) ? c + Character.MIN_SUPPLEMENTARY_CODE_POINT : c;
  }

  /** Null at the end. */
  Child next() {
    if (stored == null && sortsAlike(from)) {
      stored = names.children(folder, from);
    }
    if (stored != null && !stored.hasNext()) {
      return null;
    }
    Child next = stored == null ? null : stored.next();
    if (next == null || !sortsAlike(next.name())) {
      stored = null;
      next = search();
    }
    if (next != null) {
      from = next.name() + '\0';
    }
    return next;
  }

  private static boolean sortsAlike(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) >= Character.MIN_SURROGATE) {
        return false;
      }
    }
    return true;
  }

  /** The next name has as much in common with {@link #from} as any that is not before it. */
  private Child search() {
    Child longer = firstStored(from, "");
    if (longer != null) {
      return min(longer, from.length());
    }
    for (int at = from.length() - 1; at >= 0; at--) {
      char passed = from.charAt(at);
      for (Range range : RANGES) {
        if (rank(range.last) > rank(passed)) {
          char first = rank(range.first) > rank(passed) ? range.first : (char) (passed + 1);
          Child found = firstStored(from.substring(0, at), String.valueOf(first));
          if (found != null && found.name().charAt(at) <= range.last) {
            return min(found, at + 1);
          }
        }
      }
    }
    return null;
  }

  /** The least of the names that share so many chars with the first stored one of them. */
  private Child min(Child first, int shared) {
    Child min = first;
    for (int at = shared; at < min.name().length(); at++) {
      if (Character.isHighSurrogate(min.name().charAt(at))) {
        Child lower = firstStored(min.name().substring(0, at), String.valueOf(ABOVE_SURROGATES));
        min = lower == null ? min : lower;
      }
    }
    return min;
  }

  private Child firstStored(String prefix, String restFrom) {
    Iterator<Child> rest = names.children(folder, prefix + restFrom);
    Child first = rest.hasNext() ? rest.next() : null;
    return first != null && first.name().startsWith(prefix) ? first : null;
  }
}
