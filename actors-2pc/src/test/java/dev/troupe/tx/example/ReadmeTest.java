package dev.troupe.tx.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.Coordinator;
import dev.troupe.tx.Participant;
import dev.troupe.tx.Resource;
import dev.troupe.tx.ResourceParticipant;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.XaDatabase;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's code, on real journals and a real database. */
@Timeout(120)
class ReadmeTest {
  @TempDir Path folder;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final JdbcDataSource xaDataSource = new JdbcDataSource();
  private ActorSystem<Void> system;
  private DataLane lane;
  private TxSetup setup;
  private Site orders;
  private Transactions transactions;
  private XaDatabase database;

  @BeforeEach
  void start() throws SQLException {
    String plugins =
        "pekko.persistence { journal.plugin = troupe.journal, snapshot-store.plugin = troupe.snapshot-store }";
    Map<String, String> own =
        Map.of(
            "troupe.journal.dir",
            folder.resolve("journal").toString(),
            "troupe.tx.time-limit",
            "60s",
            "troupe.tx.vote-timeout",
            "30s",
            "troupe.tx.commit-timeout",
            "1s");
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.load(
                ConfigFactory.parseString(plugins).withFallback(ConfigFactory.parseMap(own))));
    xaDataSource.setURL(
        "jdbc:h2:" + folder.resolve("ledger") + ";LOCK_TIMEOUT=60000;WRITE_DELAY=0");
    sql("create table till (cash int); insert into till values (0)");
    int port = 0;

    lane = DataLane.open(system, LaneSettings.server("shop", "127.0.0.1", port));
    setup = TxSetup.of(system, lane, Site.at("coordinator", lane.address("tx")));
    orders = Site.at("orders", lane.address("tx"));
    system.systemActorOf(Coordinator.create(setup), "coordinator", Props.empty());
    system.systemActorOf(Participant.create(setup, orders), "orders", Props.empty());
    transactions = Transactions.connect(system, setup);
  }

  @AfterEach
  void stop() throws InterruptedException {
    system.terminate();
    await(system.getWhenTerminated());
    lane.close();
    threads.shutdown();
    assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  private CompletionStage<Void> order(Transaction tx, String seat, byte[] buyer) {
    return tx.getForUpdate(orders, seat).thenAccept(old -> tx.put(orders, seat, old.orElse(buyer)));
  }

  private ActorRef<SiteCommand> startDatabase() {
    Site ledger = Site.at("ledger", lane.address("tx"));
    database = new XaDatabase(ledger, xaDataSource, threads);
    var participant = ResourceParticipant.create(setup, ledger, database);
    return system.systemActorOf(participant, "ledger-" + UUID.randomUUID(), Props.empty());
  }

  private CompletionStage<Integer> pay(Transaction tx) {
    String sql = "update till set cash = cash + 10";
    return database.execute(tx, connection -> connection.createStatement().executeUpdate(sql));
  }

  @Test
  void theFirstOrderOfASeatStays() {
    for (byte[] buyer : List.of("first".getBytes(UTF_8), "second".getBytes(UTF_8))) {
      CompletionStage<Void> committed = transactions.run(tx -> order(tx, "seat-7", buyer));
      await(committed);
    }
    assertThat(await(transactions.read(at -> at.get(orders, "seat-7"))).orElseThrow())
        .asString(UTF_8)
        .isEqualTo("first");
  }

  @Test
  void aTableADatabaseAndAnActorCommitTogetherOrNotAtAll() throws SQLException {
    startDatabase();
    Site hall = Site.at("hall", lane.address("tx"));
    Seats seats =
        new Seats(system.systemActorOf(Seats.behavior(2), "seats", Props.empty()), system);
    system.systemActorOf(ResourceParticipant.create(setup, hall, seats), "hall", Props.empty());
    Function<String, CompletionStage<Integer>> buy =
        seat ->
            transactions.run(
                tx ->
                    order(tx, seat, new byte[1])
                        .thenCompose(done -> tx.enlist(hall))
                        .thenCompose(done -> pay(tx)));

    await(buy.apply("seat-1"));
    await(buy.apply("seat-2"));
    assertThatThrownBy(() -> await(buy.apply("seat-3"))).hasMessageContaining("hall has voted No");

    var ordered = await(transactions.read(at -> at.scan(orders, "seat", "seat~")));
    assertThat(ordered).containsOnlyKeys("seat-1", "seat-2");
    assertThat(sql("select cash from till for update")).isEqualTo(20);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDatabaseThatCrashesInDoubtLearnsTheDecision(boolean commits) throws SQLException {
    Site ledger = Site.at("ledger", lane.address("tx"));
    database = new XaDatabase(ledger, xaDataSource, threads);
    system.systemActorOf(
        ResourceParticipant.create(setup, ledger, new Hanging(database, commits)),
        "first-life",
        Props.empty());
    boolean committed =
        await(transactions.run(this::pay).handle((rows, failure) -> failure == null));
    assertThat(committed).isEqualTo(commits);
    sql("shutdown immediately");
    assertThat(await(database.recover())).hasSize(1);

    startDatabase();

    assertThat(sql("select cash from till for update")).isEqualTo(commits ? 10 : 0);
  }

  @Test
  void aCommitThatFailsOnceIsNotRolledBack() throws SQLException {
    AtomicBoolean failed = new AtomicBoolean();
    Site ledger = Site.at("ledger", lane.address("tx"));
    database =
        new XaDatabase(ledger, failingOnce(XADataSource.class, xaDataSource, failed), threads);
    system.systemActorOf(
        ResourceParticipant.create(setup, ledger, database), "ledger", Props.empty());
    await(transactions.run(this::pay));
    assertThat(sql("select cash from till for update")).isEqualTo(10);
    assertThat(failed).isTrue();
  }

  private static <T> T failingOnce(Class<T> type, Object real, AtomicBoolean failed) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          if (method.getName().equals("commit") && !failed.getAndSet(true)) {
            throw new XAException(XAException.XAER_RMERR);
          }
          Object result = method.invoke(real, arguments);
          return method.getName().startsWith("getXA")
              ? failingOnce(method.getReturnType(), result, failed)
              : result;
        };
    return type.cast(
        Proxy.newProxyInstance(ReadmeTest.class.getClassLoader(), new Class<?>[] {type}, calls));
  }

  private int sql(String text) throws SQLException {
    try (Connection connection = xaDataSource.getConnection();
        var statement = connection.createStatement()) {
      ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
      return rows != null && rows.next() ? rows.getInt(1) : -1;
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** Prepares, and never gets as far as the second phase. */
  private record Hanging(Resource real, boolean vote) implements Resource {
    @Override
    public void begin(TxId id) {
      real.begin(id);
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return real.prepare(id).thenApply(yes -> yes && vote);
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return real.recover();
    }
  }
}
