package dev.troupe.bench.cli;

import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import dev.troupe.bench.tx.TxBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./troupe bench tx}. */
@Command(
    name = TxCommand.NAME,
    description = {
      "Measures transactions across groups beside PostgreSQL.",
      "PostgreSQL uses PREPARE TRANSACTION. The benchmark also compares SET and GET on "
          + "three groups and on one."
    })
final class TxCommand implements Callable<Integer> {
  static final String NAME = "tx";

  @Spec private CommandSpec spec;
  @Mixin private Reporting reporting;

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "64",
      description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs of each system (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "4",
      description = "Length of a turn (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "80",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      defaultValue = "artery",
      description = "What carries the store's Raft: artery or lane (default: ${DEFAULT-VALUE}).")
  private Carrier carrier;

  @Override
  public Integer call() throws Exception {
    reporting.within("--clients", clients, 1, 256);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 1, 600);
    reporting.within("--warm-up", warmUp, 0, 600);
    if (carrier == Carrier.TCP) {
      throw new ParameterException(spec.commandLine(), "--transport is artery or lane, not tcp");
    }
    Path launcher = Launcher.path(spec);
    reporting.begin();
    TxBench.Figures all =
        new TxBench(
                launcher,
                reporting.data(NAME),
                new Transport(carrier, false),
                clients,
                runs,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp),
                reporting::progress)
            .run();
    reporting.end(
        NAME,
        all.transfers().table(TxBench.TRANSFERS) + "\n" + all.commands().table(TxBench.COMMANDS),
        Map.of(
            "clients",
            clients,
            "runs",
            runs,
            "seconds",
            seconds,
            "warmUp",
            warmUp,
            "transport",
            carrier.toString()),
        Map.of("transfers", all.transfers().summary(), "commands", all.commands().summary()),
        Stream.concat(all.transfers().samples().stream(), all.commands().samples().stream())
            .toList());
    return 0;
  }
}
