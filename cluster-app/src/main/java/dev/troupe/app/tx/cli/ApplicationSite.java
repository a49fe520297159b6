package dev.troupe.app.tx.cli;

import com.typesafe.config.ConfigFactory;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/** A coordinator or participant in somebody's application, reached over its data lane. */
record ApplicationSite(Site site, Optional<LaneSettings.Tls> tls, Duration limit) {

  static ApplicationSite of(String text, Optional<LaneSettings.Tls> tls, Duration limit) {
    return new ApplicationSite(
        parsed("a group of the store, or NAME@HOST:PORT", text, ApplicationSite::parse),
        tls,
        limit);
  }

  static <T> T parsed(String what, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw CommandFailure.usage("'" + text + "' is not " + what);
    }
  }

  private static Site parse(String text) {
    int at = text.indexOf('@');
    List<Address> hosts = new ArrayList<>();
    for (String host : text.substring(at + 1).split(",")) {
      int colon = host.lastIndexOf(':');
      hosts.add(
          new Address(
              "", host.substring(0, colon), Integer.parseInt(host.substring(colon + 1)), ""));
    }
    return new Site(text.substring(0, at), hosts);
  }

  <T> T ask(BiFunction<Transactions, Site, CompletionStage<T>> request) {
    LoggerFactory.getILoggerFactory(); // before there are threads that log
    // The user has named the address, and no folder tells whose application it is.
    String own = "troupe.allowed-accounts = [\"*\"], troupe.tx.time-limit = " + limit.toMillis();
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "troupe-client",
            ConfigFactory.parseString(own)
                .withFallback(
                    ConfigFactory.defaultReference().withOnlyPath("troupe.kryo.modules.tx"))
                .withFallback(ConfigFactory.parseResources("troupe-client.conf"))
                .withFallback(ConfigFactory.defaultReference())
                .resolve());
    long began = System.nanoTime();
    LaneSettings self = LaneSettings.client("client-" + UUID.randomUUID());
    try (DataLane lane = DataLane.open(system, tls.map(self::withTls).orElse(self))) {
      return request
          .apply(Transactions.connect(system, TxSetup.of(system, lane, site)), site)
          .toCompletableFuture()
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TxException refusal
          && refusal.reason() == TxException.Reason.REFUSED) {
        throw CommandFailure.failed(refusal.getMessage(), e);
      }
      throw new CommandFailure(
          ExitCode.DEGRADED,
          System.nanoTime() - began < limit.toNanos()
              ? e.getCause().getMessage()
              : site.name() + " has not answered within " + limit.toSeconds() + " s",
          e);
    } finally {
      system.terminate();
    }
  }
}
