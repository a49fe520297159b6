package dev.troupe.mapreduce.task.scan;

import static dev.troupe.mapreduce.task.scan.EightBytes.equal;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.ColumnNames;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Scans the lines that are one object by RFC 8259, with names that the general reader has seen, and
 * none twice. It checks the values that nobody wants, too.
 */
public final class JsonScanner extends RowScanner {

  private static final int MAX_NAMES = 2_000;

  // These lie well within Jackson's limits.
  private static final int MAX_DEPTH = 32;
  private static final int LONGEST_NAME = 200;
  private static final int LONGEST_NUMBER = 100;

  private static final class Name {
    /** With its quotes. */
    final byte[] quoted;

    final boolean isAscii;
    final int slot;

    /** The one that came next last time, or null. */
    Name next;

    long lastRow;

    Name(byte[] quoted, int slot) {
      this.quoted = quoted;
      this.slot = slot;
      isAscii = new String(quoted, UTF_8).length() == quoted.length;
    }
  }

  private final Map<ByteBuffer, Name> names = new HashMap<>();
  private final Name start = new Name(new byte[0], -1);
  private long row;
  private byte form;

  /** The hashes of the names in the open objects below the row. */
  private final int[] innerNames = new int[128];

  public JsonScanner(Window window) {
    super(window);
  }

  /** A later row may have what the current one lacks. */
  @Override
  boolean hasSlot(int source, boolean ofFolder) {
    return !ofFolder;
  }

  /** A component gets one name. A row with another name that is like it is not plain. */
  @Override
  void learn(List<String> columns, int[] sources, List<String> components, int[] chosen) {
    for (int column = 0; column < columns.size() && names.size() < MAX_NAMES; column++) {
      String name = columns.get(column);
      byte[] quoted = ('"' + name + '"').getBytes(UTF_8);
      if (names.containsKey(ByteBuffer.wrap(quoted)) || !name.matches("[^\"\\\\\\p{C}]*")) {
        continue;
      }
      int[] alike =
          IntStream.range(0, components.size())
              .filter(i -> ColumnNames.haveOneInCommon(List.of(name), List.of(components.get(i))))
              .toArray();
      if (alike.length == 0 || (alike.length == 1 && isFree(chosen[alike[0]]))) {
        names.put(ByteBuffer.wrap(quoted), new Name(quoted, alike.length == 0 ? -1 : alike[0]));
      }
    }
  }

  private boolean isFree(int slot) {
    return slot >= 0 && names.values().stream().noneMatch(name -> name.slot == slot);
  }

  @Override
  boolean isCsv() {
    return false;
  }

  @Override
  int scanRow(int from, int first) {
    if (peek(from) != '{') {
      return UNUSUAL;
    }
    Arrays.fill(forms, first, first + slots, MISSING);
    row++;
    Name name = start;
    int at = from;
    do {
      at = blank(at + 1);
      name = nameAt(at, name);
      if (name == null || name.lastRow == row) {
        return UNUSUAL;
      }
      name.lastRow = row;
      int begin = behindColon(at + name.quoted.length);
      at = behindValue(begin, 0, 0);
      if (name.slot >= 0) {
        int quotes = form == TEXT ? 1 : 0;
        setToken(first + name.slot, begin + quotes, at - quotes, form);
      }
      at = blank(at);
    } while (peek(at) == ',');
    return peek(at) == '}' && peek(blank(at + 1)) != 0 ? behindLine(blank(at + 1)) : UNUSUAL;
  }

  private Name nameAt(int at, Name before) {
    Name expected = before.next;
    int length = expected == null ? 0 : expected.quoted.length;
    if (length > 0
        && at + length <= lastWord
        && Arrays.equals(bytes, at, at + length, expected.quoted, 0, length)) {
      words |= expected.isAscii ? 0 : EightBytes.MARKS;
      return expected;
    }
    int end = peek(at) == '"' ? behindString(at) : UNUSUAL;
    Name found = end == UNUSUAL ? null : names.get(ByteBuffer.wrap(bytes, at, end - at));
    before.next = found;
    return found;
  }

  /** Zero outside the window, and for {@link #UNUSUAL}, which so passes through all steps. */
  private byte peek(int at) {
    return at >= 0 && at <= lastWord ? bytes[at] : 0;
  }

  private int blank(int from) {
    int at = from;
    while (peek(at) == ' ') {
      at++;
    }
    return at;
  }

  private int behindColon(int from) {
    int at = blank(from);
    return peek(at) == ':' ? blank(at + 1) : UNUSUAL;
  }

  /** Also sets the {@link #form}. */
  private int behindValue(int at, int depth, int openNames) {
    byte first = peek(at);
    if (first == '"') {
      return behindString(at);
    } else if (first == '-' || isDigit(first)) {
      form = NUMBER;
      return behindNumber(at);
    }
    int end =
        switch (first) {
          case 'n' -> behindWord(at, "null");
          case 't' -> behindWord(at, "true");
          case 'f' -> behindWord(at, "false");
          case '{', '[' -> depth < MAX_DEPTH ? behindNested(at, depth, openNames) : UNUSUAL;
          default -> UNUSUAL;
        };
    form = first == 'n' ? MISSING : OTHER;
    return end;
  }

  private int behindString(int opening) {
    form = TEXT;
    int at = opening + 1;
    while (at != UNUSUAL && at <= lastWord) {
      long word = EightBytes.at(bytes, at);
      words |= word;
      long marks = equal(word, '"') | equal(word, '\\') | equal(word & 0xe0e0e0e0e0e0e0e0L, 0);
      if (marks == 0) {
        at += Long.BYTES;
        continue;
      }
      at += EightBytes.first(marks);
      if (bytes[at] != '\\') {
        return bytes[at] == '"' ? at + 1 : UNUSUAL;
      }
      form = OTHER;
      at = behindEscape(at + 1);
    }
    return UNUSUAL;
  }

  private int behindEscape(int at) {
    if (peek(at) != 'u') {
      return "\"\\/bfnrt".indexOf(peek(at)) >= 0 ? at + 1 : UNUSUAL;
    }
    for (int i = 1; i <= 4; i++) {
      if (!HexFormat.isHexDigit(peek(at + i))) {
        return UNUSUAL;
      }
    }
    return at + 5;
  }

  private int behindNumber(int from) {
    int at = peek(from) == '-' ? from + 1 : from;
    at = peek(at) == '0' ? at + 1 : behindDigits(at, LONGEST_NUMBER);
    if (peek(at) == '.') {
      at = behindDigits(at + 1, LONGEST_NUMBER);
    }
    if ((peek(at) | ' ') == 'e') {
      at = behindDigits(peek(at + 1) == '-' || peek(at + 1) == '+' ? at + 2 : at + 1, 3);
    }
    return at;
  }

  private int behindDigits(int from, int max) {
    int at = from;
    while (isDigit(peek(at))) {
      at++;
    }
    return at == from || at - from > max ? UNUSUAL : at;
  }

  private static boolean isDigit(byte character) {
    return character >= '0' && character <= '9';
  }

  private int behindWord(int at, String word) {
    for (int i = 1; i < word.length(); i++) {
      if (peek(at + i) != word.charAt(i)) {
        return UNUSUAL;
      }
    }
    return at + word.length();
  }

  private int behindNested(int opening, int depth, int openNames) {
    boolean isObject = bytes[opening] == '{';
    char closing = isObject ? '}' : ']';
    int open = openNames;
    int at = blank(opening + 1);
    if (peek(at) != closing) {
      at = opening;
      do {
        at = blank(at + 1);
        at = isObject ? behindColon(behindNewName(at, openNames, open++)) : at;
        at = blank(behindValue(at, depth + 1, open));
      } while (peek(at) == ',');
    }
    return peek(at) == closing ? at + 1 : UNUSUAL;
  }

  /** The object's earlier names are those from {@code first} to {@code next}. */
  private int behindNewName(int at, int first, int next) {
    int end = peek(at) == '"' && next < innerNames.length ? behindString(at) : UNUSUAL;
    if (end == UNUSUAL || form != TEXT || end - at > LONGEST_NAME) {
      return UNUSUAL;
    }
    int hash = 0;
    for (int i = at; i < end; i++) {
      hash = 31 * hash + bytes[i];
    }
    for (int i = first; i < next; i++) {
      if (innerNames[i] == hash) {
        return UNUSUAL;
      }
    }
    innerNames[next] = hash;
    return end;
  }

  @Override
  Object value(int token) {
    if (forms[token] == MISSING || forms[token] == TEXT) {
      return forms[token] == MISSING ? null : text(token);
    }
    return JsonValue.parse(text(token)).plain();
  }
}
