package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * A running mapper, combiner or reducer. The caller writes lines to it, and gets the lines that it
 * prints during those calls. It has no time limit of its own: the attempt's limits end it.
 */
final class Program implements AutoCloseable {
  private final String name;
  private final StreamSettings settings;
  private final Context<?, ?> context;
  private final Process process;
  private final Pipes pipes;
  private final ErrorLines errorLines;
  private final LineSplitter stdout;
  private final LineSplitter stderr;
  private final ByteSink unsent = new ByteSink(Integer.MAX_VALUE - 8);

  /** The bytes that it has printed, less those that it was given. */
  private long growth;

  private int openOutputs = 2;
  private boolean reads = true;
  private boolean writing;
  private boolean ended;

  /**
   * Starts it.
   *
   * @param parameter has the command, such as {@link StreamingJob#MAPPER}
   */
  Program(String parameter, WorkFolder folder, Context<?, ?> context, LineSplitter.Receiver out) {
    this.settings = folder.settings();
    this.context = context;
    String command = settings.required(parameter);
    name = "the %s `%s`".formatted(parameter.substring(parameter.indexOf('.') + 1), command);
    errorLines = new ErrorLines(settings.reporterPrefix(), context, System.err);
    stdout = new LineSplitter(out);
    stderr = new LineSplitter(errorLines);
    try {
      process = folder.start(CommandWords.of(command));
    } catch (IOException e) {
      String why = (e.getCause() == null ? e : e.getCause()).getMessage();
      throw failure(
          Fault.Kind.USER_CODE,
          "cannot be started (%s): ship a script with --file, and install its interpreter on every node"
              .formatted(why));
    }
    pipes = new Pipes(process);
  }

  /** Adds to the current line of its input. */
  void write(byte[] bytes, int offset, int length) {
    unsent.put(bytes, offset, length);
  }

  void write(byte[] bytes) {
    write(bytes, 0, bytes.length);
  }

  void endLine() throws InterruptedException {
    unsent.put('\n');
    if (unsent.length() >= Pipes.PIECE) {
      send();
    }
  }

  /** Closes its input, and returns when it has ended well and all its lines are delivered. */
  void finish() throws InterruptedException {
    if (unsent.length() > 0) {
      send();
    }
    send();
    awaitEnd();
  }

  private void send() throws InterruptedException {
    while (writing) {
      handle(pipes.next());
    }
    if (reads) {
      writing = true;
      growth -= unsent.length();
      pipes.send(unsent.toBytes());
    } else {
      // As in a shell's pipeline, only the exit status tells head(1) from a crash.
      awaitEnd();
    }
    unsent.clear();
  }

  private void awaitEnd() throws InterruptedException {
    if (ended) {
      return;
    }
    ended = true;
    while (openOutputs > 0) {
      handle(pipes.next());
    }
    errorLines.logStatus();
    int status = process.waitFor();
    if (status != 0 && settings.failsOnExitStatus()) {
      throw failure(Fault.Kind.USER_CODE, "has ended with status " + status);
    }
  }

  private void handle(Pipes.Event event) throws InterruptedException {
    context.alive();
    if (event instanceof Pipes.Written written) {
      writing = false;
      reads = written.accepted();
    } else if (event instanceof Pipes.Broken broken) {
      throw failure(Fault.Kind.USER_CODE, "cannot be read: " + broken.cause());
    } else if (event instanceof Pipes.Printed printed) {
      if (printed.bytes().length == 0) {
        openOutputs--;
        (printed.error() ? stderr : stdout).flush();
      } else if (printed.error()) {
        onError(printed.bytes());
      } else {
        onOutput(printed.bytes());
      }
    }
  }

  private void onError(byte[] piece) throws InterruptedException {
    stderr.accept(piece);
    if (stderr.pending() > Pipes.PIECE) {
      stderr.flush();
    }
  }

  private void onOutput(byte[] piece) throws InterruptedException {
    stdout.accept(piece);
    growth += piece.length;
    if (stdout.pending() > settings.maxLine()) {
      throw tooMuch(
          "a line of more than %,d bytes", settings.maxLine(), InputParameters.MAX_RECORD);
    } else if (growth > settings.maxGrowth()) {
      throw tooMuch(
          "%,d bytes more than it reads", settings.maxGrowth(), StreamSettings.MAX_GROWTH);
    }
  }

  private FaultException tooMuch(String format, long limit, String parameter) {
    return failure(
        Fault.Kind.TOO_MUCH_OUTPUT,
        "prints %s, which -D %s=N changes"
            .formatted(String.format(Locale.ROOT, format, limit), parameter));
  }

  private FaultException failure(Fault.Kind kind, String text) {
    return new FaultException(new Fault(kind, name + " " + text, errorLines.tail(), -1, -1));
  }

  /** Ends it and what it has started, if it still runs. */
  @Override
  public void close() {
    if (process.isAlive()) {
      List<ProcessHandle> started = process.descendants().toList();
      // Process.destroy would also close the pipes, and wait for a thread that is blocked in one.
      process.toHandle().destroyForcibly();
      started.forEach(ProcessHandle::destroyForcibly);
    }
    pipes.close();
  }
}
