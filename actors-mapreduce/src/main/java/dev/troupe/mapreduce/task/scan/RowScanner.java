package dev.troupe.mapreduce.task.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.task.batch.RowBatch;
import java.util.List;

/**
 * Finds the wanted values of the plain rows ahead. Each wanted value has a <em>slot</em>, and each
 * row a <em>token</em> for each slot.
 */
public abstract class RowScanner {

  /** Where a row's scan ends if the row is not plain, or not wholly in the window. */
  static final int UNUSUAL = -1;

  // The forms of tokens.
  static final byte MISSING = 0;

  /** Its bytes are the text. */
  static final byte TEXT = 1;

  static final byte NUMBER = 2;

  /** Only {@link #value} knows what it means. */
  static final byte OTHER = 3;

  private final Window window;
  private int[] starts;
  private int[] linesBefore;
  private long offsetOfBuffer;
  private long firstNumber;

  /** -1 while the current row is the general reader's. */
  private int current = -1;

  /** Whether all scanned rows are. */
  private boolean isAscii;

  byte[] bytes;

  /** No word that begins behind it lies in the window. */
  int lastWord;

  /** Those that the scan of a row has passed, or'ed together. */
  long words;

  int lines;
  int slots;
  int[] froms;
  int[] tos;
  byte[] forms;

  RowScanner(Window window) {
    this.window = window;
  }

  final void makeSpace(int slotCount, int rows) {
    slots = slotCount;
    starts = new int[rows + 1];
    linesBefore = new int[rows + 1];
    froms = new int[rows * slots];
    tos = new int[rows * slots];
    forms = new byte[rows * slots];
  }

  /**
   * Gives a slot to each component of a record that has its value from the rows.
   *
   * @param sources for each component its column in the current row, or -1
   * @param ofFolders for each component whether a folder has a value for it
   * @return for each component its slot, or -1
   */
  int[] choose(int[] sources, boolean[] ofFolders) {
    int[] chosen = new int[sources.length];
    for (int i = 0; i < chosen.length; i++) {
      chosen[i] = hasSlot(sources[i], ofFolders[i]) ? i : -1;
    }
    makeSpace(chosen.length, RowBatch.MAX_ROWS);
    return chosen;
  }

  abstract boolean hasSlot(int source, boolean ofFolder);

  /**
   * Takes the columns of a row that the general reader has matched with the components.
   *
   * @param chosen as {@link #choose} has returned it
   */
  abstract void learn(List<String> columns, int[] sources, List<String> components, int[] chosen);

  /** Whether the general reader has seen enough of the file. */
  boolean isReady() {
    return true;
  }

  /** The window has moved. */
  void forgetBytes() {}

  /** Fills the tokens from {@code first} on, and returns where the next row begins. */
  abstract int scanRow(int from, int first);

  /** As the general reader gives it. */
  abstract Object value(int token);

  /** Whether an empty text is a missing value where one may be. */
  abstract boolean isCsv();

  /** Scans at most so many rows, and returns their number. The reader stays where it is. */
  final int scan(int max) {
    current = -1;
    if (!isReady()) {
      return 0;
    }
    int before = lastWord;
    lastWord = window.readAhead() - Long.BYTES;
    bytes = window.buffer();
    starts[0] = window.next();
    if (lastWord != before || offsetOfBuffer != window.nextOffset() - starts[0]) {
      forgetBytes();
    }
    isAscii = true;
    offsetOfBuffer = window.nextOffset() - starts[0];
    firstNumber = window.nextNumber();
    lines = 0;
    int size = 0;
    while (size < max) {
      words = 0;
      int end = scanRow(starts[size], size * slots);
      if (end == UNUSUAL
          || ((words & EightBytes.MARKS) != 0 && !window.isUtf8(starts[size], end))) {
        break;
      }
      isAscii &= (words & EightBytes.MARKS) == 0;
      starts[++size] = end;
      linesBefore[size] = ++lines;
    }
    return size;
  }

  /** Moves the reader behind so many of the scanned rows. */
  final void take(int rows) {
    window.pass(starts[rows], linesBefore[rows]);
  }

  /** Behind the line end that stands here, if it is LF or CRLF. */
  final int behindLine(int at) {
    if (bytes[at] == '\n') {
      return at + 1;
    }
    return at <= lastWord && bytes[at] == '\r' && bytes[at + 1] == '\n' ? at + 2 : UNUSUAL;
  }

  final void setToken(int token, int from, int to, byte form) {
    froms[token] = from;
    tos[token] = to;
    forms[token] = form;
  }

  @SuppressWarnings("deprecation") // Right for ASCII, and the only constructor that just copies.
  final String text(int token) {
    int length = tos[token] - froms[token];
    return isAscii
        ? new String(bytes, 0, froms[token], length)
        : new String(bytes, froms[token], length, UTF_8);
  }

  final void moveTo(int row) {
    current = row;
  }

  /** Whether the file's current row is one of the scanned ones. */
  public final boolean hasCurrent() {
    return current >= 0;
  }

  /** Of the current row in its file. */
  public final long offset() {
    return offsetOfBuffer + starts[current];
  }

  /** Of the current row's first line; 0 if that is not known. */
  public final long number() {
    return firstNumber == 0 ? 0 : firstNumber + linesBefore[current];
  }

  /** The current row as it stands in the file. */
  public final String row() {
    int end = starts[current + 1] - 1;
    end -= bytes[end - 1] == '\r' ? 1 : 0;
    return new String(bytes, starts[current], end - starts[current], UTF_8);
  }
}
