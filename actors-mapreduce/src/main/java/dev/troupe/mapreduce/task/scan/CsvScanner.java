package dev.troupe.mapreduce.task.scan;

import static dev.troupe.mapreduce.task.scan.EightBytes.equal;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.table.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Scans the rows of CSV that have the file's width, and no quotes but those of RFC 4180. */
public final class CsvScanner extends RowScanner {

  /**
   * How a file is written.
   *
   * @param separator of ASCII
   * @param header none if it has none
   * @param quoting whether a quote is more than a character
   * @param breaks whether a quoted field with a line break raises no doubt
   * @param backslash whether a backslash escapes
   * @param quotesFreely whether {@code ""} is nothing in a row whose fields are all quoted
   * @param missing the texts that stand for a missing value
   * @param refusesDump whether {@code \N} is an error
   */
  public record Dialect(
      char separator,
      int width,
      List<String> header,
      boolean quoting,
      boolean breaks,
      boolean backslash,
      boolean quotesFreely,
      List<String> missing,
      boolean refusesDump) {}

  private final Dialect dialect;
  private final BooleanSupplier ready;
  private final BooleanSupplier trustsQuotes;
  private final byte separator;

  /** The separator once more if quotes are ordinary. */
  private final byte quote;

  private final byte[] headerLetters;
  private final byte[][] missing;

  /** For each column its slot, or -1. */
  private final int[] slotOf;

  /** Where the 64 bytes begin for which {@link #ends} has a bit each. */
  private int stretch = -Long.SIZE;

  /** Marks the bytes that end a field without quotes. */
  private long ends;

  private long wordsOfStretch;
  private boolean hasDoubledQuote;

  /** False if two components have one column. */
  private boolean isOfUse = true;

  /**
   * At first each column has a slot.
   *
   * @param ready whether the general reader would take a plain row as it is
   * @param trustsQuotes whether it would do so with quoted fields
   */
  public CsvScanner(
      Window window, Dialect dialect, BooleanSupplier ready, BooleanSupplier trustsQuotes) {
    super(window);
    this.dialect = dialect;
    this.ready = ready;
    this.trustsQuotes = trustsQuotes;
    separator = (byte) dialect.separator();
    quote = dialect.quoting() ? (byte) '"' : separator;
    StringBuilder letters = new StringBuilder();
    String.join("", dialect.header())
        .chars()
        .filter(this::isLetter)
        .forEach(letters::appendCodePoint);
    headerLetters = letters.toString().getBytes(UTF_8);
    missing = dialect.missing().stream().map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new);
    slotOf = new int[dialect.width()];
    Arrays.setAll(slotOf, column -> column);
    makeSpace(slotOf.length, 1);
  }

  /** Reads the next row if it is plain. Not for a scanner that serves a {@link TextBatch}. */
  public boolean next(Object[] values) {
    if (scan(1) == 0) {
      return false;
    }
    take(1);
    moveTo(0);
    for (int column = 0; column < values.length; column++) {
      values[column] = value(column);
    }
    return true;
  }

  @Override
  boolean hasSlot(int source, boolean ofFolder) {
    return source >= 0;
  }

  @Override
  void learn(List<String> columns, int[] sources, List<String> components, int[] chosen) {
    Arrays.fill(slotOf, -1);
    for (int i = 0; i < sources.length; i++) {
      if (sources[i] >= 0) {
        isOfUse &= slotOf[sources[i]] < 0;
        slotOf[sources[i]] = i;
      }
    }
  }

  @Override
  boolean isReady() {
    return isOfUse && ready.getAsBoolean();
  }

  @Override
  boolean isCsv() {
    return true;
  }

  @Override
  int scanRow(int from, int first) {
    int at = from;
    int quoted = 0;
    int spaced = 0;
    for (int column = 0; ; column++) {
      int begin = at;
      at = endOfBare(at);
      int end = at;
      byte form = TEXT;
      if (at == begin && bytes[at] == '"') {
        at = behindQuoted(++begin);
        end = at - 1;
        form = hasDoubledQuote || begin == end ? OTHER : TEXT;
        quoted++;
      } else if (at > begin && bytes[begin] == ' ') {
        spaced++; // two such fields may begin the trimming
      }
      if (at == UNUSUAL || (end - begin == 2 && isOfDump(begin))) {
        return UNUSUAL;
      }
      if (slotOf[column] >= 0) {
        setToken(first + slotOf[column], begin, end, isMissing(begin, end) ? MISSING : form);
      }
      if (column == slotOf.length - 1) {
        break;
      } else if (bytes[at++] != separator) {
        return UNUSUAL;
      }
    }
    if (quoted == slotOf.length && dialect.quotesFreely()) {
      unquoteEmpty(first);
    }
    boolean doubtful = spaced > 1 || (quoted > 0 && !trustsQuotes.getAsBoolean());
    return doubtful || isBlankOrHeader(from, at) ? UNUSUAL : behindLine(at);
  }

  private int endOfBare(int from) {
    for (int at = from; at <= lastWord; at = stretch + Long.SIZE) {
      if (at < stretch || at - stretch >= Long.SIZE) {
        findEnds(at);
      }
      words |= wordsOfStretch;
      long ahead = ends >>> (at - stretch);
      if (ahead != 0) {
        return at + Long.numberOfTrailingZeros(ahead);
      }
    }
    return UNUSUAL;
  }

  /** One loop without a branch for each field is quicker than a search from each one's start. */
  private void findEnds(int from) {
    long found = 0;
    long all = 0;
    for (int i = 0; i < Long.SIZE && from + i <= lastWord; i += Long.BYTES) {
      long word = EightBytes.at(bytes, from + i);
      all |= word;
      long marks =
          equal(word, separator) | equal(word, '\n') | equal(word, '\r') | equal(word, quote);
      found |= EightBytes.bits(marks) << i;
    }
    stretch = from;
    ends = found;
    wordsOfStretch = all;
  }

  @Override
  void forgetBytes() {
    stretch = -Long.SIZE;
  }

  private int behindQuoted(int from) {
    hasDoubledQuote = false;
    int at = from;
    while (at < lastWord) {
      long word = EightBytes.at(bytes, at);
      words |= word;
      long marks = equal(word, '"') | equal(word, '\n') | equal(word, '\r') | equal(word, '\\');
      if (marks == 0) {
        at += Long.BYTES;
        continue;
      }
      at += EightBytes.first(marks);
      byte found = bytes[at++];
      if (found == '"' && bytes[at] != '"') {
        return at;
      } else if (found == '"') {
        hasDoubledQuote = true;
        at++;
      } else if (found == '\\' ? dialect.backslash() : !dialect.breaks()) {
        return UNUSUAL;
      } else if (found == '\n' || (found == '\r' && bytes[at] != '\n')) {
        lines++;
      }
    }
    return UNUSUAL;
  }

  private boolean isOfDump(int at) {
    return bytes[at] == '\\' && bytes[at + 1] == 'N' && dialect.refusesDump();
  }

  private boolean isMissing(int from, int to) {
    for (byte[] text : missing) {
      if (Arrays.equals(bytes, from, to, text, 0, text.length)) {
        return true;
      }
    }
    return false;
  }

  private void unquoteEmpty(int first) {
    for (int token = first; token < first + slots; token++) {
      if (forms[token] == OTHER && froms[token] == tos[token]) {
        forms[token] = TEXT;
      }
    }
  }

  /** In doubt it is. Most rows differ from both in their first letter. */
  private boolean isBlankOrHeader(int from, int to) {
    int same = 0;
    for (int at = from; at < to; at++) {
      if (isLetter(bytes[at])
          && (same == headerLetters.length || bytes[at] != headerLetters[same++])) {
        return false;
      }
    }
    return true;
  }

  /** Whether it is of ASCII, and stands in the file as it does in its field. */
  private boolean isLetter(int character) {
    return character > ' '
        && character < 0x80
        && character != separator
        && character != '"'
        && character != '\\';
  }

  @Override
  Object value(int token) {
    if (forms[token] != OTHER) {
      return forms[token] == MISSING ? null : text(token);
    }
    return froms[token] == tos[token] ? Rows.Quoted.EMPTY : text(token).replace("\"\"", "\"");
  }
}
