package dev.troupe.bench.cli;

import dev.troupe.bench.network.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Moves a benchmark onto a cluster of {@code init}. The script gives it a network of its own. */
final class RoundTripOption {
  private static final int MAX_MILLIS = 200;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--round-trip",
      paramLabel = "MS",
      description =
          "Measure Troupe alone, on a cluster of `init` with TLS. The nodes and the client are "
              + "network namespaces, with round trips of so many milliseconds. Needs root on Linux.")
  private Double millis;

  /** The systems to measure. The peers are not set up on several machines. */
  Set<String> among(Set<String> systems, String ours) {
    if (millis == null) {
      return systems;
    } else if (!(millis >= 0 && millis <= MAX_MILLIS)) {
      throw refusal("--round-trip must be from 0 to " + MAX_MILLIS + ", not " + millis);
    } else if (!spec.commandLine().getParseResult().hasMatchedOption("--systems")) {
      return Set.of(ours);
    }
    List<String> peers = systems.stream().filter(name -> !name.startsWith(ours)).toList();
    if (!peers.isEmpty()) {
      throw refusal("--round-trip measures only Troupe, not " + String.join(",", peers));
    }
    return systems;
  }

  private ParameterException refusal(String why) {
    return new ParameterException(spec.commandLine(), why);
  }

  boolean isGiven() {
    return millis != null;
  }

  Deployment deployment() {
    return new Deployment(
        Launcher.path(spec),
        Optional.ofNullable(millis).map(time -> Duration.ofNanos(Math.round(time * 1e6))));
  }

  void addTo(Map<String, Object> plan) {
    if (isGiven()) {
      plan.put("roundTripMillis", millis);
    }
  }
}
