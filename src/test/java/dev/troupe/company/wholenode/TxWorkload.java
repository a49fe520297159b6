package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Trio;
import dev.troupe.net.LaneSettings;
import dev.troupe.testing.Await;
import dev.troupe.tx.TxApplication;
import dev.troupe.tx.XaDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.h2.jdbcx.JdbcDataSource;

/** Commits rows to two databases of this JVM, with the cluster's coordinator. */
final class TxWorkload implements Workload {
  private final ActorSystem<Void> system = Nodes.application("shop");
  private final List<JdbcDataSource> sources = new ArrayList<>();
  private final TxApplication shop;
  private final XaDatabase orders;
  private final XaDatabase ledger;

  TxWorkload(Nodes nodes) throws SQLException {
    shop = TxApplication.connect(system, LaneSettings.client("shop"), nodes.addresses("data"));
    orders = database("orders");
    ledger = database("ledger");
  }

  private XaDatabase database(String name) throws SQLException {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:mem:whole-node-" + name + ";DB_CLOSE_DELAY=-1");
    try (Connection connection = source.getConnection()) {
      update(connection, "CREATE TABLE sales (sale INT)");
    }
    sources.add(source);
    return shop.database(name, source);
  }

  private static int update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  @Override
  public String name() {
    return "tx";
  }

  @Override
  public boolean isInBackups() {
    return false;
  }

  @Override
  public void write(int number) throws Exception {
    XaDatabase.Statements<Integer> insert =
        connection -> update(connection, "INSERT INTO sales VALUES " + number);
    GfsWorkload.await(
        shop.transactions()
            .run(tx -> orders.execute(tx, insert).thenCompose(done -> ledger.execute(tx, insert))));
  }

  /** A database may hear the decision later than the client. */
  @Override
  public void check(List<Integer> acknowledged) throws SQLException {
    Await.eventually(
        "both databases have the same rows, and all committed ones",
        Trio.LIMIT,
        () -> {
          List<Integer> first = sales(sources.get(0));
          return first.containsAll(acknowledged) && first.equals(sales(sources.get(1)));
        });
    assertThat(sales(sources.get(0))).doesNotHaveDuplicates();
  }

  private static List<Integer> sales(JdbcDataSource source) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT sale FROM sales ORDER BY sale")) {
      List<Integer> sales = new ArrayList<>();
      while (rows.next()) {
        sales.add(rows.getInt(1));
      }
      return sales;
    }
  }

  @Override
  public void disconnect() {
    system.terminate();
  }
}
