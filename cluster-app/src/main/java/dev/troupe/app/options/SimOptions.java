package dev.troupe.app.options;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.sim.SeedRange;
import dev.troupe.app.sim.SeedRuns;
import dev.troupe.testkit.sim.Coverage;
import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.SimReport;
import dev.troupe.testkit.sim.Simulation;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** What all simulations have in common: which runs are played, and how. */
public final class SimOptions {

  private static final long MAX_SEEDS = 1_000_000_000;
  private static final long USUAL_SEEDS = 100;
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "How many seeds to run (default: " + USUAL_SEEDS + ").")
  private Long count;

  @Option(names = "--from-seed", paramLabel = "S", description = "The first seed (default: 1).")
  private Long from;

  @Option(names = "--seed", paramLabel = "S", description = "Run only this seed.")
  private Long only;

  @Option(
      names = "--keep",
      paramLabel = "EVENTS",
      description = "With --seed: let only these faults and calls happen, as a finding names them.")
  private String keep;

  @Option(names = "--trace", description = "Print every message and every fault.")
  private boolean trace;

  /**
   * Plays what was asked for.
   *
   * @param base the command without these options
   * @param headline what is told before
   * @param simulations makes what is played, of the command that replays a run
   * @return {@link ExitCode#OK} if nothing was found, else {@link ExitCode#FAILED}
   */
  public <C extends Coverage<C>, R extends SimReport<C>> int play(
      String base,
      String headline,
      Function<String, ? extends Simulation<R>> simulations,
      PrintWriter out)
      throws Exception {
    SeedRange seeds = seeds(base);
    Simulation<R> simulation = simulations.apply(base + " --seed {seed}[ --keep {keep}]");
    if (trace) {
      simulation = simulation.tracedTo(out::println);
    }
    if (keep != null) {
      return playKept(simulation, out);
    }
    Screen screen = new Screen(out, System.console() != null && !trace, PROGRESS_INTERVAL);
    return new SeedRuns<>(simulation, seeds, screen).run(headline);
  }

  private SeedRange seeds(String base) {
    if (only != null && (count != null || from != null)) {
      throw CommandFailure.usage("--seed is for one run, --seeds and --from-seed are for several");
    }
    if (keep != null && only == null) {
      throw CommandFailure.usage("--keep names events of one run: it needs --seed");
    }
    long many = only != null ? 1 : count == null ? USUAL_SEEDS : count;
    if (many < 1 || many > MAX_SEEDS) {
      throw CommandFailure.usage("--seeds must be 1 to " + MAX_SEEDS);
    }
    long first = only != null ? only : from == null ? 1 : from;
    return new SeedRange(first, many, base);
  }

  private int playKept(Simulation<?> simulation, PrintWriter out) throws Exception {
    checkKeep();
    try {
      out.println("PASSED with these events alone: " + simulation.runOnly(only, keep));
      return ExitCode.OK;
    } catch (AssertionError finding) {
      out.println("FOUND: " + finding.getMessage());
      return ExitCode.FAILED;
    }
  }

  /** Before anything is played: what a run throws is a finding, whatever its type. */
  private void checkKeep() {
    try {
      Shrinker.checkKeep(keep);
    } catch (IllegalArgumentException unreadable) {
      throw CommandFailure.usage("--keep: " + unreadable.getMessage());
    }
  }
}
