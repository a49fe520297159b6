package dev.troupe.bench.cli;

import dev.troupe.bench.everyday.Checkout;
import dev.troupe.bench.everyday.EverydayTable;
import dev.troupe.bench.everyday.EverydayTurn;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import dev.troupe.bench.work.Stints;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./troupe bench everyday}. */
@Command(
    name = EverydayCommand.NAME,
    description = {
      "Measures what users wait for every day, alone or beside an earlier commit.",
      "That is a start, idle nodes, a first job, copies, a leader's kill, ports and commands."
    })
final class EverydayCommand extends ReportingCommand {

  static final String NAME = "everyday";

  @Option(
      names = "--beside",
      paramLabel = "COMMIT",
      description = "A release or commit, which is built once, or the folder of a checkout.")
  private String beside;

  @Option(names = "--only-calls", description = "Time only the ports and the small commands.")
  private boolean onlyCalls;

  @Option(
      names = "--files",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Small files to copy; 0 leaves out all copies (default: ${DEFAULT-VALUE}).")
  private int files;

  @Option(
      names = "--calls",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description =
          "Length of each work at a port; 0 leaves out the ports and the small commands (default: ${DEFAULT-VALUE}).")
  private int calls;

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      defaultValue = "40",
      description = "Time between the start and the idle work (default: ${DEFAULT-VALUE}).")
  private int rest;

  @Option(
      names = "--idle",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Length of the idle work (default: ${DEFAULT-VALUE}).")
  private int idle;

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "1",
      description = "Kills of the leader in each run (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "1",
      description = "Runs of each checkout (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Mixin private RoundTripOption roundTrip;

  @Override
  public Integer call() throws Exception {
    reporting.within("--files", files, 0, 40_000);
    reporting.within("--calls", calls, 0, Bounds.MAX_SECONDS);
    reporting.within("--rest", rest, 0, Bounds.MAX_SECONDS);
    reporting.within("--idle", idle, 1, Bounds.MAX_SECONDS);
    reporting.within("--kills", kills, 0, 1_000);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    Checkout ours = new Checkout("this one", Launcher.path(spec));
    List<Checkout> all =
        beside == null ? List.of(ours) : List.of(checkoutBeside(beside, NAME), ours);
    for (Checkout checkout : all) {
      reporting.progress("building " + checkout.launcher().getParent() + ", unless it is built");
      TroupeNodes.version(checkout.launcher());
    }
    reporting.begin();
    Stints stints = new Stints(ours.name(), all.get(0).name());
    var plan =
        new EverydayTurn.Plan(
            Duration.ofSeconds(rest),
            Duration.ofSeconds(idle),
            files,
            kills,
            Duration.ofSeconds(calls));
    StringBuilder memory = new StringBuilder();
    for (int run = 0; run < runs; run++) {
      for (Checkout checkout : all) {
        EverydayTurn turn =
            new EverydayTurn(
                new Deployment(checkout.launcher(), roundTrip.deployment().roundTrip()),
                plan,
                reporting.data(NAME),
                (work, stint) -> {
                  stints.add(work, checkout.name(), stint);
                  reporting.progress(
                      String.format(
                          Locale.ROOT,
                          "%s, %s: %.2f ms",
                          checkout.name(),
                          work.name(),
                          1_000 / stint.perSecond()));
                });
        if (!onlyCalls) {
          memory.append(
              "%n%s: an idle node has %s MB resident"
                  .formatted(checkout.name(), turn.withDefaultRoles() / 1_000_000));
        }
        if (calls > 0) {
          turn.withAllRoles();
        }
      }
    }
    reporting.end(
        NAME,
        EverydayTable.of(stints, all.stream().map(Checkout::name).toList()) + memory,
        Map.of(
            "beside",
            beside == null ? "" : beside,
            "files",
            files,
            "calls",
            calls,
            "rest",
            rest,
            "idle",
            idle,
            "kills",
            kills,
            "runs",
            runs),
        stints.summary(),
        stints.samples());
    return 0;
  }
}
