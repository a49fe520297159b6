package dev.troupe.app.options;

import dev.troupe.app.ExitCode;
import dev.troupe.testkit.sim.Coverage;
import dev.troupe.testkit.sim.SimReport;
import dev.troupe.testkit.sim.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Function;
import org.apache.commons.io.function.IORunnable;
import picocli.CommandLine.Mixin;

/** A subcommand of {@code troupe sim}. */
public abstract class SimulationCommand extends BaseCommand {
  @Mixin protected SimOptions seeds;

  /** Plays seeds that have faults for a while, and then go on until all is well. */
  protected final <C extends Coverage<C>, R extends SimReport<C>> int play(
      String base, String subject, Duration faults, Function<String, ? extends Simulation<R>> runs)
      throws Exception {
    String headline =
        "%s; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(subject, faults.toSeconds());
    return seeds.play(base, headline, runs, out());
  }

  protected final int playOnce(IORunnable run) throws IOException {
    try {
      run.run();
      return ExitCode.OK;
    } catch (AssertionError finding) {
      out().println("FOUND: " + finding.getMessage());
      return ExitCode.FAILED;
    }
  }

  protected final void line(String format, Object... values) {
    println(String.format(Locale.ROOT, format, values));
  }
}
