package dev.troupe.mapreduce.task.input.csv;

import static dev.troupe.mapreduce.task.scan.EightBytes.equal;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputPiece;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.input.TextReaders;
import dev.troupe.mapreduce.task.input.WrittenParts;
import dev.troupe.mapreduce.task.input.csv.CsvCuts.Cut;
import dev.troupe.mapreduce.task.scan.EightBytes;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds the first row behind each multiple of a split's size. It guesses nothing: the file's own
 * reader reads the top, and from there it follows every quote and line end. It stops at whatever
 * might change how later rows are read, and so leaves the rest of the file to one task.
 */
public final class CsvCutFinder {

  private enum State {
    OUTSIDE,
    QUOTED,
    /** Behind a quote that closes its field, unless another one follows. */
    CLOSED,
    DONE
  }

  private final Split file;
  private final long splitBytes;
  private final byte separator;
  private final boolean hasQuoting;

  /** A skipped row does not show that the writer quotes, and only the reader knows which is. */
  private final boolean stopsAtQuote;

  /** See {@link CsvFields#mayBeginToTrim}. */
  private final boolean stopsAtSpaces;

  private final List<Cut> cuts = new ArrayList<>();
  private State state = State.OUTSIDE;
  private long position;
  private long lines;
  private boolean usesQuoting;
  private byte last;
  private int spacedFields;
  private long target;

  private CsvCutFinder(
      JobSpec job, Split file, long splitBytes, CsvRowReader top, boolean stopsAtSpaces) {
    this.file = file;
    this.splitBytes = splitBytes;
    this.stopsAtSpaces = stopsAtSpaces;
    Cut start = top.position();
    position = start.offset();
    lines = start.lines();
    usesQuoting = start.usesQuoting();
    separator = (byte) top.separator();
    hasQuoting = top.options().quote() != CsvOptions.Quote.NONE;
    stopsAtQuote =
        job.skipBadRecords() && top.options().doubtsQuotes(top.separator()) && !usesQuoting;
    aimBehind(position);
  }

  /**
   * Empty if the job does not read the file as CSV with line breaks, or if one task has to read it.
   *
   * @param top the file's first bytes, with its first few dozen rows
   */
  public static Optional<CsvCutFinder> of(JobSpec job, Split file, byte[] top, long splitBytes) {
    byte[] head = Arrays.copyOf(top, Math.min(top.length, Inputs.LONGEST_HEAD));
    Parameters parameters = new Parameters(job.parameters());
    if (!(InputKinds.of(job) == InputKind.CSV || TableInput.isCsv(job, head))
        || !InputKinds.readsFromStart(job, head)
        || Packing.isPacked(job, head)
        || WrittenParts.isText(file.path(), parameters)) {
      return Optional.empty();
    }
    InputPiece piece = new InputPiece(file, head, new ByteArrayInputStream(top));
    TextReaders readers = new TextReaders(job, piece, new BadInput("", job.skipBadRecords()));
    try (CsvRowReader reader = readers.csv()) {
      var unused = readers.layoutInHead(reader.options());
      return Optional.ofNullable(behindTop(job, file, splitBytes, reader))
          .filter(finder -> finder.position < top.length && hasPlainBytes(readers, reader))
          .map(finder -> finder.begin(top));
    } catch (FaultException reportedByItsTask) {
      return Optional.empty();
    }
  }

  /** The first split needs the rows that may refute the header. Null if there are no more. */
  private static CsvCutFinder behindTop(
      JobSpec job, Split file, long splitBytes, CsvRowReader reader) {
    CsvFields fields = null;
    boolean mayTrim = false;
    for (int row = 0; row <= CsvHeaderCheck.ROWS; row++) {
      if (!reader.next()) {
        return null;
      } else if (fields == null) {
        fields = reader.fields(new Parameters(job.parameters()));
        mayTrim = fields.mayBeginToTrim();
      }
      var unused = fields.values(reader.value());
    }
    return mayTrim == fields.mayBeginToTrim()
        ? new CsvCutFinder(job, file, splitBytes, reader, mayTrim)
        : null;
  }

  /** Whether each byte that looks like a quote or a separator is one. */
  private static boolean hasPlainBytes(TextReaders readers, CsvRowReader reader) {
    return reader.separator() < 0x80
        && !reader.options().backslash()
        && readers.encoding().keepsAscii();
  }

  private CsvCutFinder begin(byte[] top) {
    last = top[(int) position - 1];
    take(Arrays.copyOfRange(top, (int) position, top.length));
    return this;
  }

  /** Whether further bytes would give no further cut. */
  public boolean isDone() {
    return state == State.DONE || position >= file.fileLength();
  }

  /** Of the next byte that it takes. */
  public long position() {
    return position;
  }

  public CsvCuts cuts() {
    return new CsvCuts(file, List.copyOf(cuts));
  }

  /** Takes the file's next bytes. */
  public void take(byte[] bytes) {
    int at = 0;
    while (at < bytes.length && state != State.DONE) {
      if (at == 0 || at + Long.BYTES > bytes.length) {
        step(at == 0 ? last : bytes[at - 1], bytes[at], at);
        at++;
      } else {
        at = takeWords(bytes, at);
      }
    }
    last = bytes.length > 0 ? bytes[bytes.length - 1] : last;
    position += bytes.length;
  }

  /** Passes over the bytes for which {@link #step} does nothing. */
  private int takeWords(byte[] bytes, int from) {
    int at = from;
    for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
      long word = EightBytes.at(bytes, at);
      long before = EightBytes.at(bytes, at - 1);
      long marks =
          equal(word, '\n')
              | equal(word, '\r')
              | equal(word, '"')
              | equal(before, '"')
              | (equal(word, ' ') & equal(before, separator));
      for (; marks != 0; marks &= marks - 1) {
        int index = at + EightBytes.first(marks);
        step(bytes[index - 1], bytes[index], index);
      }
    }
    return at;
  }

  private void step(byte before, byte next, int index) {
    if (next == '\r' || (next == '\n' && before != '\r')) {
      lines++;
    }
    if (state == State.QUOTED) {
      state = next == '"' ? State.CLOSED : state;
    } else if (state == State.CLOSED && !endsField(next)) {
      state = next == '"' ? State.QUOTED : State.DONE;
    } else if (state != State.DONE) {
      state = State.OUTSIDE;
      stepOutside(before, next, index);
    }
  }

  private void stepOutside(byte before, byte next, int index) {
    if (next == '\n' || next == '\r') {
      spacedFields = 0;
      if (next == '\n' && position + index + 1 >= target) {
        cutAt(position + index + 1);
      }
    } else if (next == '"' && hasQuoting && endsField(before)) {
      state = stopsAtQuote ? State.DONE : State.QUOTED;
      usesQuoting = true; // or else the task of this row fails
    } else if (next == ' ' && before == separator && stopsAtSpaces && ++spacedFields > 1) {
      state = State.DONE;
    }
  }

  private boolean endsField(byte next) {
    return next == separator || next == '\n' || next == '\r';
  }

  private void cutAt(long offset) {
    if (offset < file.fileLength()) {
      cuts.add(new Cut(offset, lines, usesQuoting));
    }
    aimBehind(offset);
  }

  /** A rest that is not worth a task goes with the last one. */
  private void aimBehind(long offset) {
    target = (offset / splitBytes + 1) * splitBytes;
    if (file.fileLength() - target <= splitBytes / 10) {
      state = State.DONE;
    }
  }
}
