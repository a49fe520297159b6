package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;

/** Takes a split of text up to the end of the last line that begins in it. */
final class LineCut implements SplitCut {

  private final TextEncoding encoding;
  private final LineRange range;
  private final long fileLength;
  private final int maxRecord;

  /** Offset in the file of the next byte. */
  private long position;

  /** Where the last line so far begins that is the split's; -1 if there is none yet. */
  private long line;

  private boolean feedSoFar;
  private boolean returnSoFar;
  private boolean complete;

  LineCut(Split split, TextEncoding encoding, int maxRecord) {
    this.encoding = encoding;
    this.maxRecord = maxRecord;
    range = LineRange.of(split, encoding);
    fileLength = split.fileLength();
    position = range.from();
    line = range.begin() == 0 ? 0 : -1;
    complete = range.isEmpty();
  }

  @Override
  public long from() {
    return range.from();
  }

  @Override
  public boolean isComplete() {
    return complete;
  }

  @Override
  public int take(byte[] bytes, int offset, int length) {
    int taken = 0;
    long within = Math.min(length, range.end() - position - 1);
    if (encoding.unit() == 1 && within > 0) {
      taken = takeWhole(bytes, offset, (int) within);
    }
    while (taken < length && !complete) {
      takeByte(bytes[offset + taken]);
      taken++;
    }
    return taken;
  }

  @Override
  public boolean skipTo(long offset) {
    if (encoding.unit() != 1) {
      return false;
    }
    position = offset;
    line = offset; // the latest place where the last line so far may have begun
    return true;
  }

  /** All of it lies within the split: only its last line end matters. */
  private int takeWhole(byte[] bytes, int offset, int length) {
    for (int i = length - 1; i >= 0; i--) {
      if (bytes[offset + i] == '\n' || bytes[offset + i] == '\r') {
        line = position + i + 1;
        break;
      }
    }
    position += length;
    return length;
  }

  private void takeByte(byte next) {
    int unit = encoding.unit();
    int inUnit = (int) (position % unit);
    feedSoFar = (inUnit == 0 || feedSoFar) && next == encoding.lineFeed()[inUnit];
    returnSoFar = (inUnit == 0 || returnSoFar) && next == encoding.lineReturn()[inUnit];
    position++;
    // A line is whole at its CR. An LF behind that is for the next split to pass over.
    boolean lineEnds = (feedSoFar || returnSoFar) && inUnit == unit - 1;
    if (lineEnds && position < range.end()) {
      line = position;
    }
    if (position >= range.end()) {
      // Of a line that is too long, enough is taken to see that.
      boolean tooLong = position - line > maxRecord + 2L * unit + encoding.markLength();
      complete = lineEnds || line < 0 || position >= fileLength || tooLong;
    }
  }
}
