package dev.troupe.mapreduce.task.child;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Copies what a child JVM and its programs print during one attempt into the attempt's log. It
 * polls the pipe: after a blocking read nobody could tell whether all that was printed before the
 * task's answer is in the log, and a program that holds the pipe open would block it for good.
 */
final class AttemptOutput {

  /** Called when the first byte comes, so an attempt that prints nothing has no file. */
  @FunctionalInterface
  interface Log {
    OutputStream open() throws IOException;
  }

  private static final int POLL_MILLIS = 20;
  private static final int TAIL_BYTES = 8 << 10;

  private final InputStream pipe;
  private final Log log;
  private final CountDownLatch finished = new CountDownLatch(1);
  private final byte[] buffer = new byte[TAIL_BYTES];
  private final byte[] tail = new byte[TAIL_BYTES];
  private OutputStream file;
  private int tailLength;
  private long left;

  private AttemptOutput(InputStream pipe, Log log, long limit) {
    this.pipe = pipe;
    this.log = log;
    this.left = limit;
  }

  /** Begins to copy, on a thread that also calls {@code onTooMuch} when the limit is passed. */
  static AttemptOutput start(InputStream pipe, Log log, long limit, Runnable onTooMuch) {
    AttemptOutput output = new AttemptOutput(pipe, log, limit);
    Daemons.start("troupe-task-log", () -> output.poll(onTooMuch));
    return output;
  }

  private void poll(Runnable onTooMuch) {
    try {
      while (!finished.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        copy();
        if (isTooMuch()) {
          onTooMuch.run();
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void copy() {
    try {
      while (finished.getCount() > 0 && left >= 0 && pipe.available() > 0) {
        int count = Math.max(0, pipe.read(buffer, 0, Math.min(buffer.length, pipe.available())));
        write((int) Math.min(count, left));
        keepInTail(count);
        left -= count;
      }
    } catch (IOException closed) {
      // The child has ended, and nothing more comes.
    }
  }

  /** A log that cannot be written is no reason for a task to fail. */
  private void write(int count) {
    try {
      if (file == null) {
        file = OutputStream.nullOutputStream();
        file = log.open();
      }
      file.write(buffer, 0, count);
    } catch (IOException e) {
      // The disk may be full, which the task will notice by itself.
    }
  }

  private void keepInTail(int count) {
    int kept = Math.min(tailLength, TAIL_BYTES - count);
    System.arraycopy(tail, tailLength - kept, tail, 0, kept);
    System.arraycopy(buffer, 0, tail, kept, count);
    tailLength = kept + count;
  }

  /** Copies the rest, and closes the log. What is printed later is the next attempt's. */
  synchronized void finish() {
    copy();
    finished.countDown();
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      // As for a write.
    }
  }

  synchronized boolean isTooMuch() {
    return left < 0;
  }

  /** The end of what was printed. */
  synchronized String tail() {
    return new String(tail, 0, tailLength, StandardCharsets.UTF_8).strip();
  }
}
