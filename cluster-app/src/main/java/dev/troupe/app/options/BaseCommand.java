package dev.troupe.app.options;

import java.io.PrintWriter;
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
}
