package dev.troupe.tx;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.troupe.testing.Await;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.Committed;
import dev.troupe.tx.protocol.TxEvent.Started;
import dev.troupe.tx.xa.BranchXid;
import dev.troupe.tx.xa.BranchXidTest;
import dev.troupe.tx.xa.XaBranch;
import dev.troupe.tx.xa.XaPool;
import dev.troupe.tx.xa.XaSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What holds with any real database. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public abstract class XaContract {
  public static final String SALE = "insert into sales values (1)";

  @TempDir Path folder;

  private final List<Shop> shops = new ArrayList<>();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final Logger coordinatorLog = (Logger) LoggerFactory.getLogger(Coordinator.class);
  private final AppenderBase<ILoggingEvent> listener =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            errors.add(event.getFormattedMessage());
          }
        }
      };

  public abstract XADataSource source();

  /** Whether the database can tell how a branch has ended. */
  public abstract boolean tells();

  /** Ends the sessions of an application that has died, as far as they matter. */
  public abstract void dropSessions() throws SQLException;

  @BeforeEach
  void createTable() throws SQLException {
    sql("drop table if exists sales; create table sales (n int)");
    listener.start();
    coordinatorLog.addAppender(listener);
  }

  @AfterEach
  void stopShops() throws SQLException {
    shops.forEach(Shop::stop);
    coordinatorLog.detachAppender(listener);
    endByHand(false);
    dropSessions();
  }

  Shop shop(String journal, XADataSource source) {
    Shop shop = new Shop(folder.resolve(journal), source);
    shops.add(shop);
    return shop;
  }

  public Shop start(XADataSource source) {
    return shop("journal", source).startCoordinator().startLedger();
  }

  /** The transaction has committed, and the database's branch is prepared until the gate opens. */
  public Shop startWithDecidedSale(CompletableFuture<?> gate) {
    Shop shop = start(source());
    shop.aroundCommit = commit -> gate.thenCompose(open -> commit.get());
    shop.run(SALE).join();
    return shop;
  }

  void crash(Shop shop) throws SQLException {
    shop.stop();
    dropSessions();
  }

  @Test
  void aBranchRolledBackByHandIsAHeuristicOutcomeUntilItIsDismissed() throws Exception {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Shop first = startWithDecidedSale(gate);
    TxId id = first.prepared.join();
    assertThat(endByHand(false)).isOne();
    gate.complete(null);

    awaitSettled(first);
    assertThat(first.heuristics())
        .singleElement()
        .extracting(HeuristicOutcome::id, HeuristicOutcome::site, HeuristicOutcome::committed)
        .containsExactly(id, "ledger", true);
    assertThat(errors).singleElement().asString().contains(id + " was to commit at ledger");
    Await.until(() -> first.meters().heuristicOutcomes() == 1);
    first.run(SALE).join();
    awaitSettled(first);
    first.stop();

    Shop second = start(source());
    assertThat(second.heuristics()).extracting(HeuristicOutcome::id).containsExactly(id);
    Await.until(() -> second.meters().heuristicOutcomes() == 1);
    second.transactions.dismiss(second.setup.coordinator(), id).toCompletableFuture().join();
    assertThat(second.heuristics()).isEmpty();
    Await.until(() -> second.meters().heuristicOutcomes() == 0);
  }

  @Test
  void aBranchRolledBackByHandWhileTheCoordinatorIsAwayIsAHeuristicOutcome() throws Exception {
    crash(startWithDecidedSale(new CompletableFuture<>()));
    Shop shop = shop("journal", source()).startLedger();
    assertThat(shop.inDoubt(shop.ledger)).hasSize(1);
    endByHand(false);

    awaitSettled(shop.startCoordinator());
    assertThat(shop.heuristics()).hasSize(1);
  }

  @Test
  void aBranchRolledBackByHandWhileTheApplicationIsDownIsShown() throws Exception {
    crash(startWithDecidedSale(new CompletableFuture<>()));
    endByHand(false);

    Shop shop = start(source());
    awaitSettled(shop);
    assertThat(shop.heuristics()).hasSize(tells() ? 1 : 0);
    assertThat(shop.meters().presumedCommits()).isEqualTo(tells() ? 0 : 1);
  }

  @Test
  void aCrashBetweenCommitAndAckIsNoAlarm() throws Exception {
    Shop first = start(source());
    CompletableFuture<Object> committed = new CompletableFuture<>();
    first.aroundCommit =
        commit ->
            commit
                .get()
                .thenAccept(committed::complete)
                .thenCompose(done -> new CompletableFuture<Void>());
    first.run(SALE).join();
    committed.join();
    crash(first);

    Shop second = start(source());
    assertQuietWithSales(second, 1);
    assertThat(second.meters().presumedCommits()).isEqualTo(tells() ? 0 : 1);
  }

  @Test
  void aCommitWhoseAnswerIsLostIsNoAlarm() throws SQLException {
    AtomicBoolean lost = new AtomicBoolean();
    Driver losingOneAnswer =
        (method, arguments, real, asUsual) -> {
          Object result = asUsual.call();
          if (method.equals("commit") && !lost.getAndSet(true)) {
            throw new XAException(XAException.XAER_RMFAIL);
          }
          return result;
        };
    Shop shop = start(sourceWith(losingOneAnswer));
    shop.run(SALE).join();
    assertQuietWithSales(shop, 1);
    assertThat(lost).isTrue();
  }

  @Test
  void aBranchThatOnlyReadsIsNoAlarm() throws SQLException {
    Shop shop = start(source());
    shop.run("select * from sales").join();
    shop.transactions.run(tx -> tx.enlist(shop.ledger)).toCompletableFuture().join();
    assertQuietWithSales(shop, 0);
    assertThat(shop.meters().presumedCommits()).isZero();
  }

  @Test
  void aNoVoteNamesTheStatementThatTheBodyHasIgnored() {
    Shop shop = start(source());
    var run =
        shop.transactions.run(
            tx -> shop.execute(tx, "delete from no_such_table").exceptionally(ignored -> false));
    assertThatThrownBy(run.toCompletableFuture()::join)
        .message()
        .contains("ledger has voted No")
        .containsIgnoringCase("no_such_table");
  }

  @Test
  void statementsThatTheBodyDoesNotReturnAreCommittedWithTheOthers() throws Exception {
    Shop shop = start(source());
    shop.transactions
        .run(
            tx ->
                shop.execute(tx, SALE)
                    .thenAccept(
                        done -> shop.execute(tx, SALE).thenRun(() -> shop.execute(tx, SALE))))
        .toCompletableFuture()
        .join();
    assertQuietWithSales(shop, 3);
  }

  @Test
  void aSecondCopyShowsTheBranchOfTheFirstAndLeavesItAlone() throws Exception {
    Shop first = startWithDecidedSale(new CompletableFuture<>());
    crash(first);

    Shop other = startImpatient("other");
    awaitTimeoutOver(other);
    assertThat(inDoubtAtLedger(other)).containsExactly(first.prepared.join());

    assertQuietWithSales(start(source()), 1);
  }

  /** Each copy scans all the time, and no time limit ends a transaction. */
  @Test
  void twoCopiesUnderLoadKeepEveryCommit() throws SQLException {
    List<Shop> copies = List.of(shop("one", source()), shop("other", source()));
    List<CompletableFuture<?>> clients = new ArrayList<>();
    for (Shop copy : copies) {
      copy.startCoordinator().startLedger().scanAllTheTime();
      for (int client = 0; client < 4; client++) {
        CompletableFuture<?> sales = copy.run(SALE);
        for (int sale = 1; sale < 10; sale++) {
          sales = sales.thenCompose(done -> copy.run(SALE));
        }
        clients.add(sales);
      }
    }
    clients.forEach(CompletableFuture::join);
    copies.forEach(XaContract::awaitSettled);
    for (Shop copy : copies) {
      assertQuietWithSales(copy, 80);
    }
  }

  @Test
  void unmarkedBranchesAreResolvedByTheirOwnCopyAndNotByANewOne() throws Exception {
    TxId decided = new TxId(1, 1, 1);
    TxId undecided = new TxId(2, 2, 1);
    Shop old = shop("journal", source());
    writeJournal(old, new Started(null), new Committed(decided, List.of(old.ledger), 0, Map.of()));
    prepareUnmarked(decided);
    prepareUnmarked(undecided);
    crash(old);

    Shop fresh = startImpatient("other");
    awaitTimeoutOver(fresh);
    assertThat(inDoubtAtLedger(fresh)).containsExactly(decided, undecided);
    fresh.stop();

    Shop upgraded = startImpatient("journal");
    Await.until(() -> upgraded.database.recover().toCompletableFuture().join().isEmpty());
    assertQuietWithSales(upgraded, 1);
  }

  @Test
  void oneConnectionServesCommitsAbortsAndFailedStatements() throws Exception {
    XaPool pool = pool(1);
    XaBranch first = sale(pool, 1, true);
    first.prepare();
    first.end(true);
    XaSession session = pool.takeIdle().orElseThrow();
    pool.giveBack(session);
    Connection real = session.statements();
    sale(pool, 2, true).end(false);
    XaBranch prepared = sale(pool, 3, true);
    prepared.prepare();
    prepared.end(false);
    XaBranch failed = sale(pool, 4, true);
    assertThatThrownBy(() -> failed.run(true, it -> it.createStatement().execute("no statement")))
        .isInstanceOf(SQLException.class);
    failed.end(false);

    XaBranch last = sale(pool, 5, true);
    last.prepare();
    last.end(true);
    assertThat(pool.takeIdle()).containsSame(session);
    pool.giveBack(session);
    assertThat(sql("select count(*) from sales")).isEqualTo(2);
    pool.closeUnused();
    assertThat(real.isClosed()).isFalse();
    pool.closeUnused();
    assertThat(real.isClosed()).isTrue();
  }

  @Test
  void statementsCannotEndTheirBranchEvenIfTheyCatchTheRefusal() throws Exception {
    XaPool pool = pool(1);
    List<ThrowingConsumer<Connection>> slips =
        List.of(
            Connection::commit,
            Connection::rollback,
            it -> it.unwrap(Connection.class).setAutoCommit(true),
            it -> it.createStatement().getConnection().commit(),
            it -> it.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE),
            it -> it.createStatement().execute("select 1; commit"));
    for (var slip : slips) {
      XaBranch branch = sale(pool, 1, true);
      assertThatThrownBy(() -> branch.run(true, it -> catchThrowable(() -> slip.accept(it))))
          .hasMessageContaining("the coordinator ends");
      assertThatThrownBy(branch::prepare).isInstanceOf(SQLException.class);
      branch.end(false);
      assertThat(sql("select count(*) from sales")).isZero();
    }
    pool.stop();
  }

  @Test
  void aBlockingBodyMayCloseItsConnectionAndUseSavepoints() throws Exception {
    Shop shop = start(source());
    XaDatabase.Statements<Boolean> undone =
        connection -> {
          Savepoint before = connection.setSavepoint();
          connection.createStatement().execute(SALE);
          connection.rollback(before);
          return true;
        };
    XaDatabase.Statements<Boolean> closing =
        connection -> {
          try (connection) {
            return connection.createStatement().execute(SALE);
          }
        };
    for (var both : List.of(List.of(undone), List.of(closing, undone, closing))) {
      shop.transactions
          .runBlocking(
              tx -> {
                for (var statements : both) {
                  shop.database.execute(tx, statements);
                }
                return true;
              })
          .toCompletableFuture()
          .join();
    }
    assertQuietWithSales(shop, 2);
  }

  @Test
  void aTransactionReachesNoLaterOneByItsConnectionOrItsSettings() throws Exception {
    XaPool pool = pool(1);
    XaBranch first = sale(pool, 1, true);
    Connection kept = first.run(true, connection -> connection);
    first.end(false);
    assertThatThrownBy(kept::createStatement).hasMessageContaining("has ended");

    XaBranch changing = branch(pool, 2);
    int usual = changing.run(true, Connection::getHoldability);
    changing.run(
        true,
        connection -> {
          connection.setHoldability(
              usual == ResultSet.HOLD_CURSORS_OVER_COMMIT
                  ? ResultSet.CLOSE_CURSORS_AT_COMMIT
                  : ResultSet.HOLD_CURSORS_OVER_COMMIT);
          return true;
        });
    changing.end(false);
    XaBranch next = branch(pool, 3);
    assertThat(next.run(true, Connection::getHoldability)).isEqualTo(usual);
    next.end(false);
    pool.stop();
  }

  @Test
  void aFullPoolKeepsAQuarterForTransactionsThatHoldSomethingElsewhere() throws Exception {
    XaPool pool = pool(4);
    List<XaBranch> open =
        new ArrayList<>(List.of(sale(pool, 1, true), sale(pool, 2, true), sale(pool, 3, true)));
    assertBusy(pool, true);
    open.add(sale(pool, 4, false));
    assertBusy(pool, false);

    open.remove(0).end(false);
    open.add(sale(pool, 5, true));
    pool.stop();
    for (XaBranch branch : open) {
      branch.end(false);
    }
    assertThat(pool.takeIdle()).isEmpty();
  }

  @Test
  void connectionsThatBrokeWhileIdleCostNoTransaction() throws SQLException {
    Shop shop = start(source());
    shop.run(SALE).join();
    awaitSettled(shop);
    dropSessions();
    shop.run(SALE).join();
    assertQuietWithSales(shop, 2);
  }

  private XaPool pool(int connections) {
    XaPool pool = new XaPool(source(), "ledger");
    pool.start(new XaPool.Settings(connections, Duration.ZERO, true));
    return pool;
  }

  private static XaBranch branch(XaPool pool, int number) {
    BranchXid xid = new BranchXid(1, new TxId(1, number, 1), "ledger");
    return new XaBranch(pool, xid, XaBranch.State.ACTIVE, XaSession.NO_RECEIPT);
  }

  private static XaBranch sale(XaPool pool, int number, boolean isFirst)
      throws SQLException, XAException {
    XaBranch branch = branch(pool, number);
    branch.run(isFirst, connection -> connection.createStatement().execute(SALE));
    return branch;
  }

  private static void assertBusy(XaPool pool, boolean isFirst) {
    assertThatThrownBy(() -> sale(pool, 0, isFirst))
        .hasMessageContaining("troupe.tx.pool.max-connections")
        .isInstanceOfSatisfying(
            TxException.class,
            busy -> assertThat(busy.reason()).isEqualTo(TxException.Reason.BUSY));
  }

  /** Its ledger scans every 50 ms, and waits no longer than that for a branch's owner. */
  private Shop startImpatient(String journal) {
    Shop shop = shop(journal, source()).startCoordinator();
    shop.heuristics(); // the coordinator answers
    return shop.startLedger("troupe.tx { time-limit = 50ms, vote-timeout = 50ms }");
  }

  private static void awaitTimeoutOver(Shop shop) {
    Await.until(() -> shop.scans.get() > 6);
  }

  private static List<TxId> inDoubtAtLedger(Shop shop) {
    return shop.inDoubt(shop.ledger).stream().map(Unfinished::id).toList();
  }

  public void assertQuietWithSales(Shop shop, int sales) throws SQLException {
    awaitSettled(shop);
    assertThat(sql("select count(*) from sales")).isEqualTo(sales);
    assertThat(shop.heuristics()).isEmpty();
    assertThat(errors).isEmpty();
    assertThat(endByHand(false)).as("branches left prepared").isZero();
  }

  public static void awaitSettled(Shop shop) {
    Await.until(
        () ->
            shop.inDoubt(shop.setup.coordinator()).isEmpty()
                && shop.inDoubt(shop.ledger).isEmpty());
  }

  /** Ends all prepared branches as an administrator would, and counts them. */
  public int endByHand(boolean commit) throws SQLException {
    try (XaSession session = XaSession.open(source())) {
      int ended = 0;
      for (Xid xid : session.xa().recover(XAResource.TMSTARTRSCAN)) {
        session.xa().recover(XAResource.TMSTARTRSCAN); // H2 wants one before each rollback
        if (commit) {
          session.xa().commit(xid, false);
        } else {
          session.xa().rollback(xid);
        }
        ended++;
      }
      return ended;
    } catch (XAException e) {
      throw new SQLException(e);
    }
  }

  public int sql(String text) throws SQLException {
    try (XaSession session = XaSession.open(source());
        Statement statement = session.statements().createStatement()) {
      ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
      return rows != null && rows.next() ? rows.getInt(1) : -1;
    }
  }

  /** As release 0.2 did. The connection stays open, as closing it would roll back in H2. */
  private void prepareUnmarked(TxId id) throws SQLException, XAException {
    XAConnection connection = source().getXAConnection();
    Connection statements = connection.getConnection();
    Xid xid =
        new BranchXidTest.Raw(
            0x54727832, id.toString().getBytes(US_ASCII), "ledger".getBytes(US_ASCII));
    connection.getXAResource().start(xid, XAResource.TMNOFLAGS);
    statements.createStatement().execute(SALE);
    connection.getXAResource().end(xid, XAResource.TMSUCCESS);
    connection.getXAResource().prepare(xid);
  }

  private static void writeJournal(Shop shop, TxEvent... events) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    var writer =
        new EventSourcedBehavior<String, TxEvent, String>(
            PersistenceId.ofUniqueId("tx-coordinator")) {
          @Override
          public String emptyState() {
            return "";
          }

          @Override
          public CommandHandler<String, TxEvent, String> commandHandler() {
            return (state, go) ->
                Effect().persist(List.of(events)).thenRun(() -> written.complete(null));
          }

          @Override
          public EventHandler<String, TxEvent> eventHandler() {
            return (state, event) -> state;
          }
        };
    shop.system.systemActorOf(writer, "writer", Props.empty()).tell("go");
    written.join();
  }

  /** Stands for one call of a driver's {@link XAResource}. */
  public interface Driver {
    Object call(String method, Object[] arguments, XAResource real, Callable<Object> asUsual)
        throws Exception;
  }

  /** The real database, behind a driver that behaves otherwise. */
  public XADataSource sourceWith(Driver driver) {
    return wrap(XADataSource.class, source(), driver);
  }

  private static <T> T wrap(Class<T> type, Object real, Driver driver) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          Callable<Object> asUsual = () -> method.invoke(real, arguments);
          try {
            if (type == XAResource.class) {
              return driver.call(method.getName(), arguments, (XAResource) real, asUsual);
            }
            return method.getName().startsWith("getXA")
                ? wrap(method.getReturnType(), asUsual.call(), driver)
                : asUsual.call();
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(
        Proxy.newProxyInstance(XaContract.class.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
