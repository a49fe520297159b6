package dev.troupe.bench.cli;

import dev.troupe.bench.result.Transport;
import dev.troupe.bench.result.Transport.Carrier;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that choose the transports of a benchmark. Each combination takes its own turns. */
final class Transports {

  enum Tls {
    OFF,
    ON
  }

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--transport",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "artery",
      description = "What carries Troupe's Raft: artery, lane or both (default: ${DEFAULT-VALUE}).")
  private List<Carrier> carriers;

  @Option(
      names = "--tls",
      paramLabel = "off|on",
      split = ",",
      defaultValue = "off",
      description =
          "TLS for Troupe and the other system: off, on or both (default: ${DEFAULT-VALUE}).")
  private List<Tls> tls;

  /** Whether there is TLS, for each group of systems that are compared. */
  List<Boolean> tls() {
    return tls.stream().map(Tls.ON::equals).distinct().toList();
  }

  /** Ours in one such group. */
  List<Transport> ours(boolean withTls) {
    return carriers.stream().distinct().map(carrier -> ours(spec, carrier, withTls)).toList();
  }

  /** Refuses a carrier that is not one of ours. */
  static Transport ours(CommandSpec spec, Carrier carrier, boolean withTls) {
    if (carrier == Carrier.TCP) {
      throw new ParameterException(spec.commandLine(), "--transport is artery or lane, not tcp");
    }
    return new Transport(carrier, withTls);
  }
}
