package dev.troupe.bench.cli;

import dev.troupe.bench.network.Relay;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The network of {@code --round-trip}, as the other commands start it. */
@Command(name = "relay", hidden = true, description = "Delays packets between the machines.")
final class RelayCommand implements Callable<Integer> {

  @Option(names = "--micros", required = true)
  private long micros;

  @Parameters(arity = "1..*")
  private List<String> devices;

  @Override
  public Integer call() throws Exception {
    Relay.serve(devices, Duration.of(micros, ChronoUnit.MICROS));
    return 0;
  }
}
