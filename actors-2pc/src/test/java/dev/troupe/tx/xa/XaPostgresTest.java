package dev.troupe.tx.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.testkit.process.Postgres;
import dev.troupe.tx.Shop;
import dev.troupe.tx.TxId;
import dev.troupe.tx.XaContract;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.XADataSource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.xa.PGXADataSource;

@Tag("slow")
@Tag("client")
@Tag("processes")
class XaPostgresTest extends XaContract {
  private static final int MAX_PREPARED = 200;

  private static Postgres postgres;

  @BeforeAll
  static void startServer() throws Exception {
    postgres = new Postgres();
    postgres.start(MAX_PREPARED);
  }

  @AfterAll
  static void removeServer() throws Exception {
    if (postgres != null) {
      postgres.remove();
    }
  }

  @Override
  public PGXADataSource source() {
    PGXADataSource source = new PGXADataSource();
    source.setURL("jdbc:" + postgres.url());
    return source;
  }

  @Override
  public boolean tells() {
    return true;
  }

  @Override
  public void dropSessions() throws SQLException {
    sql(
        "select count(pg_terminate_backend(pid)) from pg_stat_activity"
            + " where backend_type = 'client backend' and pid <> pg_backend_pid()");
  }

  @Test
  void theDefaultOfMaxPreparedTransactionsIsNamedToTheCaller() throws Exception {
    postgres.start(0);
    try {
      Shop shop = start(source());
      assertThatThrownBy(shop.run(SALE)::join)
          .hasMessageContainingAll("ledger has voted No", "max_prepared_transactions");
      assertQuietWithSales(shop, 0);
      shop.stop();
    } finally {
      postgres.start(MAX_PREPARED);
    }
  }

  @Test
  void aBranchCommittedByHandAsDecidedIsNoAlarm() throws SQLException {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Shop shop = startWithDecidedSale(gate);
    endByHand(true);
    gate.complete(null);
    assertQuietWithSales(shop, 1);
  }

  @Test
  void aReadOnlyConnectionLeavesNothingPrepared() throws SQLException {
    PGXADataSource readOnly = source();
    readOnly.setReadOnly(true);
    Shop shop = start(readOnly);
    shop.run("select * from sales").join();
    assertQuietWithSales(shop, 0);
  }

  @Test
  void aUserWithoutPrivilegesCommitsAndLearnsOfARollbackByHand() throws SQLException {
    sql("create user clerk password 'clerk'; grant insert on sales to clerk");
    PGXADataSource clerk = source();
    clerk.setUser("clerk");
    clerk.setPassword("clerk");
    Shop shop = start(clerk);
    shop.run(SALE).join();
    assertQuietWithSales(shop, 1);

    CompletableFuture<Void> gate = new CompletableFuture<>();
    shop.aroundCommit = commit -> gate.thenCompose(open -> commit.get());
    shop.run(SALE).join();
    assertThat(endByHand(false)).isOne();
    gate.complete(null);
    awaitSettled(shop);
    assertThat(shop.heuristics()).singleElement().asString().contains("rolled back");
  }

  @Test
  void aBranchThatTheDatabaseDoesNotListIsRefusedAndRolledBack() throws Exception {
    XADataSource hiding =
        sourceWith(
            (method, arguments, real, asUsual) ->
                method.equals("recover") ? new Xid[0] : asUsual.call());
    XaBranch branch = newBranch(hiding);
    branch.run(true, connection -> connection.createStatement().execute(SALE));
    assertThatThrownBy(branch::prepare).hasMessageContaining("does not list a branch");

    branch.end(false);
    assertThat(sql("select count(*) from pg_prepared_xacts")).isZero();
  }

  @Test
  void definitionsAndTheDriversOwnInterfaceArePartOfTheBranch() throws Exception {
    XaBranch branch = newBranch(source());
    branch.run(
        true,
        connection -> {
          connection.createStatement().execute("create table more (n int)");
          return connection.unwrap(PGConnection.class).getCopyAPI();
        });
    branch.end(false);
    assertThat(sql("select count(*) from pg_tables where tablename = 'more'")).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailureThatTheStatementsHaveCaughtPreventsTheYes(boolean wrapped) throws Exception {
    XaBranch branch =
        newBranch(
            wrapped ? sourceWith((method, arguments, real, asUsual) -> asUsual.call()) : source());
    branch.run(
        true,
        connection -> {
          connection.createStatement().execute(SALE);
          return catchThrowable(() -> connection.createStatement().execute("no statement"));
        });
    assertThatThrownBy(branch::prepare).hasMessageContaining("transaction is aborted");
    branch.end(false);
    assertThat(sql("select count(*) from pg_prepared_xacts")).isZero();
  }

  @Test
  void aWrapperAroundTheDriverGetsEveryCall() throws Exception {
    List<String> calls = new ArrayList<>();
    XaBranch branch =
        newBranch(
            sourceWith(
                (method, arguments, real, asUsual) -> {
                  calls.add(method);
                  return asUsual.call();
                }));
    branch.run(true, connection -> connection.createStatement().execute(SALE));
    branch.prepare();
    branch.end(true);
    assertThat(calls).containsSubsequence("start", "end", "prepare", "commit");
    assertThat(sql("select count(*) from sales")).isOne();
  }

  private static XaBranch newBranch(XADataSource source) {
    BranchXid xid = new BranchXid(1, new TxId(1, 1, 1), "ledger");
    return new XaBranch(
        new XaPool(source, "ledger"), xid, XaBranch.State.ACTIVE, XaSession.NO_RECEIPT);
  }

  @Test
  void theLongestXidFits() throws Exception {
    BranchXid longest = new BranchXid(-1, new TxId(-1, -1, Integer.MAX_VALUE), "s".repeat(48));
    XaBranch branch =
        new XaBranch(
            new XaPool(source(), "ledger"), longest, XaBranch.State.ACTIVE, XaSession.NO_RECEIPT);
    branch.run(true, connection -> connection.createStatement().execute(SALE));
    assertThat(branch.prepare()).isTrue();
    branch.end(true);
    assertThat(sql("select count(*) from sales")).isOne();
  }
}
