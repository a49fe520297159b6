package dev.troupe.app.options;

import dev.troupe.app.Screen;
import dev.troupe.app.gfs.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command with its two streams. It returns its exit status. */
public abstract class BaseCommand implements Callable<Integer> {
  @Spec protected CommandSpec spec;

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Prints a line at once. */
  protected final void println(String line) {
    out().println(line);
    out().flush();
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Standard error, for progress and notes. */
  public final Screen screen() {
    return new Screen(err(), Progress.isTerminal(), Duration.ofSeconds(2));
  }
}
