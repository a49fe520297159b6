package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.packing.BinaryCheck;
import dev.troupe.mapreduce.task.scan.Window;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** Lines of text, without their ends. A line in UTF-8 is decoded only if somebody asks for it. */
public final class LineReader implements Lines {

  private final LineScanner scanner;
  private final TextEncoding encoding;
  private final boolean utf8;
  private final int maxRecord;
  private final BadInput bad;

  private final boolean takesBinary;
  private boolean checks = true;
  private boolean malformed;

  /** Null until the line is decoded. */
  private String text;

  /** Whether the scanner's bytes are not the line's in UTF-8. */
  private boolean converts;

  /** Null until the line is converted. */
  private byte[] converted;

  /** The stream begins where {@link LineCut#from()} says. */
  LineReader(
      InputStream in,
      Split split,
      TextEncoding encoding,
      int maxRecord,
      BadInput bad,
      boolean takesBinary) {
    this.takesBinary = takesBinary;
    this.encoding = encoding;
    this.maxRecord = maxRecord;
    this.bad = bad;
    utf8 = encoding.charset().equals(StandardCharsets.UTF_8);
    scanner = new LineScanner(in, LineRange.of(split, encoding), encoding, maxRecord);
  }

  @Override
  public boolean next() {
    while (nextOfAny()) {
      if (!scanner.isTooLong() && !malformed) {
        return true;
      }
      bad.found(place(), scanner.isTooLong() ? tooLong() : noText());
    }
    return false;
  }

  /** Goes to the next line even if it {@link #isTooLong} or {@link #isMalformed}. */
  public boolean nextOfAny() {
    if (!scanner.next()) {
      return false;
    }
    text = null;
    converted = null;
    boolean valid = scanner.isTooLong() || (utf8 ? isValidUtf8() : decodes());
    // Some formats begin with a long header of text.
    boolean doubtful = utf8 && !scanner.isTooLong() && (!valid || (!checks && !scanner.isAscii()));
    if (doubtful && BinaryCheck.hasZero(scanner.buffer(), scanner.from(), scanner.length())) {
      bad.markBinary();
      // A checked line is refused, skipped or replaced as the job asks.
      if (!checks) {
        int from = scanner.from();
        refuseBinary(Arrays.copyOfRange(scanner.buffer(), from, from + scanner.length()));
      }
    }
    converts = !utf8 || !valid;
    malformed = !valid && !encoding.replaces();
    if (!valid && encoding.replaces()) {
      bad.count(Counters.REPLACED_LINES);
    }
    return true;
  }

  /** Fails for bytes of the file that are no text, unless the job takes any. */
  void refuseBinary(byte[] bytes) {
    if (!takesBinary && BinaryCheck.isBinary(bytes, encoding.charset())) {
      throw bad.failure(
          0,
          "the file seems to be binary; -D input.encoding=NAME names its character set, and -D input.binary=text reads it as lines all the same");
    }
  }

  private boolean isValidUtf8() {
    return scanner.isAscii()
        || !checks
        || Utf8Check.isValid(scanner.buffer(), scanner.from(), scanner.length());
  }

  private boolean decodes() {
    // Bytes that are no text become this character, which may also stand in the text itself.
    if (value().indexOf('\ufffd') < 0) {
      return true;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(scanner.buffer(), scanner.from(), scanner.length());
      encoding.charset().newDecoder().decode(bytes);
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  /** If so, only the line's place is known. */
  public boolean isTooLong() {
    return scanner.isTooLong();
  }

  /** Whether the line has bytes that are no text, and that the job does not want replaced. */
  public boolean isMalformed() {
    return malformed;
  }

  private String tooLong() {
    return String.format(
        Locale.ROOT,
        "a line of more than %,d bytes; is this text? -D %s=N allows more",
        maxRecord,
        InputParameters.MAX_RECORD);
  }

  /** What the user is told about a line that {@link #isMalformed}. */
  public String noText() {
    return "this line is "
        + encoding.noText()
        + (bad.isBinary() ? "; but the file seems to be binary" : "");
  }

  public BadInput.Place place() {
    return new BadInput.Place(scanner.offset(), scanner.number());
  }

  /** Null if the file's bytes cannot be scanned. */
  public Window window() {
    return encoding.keepsAscii() ? new Ahead() : null;
  }

  /** Says how many lines of the file lie before the split. */
  public void followLines(long before) {
    scanner.followLines(before);
  }

  /** How the line ends; empty if with the file. */
  public String ending() {
    return scanner.ending();
  }

  /** How many bytes the line has in the file, without its end. */
  public int storedLength() {
    return scanner.length();
  }

  @Override
  public void keepMalformed() {
    checks = false;
  }

  @Override
  public String where() {
    return place().with(value());
  }

  @Override
  public Long key() {
    return scanner.offset();
  }

  @Override
  public String value() {
    if (text == null) {
      // Decoding ISO-8859-1 is a plain copy.
      text =
          new String(
              scanner.buffer(),
              scanner.from(),
              scanner.length(),
              utf8 && scanner.isAscii() ? StandardCharsets.ISO_8859_1 : encoding.charset());
    }
    return text;
  }

  @Override
  public byte[] array() {
    if (!converts) {
      return scanner.buffer();
    }
    if (converted == null) {
      converted = value().getBytes(StandardCharsets.UTF_8);
    }
    return converted;
  }

  @Override
  public int offset() {
    return converts ? 0 : scanner.from();
  }

  @Override
  public int length() {
    return converts ? array().length : scanner.length();
  }

  @Override
  public long bytesRead() {
    return scanner.bytesRead();
  }

  @Override
  public void close() {
    scanner.close();
  }

  private final class Ahead implements Window {
    private static final int MAX_BYTES = 64 << 10;

    @Override
    public int readAhead() {
      return scanner.readAhead(Math.min(MAX_BYTES, maxRecord));
    }

    @Override
    public byte[] buffer() {
      return scanner.buffer();
    }

    @Override
    public int next() {
      return scanner.nextIndex();
    }

    @Override
    public long nextOffset() {
      return scanner.nextOffset();
    }

    @Override
    public long nextNumber() {
      return scanner.number() == 0 ? 0 : scanner.number() + 1;
    }

    @Override
    public boolean isUtf8(int from, int to) {
      return utf8 && Utf8Check.isValid(scanner.buffer(), from, to - from);
    }

    @Override
    public void pass(int to, int lines) {
      scanner.pass(to, lines);
    }
  }
}
