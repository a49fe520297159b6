package dev.troupe.mapreduce.streaming;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The three pipes of a process, as one bounded queue of events. Each pipe has a thread, because a
 * program may print any amount before it reads again. So the task's thread never blocks in a pipe,
 * where no interrupt would reach it, and stays the only one that calls the engine.
 */
final class Pipes implements AutoCloseable {
  static final int PIECE = 64 << 10;
  private static final int QUEUED = 16;

  /** What has happened at a pipe. */
  sealed interface Event {}

  /** A piece of standard output or error; an empty one is the end. */
  record Printed(boolean error, byte[] bytes) implements Event {}

  /** The last piece of input is written, or the program has closed its input. */
  record Written(boolean accepted) implements Event {}

  /** Standard output or error cannot be read. */
  record Broken(IOException cause) implements Event {}

  private interface Pump {
    void run() throws InterruptedException;
  }

  private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(QUEUED);
  private final BlockingQueue<byte[]> input = new ArrayBlockingQueue<>(1);
  private final List<Thread> threads;

  Pipes(Process process) {
    threads =
        List.of(
            start("stdin", () -> write(process.getOutputStream())),
            start("stdout", () -> read(process.getInputStream(), false)),
            start("stderr", () -> read(process.getErrorStream(), true)));
  }

  private static Thread start(String name, Pump pump) {
    Runnable run =
        () -> {
          try {
            pump.run();
          } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
          }
        };
    Thread thread = new Thread(run, "troupe-program-" + name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Writes a piece, for which a {@link Written} follows; an empty one closes standard input. */
  void send(byte[] piece) {
    input.add(piece);
  }

  Event next() throws InterruptedException {
    return events.take();
  }

  private void write(OutputStream stdin) throws InterruptedException {
    boolean accepted = true;
    try (stdin) {
      for (byte[] piece = input.take(); piece.length > 0; piece = input.take()) {
        stdin.write(piece);
        stdin.flush();
        events.put(new Written(true));
      }
    } catch (IOException e) {
      accepted = false;
    }
    events.put(new Written(accepted));
  }

  private void read(InputStream pipe, boolean error) throws InterruptedException {
    byte[] buffer = new byte[PIECE];
    try (pipe) {
      for (int count = pipe.read(buffer); count > 0; count = pipe.read(buffer)) {
        events.put(new Printed(error, Arrays.copyOf(buffer, count)));
      }
      events.put(new Printed(error, new byte[0]));
    } catch (IOException e) {
      events.put(new Broken(e));
    }
  }

  /** A thread that is blocked in a pipe ends when the processes at its other end do. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
