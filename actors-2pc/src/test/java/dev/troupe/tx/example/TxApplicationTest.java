package dev.troupe.tx.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.net.Address;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.HostedCoordinator;
import dev.troupe.tx.TxApplication;
import dev.troupe.tx.XaDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TxServiceTest of cluster-app has applications with real nodes, and failures. */
@Timeout(240)
@Tag("cluster")
class TxApplicationTest {
  /** A soak, because the manual's code has the default time limit. */
  @Test
  @Tag("soak")
  void theManualsApplicationCommitsAcrossTwoDatabases(@TempDir Path folder) throws Exception {
    JdbcDataSource ordersSource = source(folder.resolve("orders"));
    JdbcDataSource ledgerSource = source(folder.resolve("ledger"));
    try (TroupeCluster cluster = TroupeCluster.ofVoters(1).with(HostedCoordinator::start).start();
        Connection atOrders = ordersSource.getConnection();
        Connection atLedger = ledgerSource.getConnection()) {
      update(atOrders, "create table orders (n int)");
      update(atLedger, "create table payments (n int)");
      Address lane = cluster.on("n1", ClusterNode::get).address("");
      List<String> voters = List.of(lane.host() + ":" + lane.port());

      ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop");
      TxApplication shop = TxApplication.connect(system, LaneSettings.client("shop-1"), voters);
      XaDatabase orders = shop.database("orders", ordersSource);
      XaDatabase ledger = shop.database("ledger", ledgerSource);
      CompletionStage<Integer> sold =
          sell(shop, orders, ledger).thenCompose(rows -> sellWithStages(shop, orders, ledger));
      var unused = sold.whenComplete((rows, failure) -> system.terminate());
      system.getWhenTerminated().toCompletableFuture().join();

      assertThat(sold).isCompletedWithValue(1);
      assertThat(update(atOrders, "delete from orders")).isEqualTo(2);
      assertThat(update(atLedger, "delete from payments")).isEqualTo(2);
    }
  }

  private static CompletionStage<Integer> sell(
      TxApplication shop, XaDatabase orders, XaDatabase ledger) {
    return shop.transactions()
        .runBlocking(
            tx -> {
              orders.execute(tx, connection -> insertOrder(connection));
              return ledger.execute(tx, connection -> pay(connection));
            });
  }

  private static CompletionStage<Integer> sellWithStages(
      TxApplication shop, XaDatabase orders, XaDatabase ledger) {
    return shop.transactions()
        .run(
            tx ->
                orders
                    .execute(tx, connection -> insertOrder(connection))
                    .thenCompose(done -> ledger.execute(tx, connection -> pay(connection))));
  }

  private static int insertOrder(Connection connection) throws SQLException {
    return update(connection, "insert into orders values (1)");
  }

  private static int pay(Connection connection) throws SQLException {
    return update(connection, "insert into payments values (10)");
  }

  private static int update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  private static JdbcDataSource source(Path file) {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + file);
    return source;
  }

  @Test
  void wrongArgumentsAreNamedBeforeAnythingIsOpened() {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop");
    LaneSettings shop = LaneSettings.client("shop");
    List<String> voter = List.of("127.0.0.1:1");
    try {
      assertRefused(system, LaneSettings.client("shop_1"), voter, "unlike 'shop_1'");
      assertRefused(system, shop, List.of(), "each voter");
      for (String wrong :
          List.of("localhost", "localhost:0", "localhost:65536", "::1:1", "a:1,b:1")) {
        assertRefused(system, shop, List.of(wrong), "'" + wrong + "' is not HOST:PORT");
      }
      assertRefused(system, LaneSettings.server("shop", "0.0.0.0", 0), voter, "allowed-networks");
    } finally {
      system.terminate();
    }
  }

  private static void assertRefused(
      ActorSystem<?> system, LaneSettings self, List<String> voters, String why) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TxApplication.connect(system, self, voters))
        .withMessageContaining(why);
  }
}
