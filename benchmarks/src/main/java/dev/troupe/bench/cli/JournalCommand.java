package dev.troupe.bench.cli;

import dev.troupe.bench.journal.JournalBench;
import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.work.Stints;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./troupe bench journal}. */
@Command(
    name = JournalCommand.NAME,
    description = {
      "Measures the replicated journal beside the local one.",
      "One persistent actor writes events, and then 64 do."
    })
final class JournalCommand extends ReportingCommand {
  static final String NAME = "journal";

  @Option(
      names = "--members",
      paramLabel = "N",
      defaultValue = "3",
      description = "Members of the group (default: ${DEFAULT-VALUE}).")
  private int members;

  @Option(
      names = "--events",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Events of each actor in a run (default: ${DEFAULT-VALUE}).")
  private int events;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Measured runs (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      defaultValue = "artery",
      description = "What carries the group's Raft: artery or lane (default: ${DEFAULT-VALUE}).")
  private Carrier carrier;

  @Override
  public Integer call() throws Exception {
    reporting.within("--members", members, 1, 5);
    reporting.within("--events", events, 1, 100_000);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--warm-up", warmUp, 0, Bounds.MAX_SECONDS);
    Transport transport = Transports.ours(spec, carrier, false);
    reporting.begin(transport);
    Stints stints =
        new JournalBench(
                members,
                transport,
                events,
                runs,
                Duration.ofSeconds(warmUp),
                reporting.data(NAME),
                reporting::progress)
            .run();
    Map<String, Object> plan =
        Map.of(
            "members",
            members,
            "events",
            events,
            "runs",
            runs,
            "warmUpSeconds",
            warmUp,
            "transport",
            transport.label());
    reporting.end(
        NAME, stints.table(JournalBench.works()), plan, stints.summary(), stints.samples());
    return 0;
  }
}
