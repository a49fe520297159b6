package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.task.type.ByteSink;

/** Makes lines of the pieces that come from a pipe. As in Hadoop, LF, CRLF and CR end a line. */
final class LineSplitter {

  /** Takes a line without its end, and may keep the array. */
  interface Receiver {
    void line(byte[] line) throws InterruptedException;
  }

  private final Receiver receiver;
  private final ByteSink line = new ByteSink(Integer.MAX_VALUE - 8);
  private boolean afterReturn;

  LineSplitter(Receiver receiver) {
    this.receiver = receiver;
  }

  void accept(byte[] piece) throws InterruptedException {
    int start = 0;
    for (int at = 0; at < piece.length; at++) {
      byte b = piece[at];
      if (b == '\n' || b == '\r') {
        if (b == '\r' || !afterReturn) {
          line.put(piece, start, at - start);
          deliver();
        }
        start = at + 1;
      }
      afterReturn = b == '\r';
    }
    line.put(piece, start, piece.length - start);
  }

  /** How many bytes wait for the end of their line. */
  int pending() {
    return line.length();
  }

  /** Delivers a last line that has no end. */
  void flush() throws InterruptedException {
    if (line.length() > 0) {
      deliver();
    }
  }

  private void deliver() throws InterruptedException {
    byte[] whole = line.toBytes();
    line.clear();
    receiver.line(whole);
  }
}
