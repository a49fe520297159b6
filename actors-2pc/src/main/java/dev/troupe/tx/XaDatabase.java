package dev.troupe.tx;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A database as a {@link Resource}, by its driver's {@link XAResource}. Any thread may call. */
public final class XaDatabase implements Resource {
  private static final Logger LOG = LoggerFactory.getLogger(XaDatabase.class);

  /** Sets our transactions apart from those of other transaction managers. */
  private static final int FORMAT = 0x54727832;

  /** The class of SQL states for a deadlock, and for a failure to serialize. */
  private static final String ROLLED_BACK = "40";

  private static final int PROBE_SECONDS = 10;

  /** Statements of a transaction. They neither commit nor close the connection. */
  public interface Statements<T> {
    T run(Connection connection) throws SQLException;
  }

  private final Site site;
  private final XADataSource source;
  private final Executor blocking;
  private final Map<TxId, XaBranch> branches = new ConcurrentHashMap<>();
  private final Map<TxId, Integer> executing = new ConcurrentHashMap<>();

  /** {@code blocking} needs a thread for each transaction, as one may wait for another's commit. */
  public XaDatabase(Site site, XADataSource source, Executor blocking) {
    this.site = site;
    this.source = source;
    this.blocking = blocking;
  }

  /** Enlists the database, and runs statements. If they fail, the transaction cannot commit. */
  public <T> CompletionStage<T> execute(Transaction transaction, Statements<T> statements) {
    TxId id = transaction.id();
    CompletionStage<Void> enlisted = transaction.enlist(site);
    executing.merge(id, 1, Integer::sum);
    return enlisted
        .thenCompose(done -> call(() -> branch(id).run(statements)))
        .whenComplete(
            (result, failure) ->
                executing.compute(id, (same, count) -> count == 1 ? null : count - 1));
  }

  @Override
  public void begin(TxId id) {
    branches.put(id, new XaBranch(id, true));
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
    return call(() -> branch(id).end(true));
  }

  @Override
  public CompletionStage<?> abort(TxId id) {
    return call(() -> branch(id).end(false));
  }

  @Override
  public CompletionStage<List<TxId>> recover() {
    return call(
        () -> {
          XAConnection connection = source.getXAConnection();
          try {
            return inDoubt(connection.getXAResource());
          } finally {
            close(connection);
          }
        });
  }

  private List<TxId> inDoubt(XAResource database) throws XAException {
    return Stream.of(database.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
        .filter(
            xid ->
                xid.getFormatId() == FORMAT
                    && Arrays.equals(xid.getBranchQualifier(), ascii(site.name())))
        .map(xid -> TxId.parse(new String(xid.getGlobalTransactionId(), StandardCharsets.US_ASCII)))
        .toList();
  }

  private XaBranch branch(TxId id) {
    return branches.getOrDefault(id, new XaBranch(id, false));
  }

  private <T> CompletionStage<T> call(Callable<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.call();
          } catch (Exception e) {
            boolean conflict = isConflict(e);
            throw new CompletionException(
                conflict
                    ? new TxException(
                        TxException.Reason.CONFLICT, site.name() + ": " + e.getMessage())
                    : e);
          }
        },
        blocking);
  }

  private static boolean isConflict(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(
            cause ->
                cause instanceof SQLException sql
                    && String.valueOf(sql.getSQLState()).startsWith(ROLLED_BACK));
  }

  private static void close(XAConnection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      LOG.debug("a connection was broken before it was closed", e);
    }
  }

  private static byte[] ascii(Object text) {
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** One transaction in the database, on a connection of its own. */
  private final class XaBranch implements Xid {
    private final TxId id;
    private boolean usable;
    private boolean prepared;
    private XAConnection connection;
    private Connection statements;

    XaBranch(TxId id, boolean usable) {
      this.id = id;
      this.usable = usable;
    }

    synchronized <T> T run(Statements<T> work) throws SQLException, XAException {
      if (!usable) {
        throw new TxException(
            TxException.Reason.REFUSED, id + " has failed or ended at " + site.name());
      }
      usable = false;
      if (connection == null) {
        connection = source.getXAConnection();
        statements = connection.getConnection();
        connection.getXAResource().start(this, XAResource.TMNOFLAGS);
      }
      T result = work.run(statements);
      usable = true;
      return result;
    }

    synchronized boolean prepare() throws SQLException, XAException {
      boolean yes = usable;
      usable = false;
      if (yes && connection != null) {
        // PostgreSQL rolls a failed transaction back at its prepare, in silence; this query fails.
        statements.getSchema();
        connection.getXAResource().end(this, XAResource.TMSUCCESS);
        prepared = connection.getXAResource().prepare(this) == XAResource.XA_OK;
      }
      return yes;
    }

    /** Closing a connection rolls back what is not prepared, and in H2 also what is. */
    synchronized TxId end(boolean commit) throws SQLException, XAException {
      usable = false;
      if (connection != null && !(prepared && statements.isValid(PROBE_SECONDS))) {
        close(connection);
        connection = null;
      }
      if (connection == null) {
        prepared = false;
        connection = source.getXAConnection();
        branches.put(id, this);
      }
      XAResource database = connection.getXAResource();
      if (inDoubt(database).contains(id)) {
        if (commit) {
          database.commit(this, false);
        } else {
          database.rollback(this);
        }
      }
      branches.remove(id);
      close(connection);
      return id;
    }

    @Override
    public int getFormatId() {
      return FORMAT;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return ascii(id);
    }

    @Override
    public byte[] getBranchQualifier() {
      return ascii(site.name());
    }
  }
}
