package dev.troupe.tx.xa;

import dev.troupe.tx.TxException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to a database, and what H2 and PostgreSQL do beside XA. */
public final class XaSession implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(XaSession.class);

  public static final long NO_RECEIPT = 0;

  private static final String H2_ADMIN_REQUIRED = "90040";

  /** The class of SQL states for a deadlock, and for a failure to serialize. */
  private static final String ROLLED_BACK = "40";

  /** The class of SQL states for a connection that is closed or has failed. */
  private static final String DISCONNECTED = "08";

  private static final String INSUFFICIENT_PRIVILEGE = "42501";
  private static final String INVALID_PARAMETER = "22023";
  private static final String POSTGRESQL_XA = "org.postgresql.xa.PGXAConnection";
  private static final String RECEIPT = "select txid_current()";
  private static final int FIRST_POSTGRESQL_WITH_STATUS = 10;
  private static final int PROBE_SECONDS = 10;

  private final XAConnection connection;
  private final Connection statements;
  private final XAResource xa;
  private final String product;
  private final boolean usesSql;

  /** Whether it has seen the database list a branch that it had prepared. */
  boolean lists;

  private XaSession(XAConnection connection) throws SQLException {
    this.connection = connection;
    this.statements = connection.getConnection();
    this.xa = connection.getXAResource();
    this.product = statements.getMetaData().getDatabaseProductName();
    this.usesSql = POSTGRESQL_XA.equals(xa.getClass().getName()) && givesReceipts();
  }

  public static XaSession open(XADataSource source) throws SQLException {
    XAConnection connection = source.getXAConnection();
    try {
      return new XaSession(connection);
    } catch (SQLException | RuntimeException e) {
      close(connection);
      throw e;
    }
  }

  public Connection statements() {
    return statements;
  }

  public XAResource xa() {
    return xa;
  }

  boolean isAlive() {
    try {
      return statements.isValid(PROBE_SECONDS);
    } catch (SQLException e) {
      return false;
    }
  }

  /**
   * Whether a branch begins and prepares by SQL, in two round trips fewer than by the driver's XA.
   * A wrapper around the driver's {@link XAResource} gets all its calls.
   */
  boolean usesSql() {
    return usesSql;
  }

  void start(Xid xid) throws SQLException, XAException {
    if (usesSql) {
      statements.setAutoCommit(false); // the driver sends BEGIN with the first statement
    } else {
      xa.start(xid, XAResource.TMNOFLAGS);
    }
  }

  /**
   * Returns the {@link #receipt}. The branch gets the name by which the driver lists and ends it.
   */
  long prepareBySql(Xid xid) throws SQLException {
    Base64.Encoder base64 = Base64.getEncoder();
    String name =
        String.join(
            "_",
            Integer.toString(xid.getFormatId()),
            base64.encodeToString(xid.getGlobalTransactionId()),
            base64.encodeToString(xid.getBranchQualifier()));
    long receipt;
    try (Statement both = statements.createStatement()) {
      both.execute(RECEIPT + "; prepare transaction '" + name + "'");
      receipt = receiptIn(both.getResultSet());
    }
    statements.setAutoCommit(true);
    return receipt;
  }

  /** Ends a branch that was never prepared. False if only closing the connection can do that. */
  boolean rollBack(Xid active) {
    try {
      if (usesSql) {
        statements.rollback();
        statements.setAutoCommit(true);
      } else {
        try {
          xa.end(active, XAResource.TMSUCCESS);
        } finally {
          xa.rollback(active); // a deadlock's victim fails at its end, and is kept until this call
        }
      }
      return true;
    } catch (SQLException | XAException | RuntimeException e) {
      return false;
    }
  }

  public List<BranchXid> prepared(String site) throws XAException {
    Xid[] all = xa.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    return Stream.ofNullable(all)
        .flatMap(Stream::of)
        .flatMap(xid -> BranchXid.parse(xid, site).stream())
        .toList();
  }

  /** The prepared branch of the same transaction, whatever its mark. */
  Optional<BranchXid> find(BranchXid like) throws XAException {
    return prepared(like.site()).stream().filter(xid -> xid.id().equals(like.id())).findAny();
  }

  boolean isH2() {
    return "H2".equals(product);
  }

  boolean isHsqldb() {
    return "HSQL Database Engine".equals(product);
  }

  boolean isPostgreSql() {
    return "PostgreSQL".equals(product);
  }

  /** Null while H2's open transaction has changed nothing. */
  String h2Transaction() throws SQLException {
    return query("SELECT TRANSACTION_ID()");
  }

  /** H2 lets any user prepare, and shows all but administrators an empty list of branches. */
  public void requireRightToRecover() throws SQLException {
    if (!isH2()) {
      return;
    }
    // Any other user sees only its own row.
    String admin =
        statements.getMetaData().getDatabaseMajorVersion() < 2 ? "ADMIN = 'true'" : "IS_ADMIN";
    if (query("SELECT 1 FROM INFORMATION_SCHEMA.USERS WHERE " + admin) == null) {
      throw unrecoverable(
          "H2 lists and ends prepared transactions only for a user with admin rights"
              + " (ALTER USER ... ADMIN TRUE)");
    }
  }

  static TxException unrecoverable(String why) {
    return new TxException(
        TxException.Reason.REFUSED,
        "the database's branches could not be recovered after a crash: " + why);
  }

  public static boolean isRolledBack(Throwable failure) {
    return TxException.sqlStates(failure).anyMatch(state -> state.startsWith(ROLLED_BACK));
  }

  static boolean isDisconnected(Throwable failure) {
    return TxException.sqlStates(failure).anyMatch(state -> state.startsWith(DISCONNECTED));
  }

  static boolean isDenied(XAException failure) {
    return TxException.sqlStates(failure)
        .anyMatch(Set.of(H2_ADMIN_REQUIRED, INSUFFICIENT_PRIVILEGE)::contains);
  }

  /**
   * The database's own number of the open transaction, if it can tell later how that has ended.
   * PostgreSQL rolls a failed transaction back at its prepare, in silence; either query fails then.
   */
  long receipt() throws SQLException {
    if (givesReceipts()) {
      try (PreparedStatement ask = statements.prepareStatement(RECEIPT);
          ResultSet row = ask.executeQuery()) {
        return receiptIn(row);
      }
    }
    statements.getSchema();
    return NO_RECEIPT;
  }

  private boolean givesReceipts() throws SQLException {
    return isPostgreSql()
        && statements.getMetaData().getDatabaseMajorVersion() >= FIRST_POSTGRESQL_WITH_STATUS;
  }

  private static long receiptIn(ResultSet row) throws SQLException {
    return row.next() ? Long.parseLong(row.getString(1)) : NO_RECEIPT;
  }

  /** Whether the transaction has committed; empty if the database cannot tell. */
  Optional<Boolean> hasCommitted(long receipt) throws SQLException {
    if (receipt == NO_RECEIPT) {
      return Optional.empty();
    }
    String status;
    try {
      status = query("select txid_status(" + receipt + ")");
    } catch (SQLException e) {
      if (INVALID_PARAMETER.equals(e.getSQLState())) {
        return Optional.of(false); // a number of the future: the database was set back
      }
      throw e;
    }
    if ("in progress".equals(status)) {
      throw new SQLException("the transaction " + receipt + " is open, but not listed as prepared");
    }
    return Optional.ofNullable(status).map("committed"::equals);
  }

  private String query(String sql) throws SQLException {
    try (Statement statement = statements.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getString(1) : null;
    }
  }

  /**
   * Most databases roll back what is not prepared, and H2 also what this session has prepared.
   * Derby keeps an open branch with its locks.
   */
  @Override
  public void close() {
    close(connection);
  }

  private static void close(XAConnection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      LOG.debug("a connection was broken before it was closed", e);
    }
  }
}
