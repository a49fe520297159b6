package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testing.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class XaH2Test extends XaContract {

  @Override
  public JdbcDataSource source() {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + folder.resolve("ledger") + ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1");
    source.setUser("sa");
    return source;
  }

  @Override
  public boolean tells() {
    return false;
  }

  @Override
  public void dropSessions() throws SQLException {
    sql("shutdown immediately");
  }

  private JdbcDataSource clerk(boolean admin) throws SQLException {
    sql(
        "create user clerk password 'clerk' "
            + (admin ? "admin" : "")
            + "; grant all on sales to clerk");
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + folder.resolve("ledger"));
    source.setUser("clerk");
    source.setPassword("clerk");
    return source;
  }

  @Test
  void aUserWithoutAdminRightsIsRefusedWithTheReasonUntilItHasThem() throws SQLException {
    Shop shop = start(clerk(false));
    assertThatThrownBy(shop.run(SALE)::join)
        .cause()
        .hasMessageContainingAll("ledger", "could not be recovered after a crash", "admin rights")
        .isInstanceOfSatisfying(
            TxException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(TxException.Reason.REFUSED));

    sql("alter user clerk admin true");
    Await.until(() -> shop.run(SALE).handle((done, failure) -> failure == null).join());
    assertQuietWithSales(shop, 1);
  }

  @Test
  void aUserThatLosesItsAdminRightsVotesNo() throws SQLException {
    Shop shop = start(clerk(true));
    shop.run(SALE).join();
    awaitSettled(shop);
    sql("alter user clerk admin false");

    assertThatThrownBy(shop.run(SALE)::join).hasMessageContainingAll("voted No", "admin rights");
    Await.until(() -> uncheckedSql("select count(*) from information_schema.in_doubt") == 0);
    assertQuietWithSales(shop, 1);
  }

  @ParameterizedTest
  @CsvSource({
    XAException.XA_HEURMIX + ", only a part, 1",
    XAException.XA_HEURHAZ + ", does not know, 1",
    XAException.XA_HEURRB + ", rolled back, 1",
    XAException.XA_RBROLLBACK + ", rolled back, 0",
    XAException.XA_RBTRANSIENT + ", rolled back, 0"
  })
  void anErrorCodeAtCommitIsAHeuristicOutcome(int code, String what, int forgets) {
    AtomicInteger forgotten = new AtomicInteger();
    Driver failing =
        (method, arguments, real, asUsual) -> {
          if (method.equals("commit")) {
            real.rollback((Xid) arguments[0]);
            throw new XAException(code);
          } else if (method.equals("forget")) {
            forgotten.incrementAndGet();
          }
          return asUsual.call();
        };
    Shop shop = start(sourceWith(failing));
    shop.run(SALE).join();

    awaitSettled(shop);
    assertThat(shop.heuristics()).singleElement().asString().contains("was to commit", what);
    assertThat(forgotten).hasValue(forgets);
  }

  @Test
  void aDefinitionIsRefusedAndAFunctionThatCommitsIsAHeuristicOutcome() throws SQLException {
    sql("create alias early as 'void f(java.sql.Connection c) throws Exception { c.commit(); }'");
    Shop shop = start(source());
    assertThatThrownBy(shop.run(SALE + "; create table more (n int)")::join)
        .hasMessageContaining("the coordinator ends");
    assertQuietWithSales(shop, 0);

    var run =
        shop.transactions.run(
            tx -> shop.execute(tx, SALE).thenCompose(done -> shop.execute(tx, "call early()")));
    assertThatThrownBy(run.toCompletableFuture()::join).hasMessageContaining("a stored function");
    Await.until(() -> shop.heuristics().size() == 1);
  }

  /** A branch that H2 did not list would be taken for one without changes. */
  @Test
  void aDatabaseInMemoryKeepsItsCommit() throws Exception {
    JdbcDataSource memory = new JdbcDataSource();
    memory.setURL("jdbc:h2:mem:ledger");
    try (Connection keeper = memory.getConnection();
        Statement statement = keeper.createStatement()) {
      statement.execute("create table sales (n int)");
      Shop shop = start(memory);
      shop.run(SALE).join();
      awaitSettled(shop);
      assertThat(statement.executeUpdate("delete from sales")).isOne();
    }
  }

  private int uncheckedSql(String text) {
    try {
      return sql(text);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
