package dev.troupe.app.mapreduce.watch;

import dev.troupe.app.mapreduce.source.JobSource;
import dev.troupe.app.mapreduce.source.WatchedSource;
import dev.troupe.app.mapreduce.watch.Runner.Answer;
import dev.troupe.app.mapreduce.watch.Runner.Order;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.TemporaryFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Compiles a source file at each save, and has a {@link Runner} run its newest version. */
public final class Session {

  private static final long POLL_MILLIS = 20;

  /** An editor may take this long between the steps of a save, so an error waits as long. */
  private static final long SAVE_MILLIS = 250;

  /** A run that takes longer to stop loses its JVM, which then cleans up as at Ctrl-C. */
  private static final long CANCEL_MILLIS = 1_000;

  private final Path file;
  private final WatchedSource source;
  private final List<Path> libraries;
  private final Optional<String> job;
  private final PrintWriter err;
  private final RunnerProcesses runners;
  private boolean running;
  private String written = OwnOutput.NONE;

  /**
   * For one command.
   *
   * @param job the class to run, unless it is named like the file
   * @param arguments the whole command line, which each runner reads too
   */
  public Session(
      Path file,
      List<Path> libraries,
      Optional<String> job,
      List<String> arguments,
      PrintWriter err) {
    this.file = file;
    this.source = new WatchedSource(file);
    this.libraries = libraries;
    this.job = job;
    this.err = err;
    this.runners = new RunnerProcesses(arguments);
  }

  /** Goes on until Ctrl-C. */
  public int run() throws IOException, InterruptedException {
    JobSource.requireFile(file);
    say("watching " + file + "; each save runs it, and Ctrl-C ends the session");
    try (runners) {
      runners.startNext();
      while (true) {
        try (TemporaryFolder folder = TemporaryFolder.named("troupe-source-")) {
          compileAndBegin(folder.path());
          while (!source.hasChanged()) {
            follow(POLL_MILLIS);
          }
          cancel();
        }
      }
    }
  }

  /** Does nothing with a version that is overtaken, as is the first half of a save. */
  private void compileAndBegin(Path folder) throws InterruptedException {
    long saved = System.currentTimeMillis();
    try {
      JobSource compiled = source.compile(libraries, folder);
      String name = job.orElseGet(() -> compiled.requireClass(file));
      if (!source.hasChanged()) {
        runners.send(new Order(compiled.jar().toString(), name, written, saved));
        running = true;
      }
    } catch (InvalidJobException | IOException | UncheckedIOException e) {
      for (long waited = 0; waited < SAVE_MILLIS && !source.hasChanged(); waited += POLL_MILLIS) {
        Thread.sleep(POLL_MILLIS);
      }
      if (!source.hasChanged()) {
        say("troupe: " + (e instanceof InvalidJobException ? e.getMessage() : e));
        say(Runner.lastLine("failed"));
      }
    }
  }

  /** Waits this long at most for news of the runner. */
  private void follow(long millis) throws IOException, InterruptedException {
    Optional<Answer> answer = runners.poll(millis);
    if (answer.isPresent()) {
      running = false;
      written = answer.get().written();
      if (!answer.get().fit()) {
        runners.startNext();
      }
    } else if (runners.hasEnded()) {
      running = false;
      int status = runners.exitStatus();
      runners.startNext();
      say(
          "troupe: the run's JVM has ended with exit code "
              + status
              + "; does a class call System.exit?");
      say(Runner.lastLine("failed"));
    }
  }

  private void cancel() throws IOException, InterruptedException {
    follow(0);
    if (running) {
      runners.send(Order.CANCEL);
      follow(CANCEL_MILLIS);
    }
    if (running) {
      running = false;
      runners.startNext();
      say(Runner.CANCELLED);
    }
  }

  private void say(String line) {
    err.println(line);
    err.flush();
  }
}
