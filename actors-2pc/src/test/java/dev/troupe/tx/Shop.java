package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.coordinator.TransactionCoordinator;
import dev.troupe.tx.resource.ResourceManager;
import java.nio.file.Path;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.XADataSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One life of one copy of the README's application. All copies have the same names. */
public final class Shop {
  final ActorSystem<Void> system;
  final TxSetup setup;
  final Site ledger;
  final XaDatabase database;
  final Transactions transactions;

  /** Completes with the first transaction that the database has prepared. */
  final CompletableFuture<TxId> prepared = new CompletableFuture<>();

  final AtomicInteger scans = new AtomicInteger();

  /** What stands between the participant and a commit of the database. */
  public volatile Function<Supplier<CompletionStage<?>>, CompletionStage<?>> aroundCommit =
      Supplier::get;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final DataLane lane;
  private ActorRef<SiteCommand> participant;

  Shop(Path journal, XADataSource source) {
    String usual =
        """
        pekko.persistence { journal.plugin = troupe.journal, snapshot-store.plugin = troupe.snapshot-store }
        troupe.journal { segment-bytes = 1 MiB, group-bytes = 256 KiB, reserve-bytes = 0 }
        troupe.tx { time-limit = 60s, vote-timeout = 30s, resend-interval = 20ms, snapshot-events = 3 }
        troupe.tx.commit-timeout = 200ms # tests hold commits back
        """;
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.load(
                ConfigFactory.parseMap(Map.of("troupe.journal.dir", journal.toString()))
                    .withFallback(ConfigFactory.parseString(usual))));
    lane = DataLane.open(system, LaneSettings.server("shop", "127.0.0.1", 0));
    setup = TxSetup.of(system, lane, Site.at("coordinator", lane.address("tx")));
    ledger = Site.at("ledger", lane.address("tx"));
    database = new XaDatabase(ledger, source, threads);
    transactions = Transactions.connect(system, setup);
  }

  Shop startCoordinator() {
    system.systemActorOf(TransactionCoordinator.create(setup), "coordinator", Props.empty());
    return this;
  }

  Shop startLedger() {
    return startLedger("");
  }

  /** The settings are the ledger's alone. */
  Shop startLedger(String settings) {
    TxSettings own =
        TxSettings.of(ConfigFactory.parseString(settings).withFallback(system.settings().config()));
    TxSetup its = new TxSetup(own, lane, setup.clock(), setup.random(), setup.coordinator());
    participant =
        system.systemActorOf(
            ResourceManager.create(its, ledger, new Wrapper()), "ledger", Props.empty());
    return this;
  }

  void scanAllTheTime() {
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            Duration.ofMillis(20),
            () -> participant.tell(new ResourceManager.RecoverAgain()),
            system.executionContext());
  }

  public CompletableFuture<Boolean> run(String sql) {
    return transactions.run(tx -> execute(tx, sql)).toCompletableFuture();
  }

  CompletionStage<Boolean> execute(Transaction tx, String sql) {
    return database.execute(
        tx,
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  public List<HeuristicOutcome> heuristics() {
    return transactions.heuristicOutcomes(setup.coordinator()).toCompletableFuture().join();
  }

  List<Unfinished> inDoubt(Site site) {
    return transactions.inDoubt(site).toCompletableFuture().join();
  }

  TxMeters meters() {
    return TxMeters.of(system);
  }

  public void stop() {
    if (!threads.isShutdown()) {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
      lane.close();
      threads.shutdown();
      awaitLastCall();
    }
  }

  /** A scan that is still under way would open the database again behind the test's back. */
  private void awaitLastCall() {
    try {
      assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** As an application may have one, for its own log or meters. */
  private final class Wrapper implements Resource {
    @Override
    public void begin(TxId id) {
      database.begin(id);
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return database.prepare(id).whenComplete((yes, failure) -> prepared.complete(id));
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      return aroundCommit.apply(() -> database.commit(id));
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return database.abort(id);
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      scans.incrementAndGet();
      return database.recover();
    }
  }
}
