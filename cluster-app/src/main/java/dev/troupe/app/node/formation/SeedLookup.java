package dev.troupe.app.node.formation;

import com.typesafe.config.Config;
import dev.troupe.app.node.settings.Seeds;
import dev.troupe.app.node.settings.Seeds.Seed;
import dev.troupe.app.node.settings.SettingsReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a node's {@link Seeds} into the addresses at which voters may be just now. */
final class SeedLookup {
  private static final Logger LOG = LoggerFactory.getLogger(SeedLookup.class);

  private final Seeds seeds;
  private final Executor blocking;

  private final Optional<SeedDiscovery> discovery;

  SeedLookup(ActorSystem<?> system, Path folder) {
    Config config = system.settings().config();
    seeds = Seeds.read(new SettingsReader(config));
    discovery = seeds.service().map(service -> new SeedDiscovery(config, service, folder));
    discovery.ifPresent(open -> system.classicSystem().registerOnTermination(open::close));
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  Seeds seeds() {
    return seeds;
  }

  CompletionStage<List<String>> addresses() {
    CompletionStage<List<Seed>> found =
        discovery.map(SeedDiscovery::lookUp).orElse(CompletableFuture.completedFuture(List.of()));
    return found.handleAsync(
        (discovered, failure) -> {
          if (failure != null) {
            LOG.warn("cannot look up {}: {}", seeds.service().orElseThrow(), failure.toString());
          }
          Stream<Seed> listed = seeds.listed().stream().flatMap(SeedLookup::withItsNumbers);
          return addresses(failure == null ? Stream.concat(listed, discovered.stream()) : listed);
        },
        blocking);
  }

  private static List<String> addresses(Stream<Seed> all) {
    return all.filter(Seed::isValid).map(Seed::address).distinct().sorted().toList();
  }

  /** A voter answers only under the host that its own file gives it, which may be the number. */
  private static Stream<Seed> withItsNumbers(Seed seed) {
    try {
      return Stream.concat(
          Stream.of(seed),
          Arrays.stream(InetAddress.getAllByName(seed.host()))
              .map(number -> new Seed(number.getHostAddress(), seed.port())));
    } catch (UnknownHostException notYet) {
      return Stream.of(seed);
    }
  }
}
