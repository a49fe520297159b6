package dev.troupe.tx;

import dev.troupe.tx.client.Attempt;
import dev.troupe.tx.xa.BranchXid;
import dev.troupe.tx.xa.XaBranch;
import dev.troupe.tx.xa.XaBranch.State;
import dev.troupe.tx.xa.XaPool;
import dev.troupe.tx.xa.XaSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import org.apache.pekko.annotation.InternalApi;

/**
 * A database as a {@link Resource}, by its driver's {@link XAResource}. Any thread may call.
 *
 * <p>A resource that wraps it returns the very list of {@link #recover}, by which the participant
 * knows it, and lets the failures of the other methods through.
 *
 * <p>With a copy of that list the Xids lack the coordinator's identity, and the participant takes
 * all such branches of its name for its own.
 */
public final class XaDatabase implements Resource {

  /**
   * Statements of a transaction. The connection refuses whatever would commit or roll back, and
   * serves other transactions afterwards.
   */
  public interface Statements<T> {
    T run(Connection connection) throws SQLException;
  }

  @InternalApi public final XaPool pool;

  private final Site site;
  private final Executor blocking;
  private final Map<TxId, XaBranch> branches = new ConcurrentHashMap<>();
  private final Map<TxId, Integer> executing = new ConcurrentHashMap<>();
  private final Map<TxId, CompletableFuture<Void>> lastStatements = new ConcurrentHashMap<>();
  private volatile long mark = BranchXid.UNMARKED;

  /** {@code blocking} needs a thread for each transaction, as one may wait for another's commit. */
  public XaDatabase(Site site, XADataSource source, Executor blocking) {
    this.site = site;
    this.pool = new XaPool(source, site.name());
    this.blocking = blocking;
  }

  /** Enlists the database, and runs statements. If they fail, the transaction cannot commit. */
  public <T> CompletionStage<T> execute(Transaction transaction, Statements<T> statements) {
    if (transaction instanceof Attempt attempt) {
      CompletionStage<Void> enlisted = attempt.join(site);
      return attempt.including(
          execute(attempt.id(), enlisted, !attempt.usesSeveralSites(), statements));
    }
    return execute(transaction.id(), transaction.enlist(site), true, statements);
  }

  /** Does the same in a blocking body, and waits for the statements. */
  public <T> T execute(BlockingTransaction transaction, Statements<T> statements)
      throws SQLException {
    try {
      return transaction.await(tx -> execute(tx, statements));
    } catch (CompletionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw e;
    }
  }

  private <T> CompletionStage<T> execute(
      TxId id, CompletionStage<Void> enlisted, boolean isFirst, Statements<T> statements) {
    executing.merge(id, 1, Integer::sum);
    return enlisted
        .thenCompose(done -> runInOrder(id, isFirst, statements))
        .whenComplete(
            (result, failure) ->
                executing.compute(id, (same, count) -> count == 1 ? null : count - 1));
  }

  /**
   * A transaction has one connection. Statements that wait for it take no thread, or they could use
   * up those that another transaction needs for its commit.
   */
  private <T> CompletionStage<T> runInOrder(TxId id, boolean isFirst, Statements<T> statements) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    CompletableFuture<Void> earlier = lastStatements.put(id, ended);
    return (earlier != null ? earlier : CompletableFuture.<Void>completedFuture(null))
        .thenCompose(free -> call(() -> branch(id).run(isFirst, statements::run)))
        .whenComplete(
            (result, failure) -> {
              lastStatements.remove(id, ended);
              ended.complete(null);
            });
  }

  @Override
  public void begin(TxId id) {
    branches.put(id, newBranch(id, State.ACTIVE, XaSession.NO_RECEIPT));
  }

  @Override
  public CompletionStage<Boolean> prepare(TxId id) {
    return executing.containsKey(id)
        ? CompletableFuture.failedFuture(
            new IllegalStateException("the body has not waited for its statements"))
        : call(() -> branch(id).prepare());
  }

  @Override
  public CompletionStage<?> commit(TxId id) {
    return end(id, true);
  }

  @Override
  public CompletionStage<?> abort(TxId id) {
    return end(id, false);
  }

  @Override
  public CompletionStage<List<TxId>> recover() {
    return call(
        () -> {
          pool.closeUnused();
          try (XaSession session = pool.open()) {
            session.requireRightToRecover();
            return new XaScan(this, session.prepared(site.name()), mark);
          }
        });
  }

  /** The identity of the coordinator, for the branches that begin from here on. */
  @InternalApi
  public void markWith(long identity) {
    mark = identity;
  }

  @InternalApi
  public long receipt(TxId id) {
    return branch(id).receipt();
  }

  /** Tells the database of a branch that an earlier incarnation has prepared. */
  @InternalApi
  public void expect(TxId id, boolean seenPrepared, long receipt) {
    branches.putIfAbsent(id, newBranch(id, seenPrepared ? State.PREPARED : State.UNKNOWN, receipt));
  }

  /** For a branch with a heuristic outcome, once that is on record elsewhere. */
  @InternalApi
  public CompletionStage<?> forget(TxId id) {
    return call(
        () -> {
          branch(id).forget();
          return branches.remove(id);
        });
  }

  private CompletionStage<XaBranch.Ending> end(TxId id, boolean commit) {
    expect(id, false, XaSession.NO_RECEIPT);
    return call(
        () -> {
          XaBranch.Ending ending = branch(id).end(commit);
          branches.remove(id);
          return ending;
        });
  }

  private XaBranch branch(TxId id) {
    XaBranch known = branches.get(id);
    return known != null ? known : newBranch(id, State.UNKNOWN, XaSession.NO_RECEIPT);
  }

  private XaBranch newBranch(TxId id, State state, long receipt) {
    return new XaBranch(pool, new BranchXid(mark, id, site.name()), state, receipt);
  }

  private <T> CompletionStage<T> call(Callable<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.call();
          } catch (Exception e) {
            throw new CompletionException(
                XaSession.isRolledBack(e)
                    ? new TxException(
                        TxException.Reason.CONFLICT, site.name() + ": " + TxException.describe(e))
                    : e);
          }
        },
        blocking);
  }
}
