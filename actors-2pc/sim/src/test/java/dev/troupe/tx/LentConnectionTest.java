package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.troupe.tx.xa.BranchXid;
import dev.troupe.tx.xa.LentConnection;
import dev.troupe.tx.xa.XaBranch;
import dev.troupe.tx.xa.XaPool;
import dev.troupe.tx.xa.XaSession;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.XADataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guard before a driver that allows everything. XaContract has real databases. */
class LentConnectionTest {
  private final List<String> reached = new ArrayList<>();
  private String product = "any";
  private boolean definitionsCommit = true;
  private String transaction = "1";

  private <T> T driver(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              reached.add(method.getName());
              Class<?> result = method.getReturnType();
              return switch (method.getName()) {
                case "getDatabaseProductName" -> product;
                case "dataDefinitionCausesTransactionCommit" -> definitionsCommit;
                case "getTransactionIsolation" -> Connection.TRANSACTION_READ_COMMITTED;
                case "getString" -> transaction;
                case "unwrap" -> self;
                case "execute", "next", "isValid" -> true;
                case "executeBatch" -> throw new SQLException("closed", "08503");
                case "executeUpdate" -> throw new SQLException("deadlock", "40001");
                default -> result.isInterface() ? driver(result) : null;
              };
            }));
  }

  /** Its branch has written something. */
  private LentConnection lend() throws SQLException {
    LentConnection lent = new LentConnection(XaSession.open(driver(XADataSource.class)));
    lent.connection().createStatement().execute("insert into t values (1)");
    reached.clear();
    return lent;
  }

  private void assertRefused(XaDatabase.Statements<?> slip, String call) throws SQLException {
    LentConnection lent = lend();
    assertThatThrownBy(() -> slip.run(lent.connection())).hasMessageContaining("could end");
    assertThat(reached).doesNotContain(call);
    assertThatThrownBy(lent::requireUnspoiled).hasMessageContaining("could end");
  }

  @Test
  void noWayToTheConnectionEndsTheBranch() throws SQLException {
    List<XaDatabase.Statements<Connection>> ways =
        List.of(
            it -> it,
            it -> it.unwrap(Connection.class),
            it -> it.prepareCall("{call f()}").getConnection(),
            it -> it.getMetaData().getConnection(),
            it -> it.createStatement().executeQuery("select 1").getStatement().getConnection());
    for (var way : ways) {
      assertRefused(it -> done(way.run(it)::commit), "commit");
      assertRefused(it -> done(way.run(it)::rollback), "rollback");
      assertRefused(it -> done(() -> way.run(it).setAutoCommit(true)), "setAutoCommit");
      assertRefused(it -> done(() -> way.run(it).abort(Runnable::run)), "abort");
      assertRefused(
          it -> done(() -> way.run(it).setTransactionIsolation(8)), "setTransactionIsolation");
      way.run(lend().connection()).close();
      assertThat(reached).doesNotContain("close");
    }
    assertThatThrownBy(() -> lend().connection().unwrap(Object.class))
        .hasMessageContaining("unwrap to an interface");
  }

  private interface Call {
    void run() throws SQLException;
  }

  private static boolean done(Call call) throws SQLException {
    call.run();
    return true;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMIT",
        "/* a /* nested */ comment */ rollback work",
        "-- note\nend",
        "insert into t values (';'); commit",
        "select e'\\''; abort; --'",
        "begin; select 1; end",
        "prepare transaction 'x'",
        "SET AUTOCOMMIT TRUE",
        "create table u (n int)",
        "truncate\ntable t"
      })
  void sqlThatEndsTheBranchIsRefused(String sql) throws SQLException {
    assertRefused(it -> it.createStatement().execute(sql), "execute");
    assertRefused(it -> it.prepareStatement(sql), "prepareStatement");
    assertRefused(it -> done(() -> it.createStatement().addBatch(sql)), "addBatch");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into t values ('; commit'); select \"; end\" -- ; abort",
        "savepoint s; rollback to savepoint s; rollback to \"s\"",
        "create function f() returns int as $x$ select 1; commit $x$",
        "begin pay(1); end;",
        "set local lock_timeout = 1"
      })
  void otherSqlPasses(String sql) throws SQLException {
    definitionsCommit = false;
    assertThat(lend().connection().createStatement().execute(sql)).isTrue();
  }

  @Test
  void aDeadlockHoldsEvenIfItIsCaught() throws SQLException {
    LentConnection lent = lend();
    var caught = catchThrowable(() -> lent.connection().createStatement().executeUpdate("call f"));
    assertThatThrownBy(lent::requireUnspoiled).isSameAs(caught);
  }

  private static XaBranch branch(XaPool pool) {
    BranchXid xid = new BranchXid(1, new TxId(1, 1, 1), "db");
    return new XaBranch(pool, xid, XaBranch.State.ACTIVE, XaSession.NO_RECEIPT);
  }

  private XaPool pool() {
    XaPool pool = new XaPool(driver(XADataSource.class), "db");
    pool.start(new XaPool.Settings(1, Duration.ZERO, true));
    return pool;
  }

  /** jOOQ and JDBI throw such exceptions, and Derby keeps the locks of a closed connection. */
  @Test
  void aBranchIsRolledBackAfterAnUncheckedException() throws Exception {
    XaBranch branch = branch(pool());
    assertThatThrownBy(() -> branch.run(true, it -> List.of().get(0)))
        .isInstanceOf(IndexOutOfBoundsException.class);
    branch.end(false);
    assertThat(reached).endsWith("end", "rollback", "close");
  }

  @Test
  void aDeadConnectionLeavesThePoolEvenIfItsDriverCallsItValid() throws Exception {
    XaPool pool = pool();
    pool.giveBack(pool.open());
    XaBranch branch = branch(pool);
    assertThatThrownBy(() -> branch.run(true, it -> it.createStatement().executeBatch()))
        .isInstanceOfSatisfying(
            TxException.class,
            e -> assertThat(e.reason()).isEqualTo(TxException.Reason.UNAVAILABLE));
    branch.end(false);
    assertThat(pool.takeIdle()).isEmpty();
  }

  @Test
  void hsqldbTakesOnlyWhatIsKnownToBeSafeWithOrWithoutSemicolons() throws SQLException {
    product = "HSQL Database Engine";
    for (String sql :
        List.of(
            "checkpoint",
            "set database sql names false",
            "insert into t values (1) commit",
            "delete from t\nrollback",
            "select * from t create table u (n int)")) {
      assertRefused(it -> it.createStatement().execute(sql), "execute");
    }
    for (String sql :
        List.of(
            "select created, truncate(n, 2), t.commit, 'drop' from t",
            "declare local temporary table u (n int) on commit delete rows")) {
      assertThat(lend().connection().createStatement().execute(sql)).isTrue();
    }
  }

  @Test
  void h2TakesOnlyWhatIsKnownToBeSafeAndIsAskedWhetherItHasEnded() throws SQLException {
    product = "H2";
    assertRefused(it -> it.createStatement().execute("set mode mysql"), "execute");
    LentConnection lent = lend();
    assertThat(lent.hasEndedEarly()).isFalse();
    transaction = "2";
    assertThat(lent.hasEndedEarly()).isTrue();
  }
}
