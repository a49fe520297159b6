package dev.troupe.app;

import dev.troupe.app.cli.TroupeCommand;
import java.io.PrintWriter;

/** Runs a command as {@link Main} does, which reads the annotations of that command alone. */
public final class MainInThisJvm {
  private MainInThisJvm() {}

  /** Returns the exit status. */
  public static int run(PrintWriter out, PrintWriter err, String... words) {
    return TroupeCommand.commandLineFor(words).setOut(out).setErr(err).execute(words);
  }
}
