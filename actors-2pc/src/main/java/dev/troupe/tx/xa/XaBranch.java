package dev.troupe.tx.xa;

import dev.troupe.tx.TxException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** One transaction in a database, which has a connection until it ends. Its methods block. */
public final class XaBranch {

  /** Statements that run on the branch's connection. */
  public interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  private static final String ENDED_EARLY =
      "a stored function has committed or rolled back the branch before its end";

  public enum State {
    ACTIVE,
    /** Has voted Yes, and has nothing to commit. */
    READ_ONLY,
    /** The database has listed it as prepared. */
    PREPARED,
    /** Perhaps prepared, perhaps ended by an earlier incarnation. */
    UNKNOWN
  }

  public enum Ending {
    AS_TOLD,
    /** Gone, after a commit whose answer nobody has. */
    PRESUMED_COMMITTED
  }

  private final XaPool pool;
  private BranchXid xid;
  private State state;
  private volatile long receipt;
  private XaSession session;
  private boolean preparedInSession;
  private boolean usable;
  private Exception failure;
  private HeuristicException heuristic;

  /** Null unless the session is the one in which the statements have run. */
  private LentConnection lent;

  /** Frees its place in the pool. */
  private Runnable leave = () -> {};

  /** Whether the session has been idle in the pool. */
  private boolean reused;

  /** Whether the branch has ended in its session without an error. */
  private boolean clean;

  /** Whether a commit or rollback of ours may have taken effect without an answer. */
  private boolean unanswered;

  /** Whether the database keeps a heuristic decision until it is told to forget. */
  private boolean remembered;

  public XaBranch(XaPool pool, BranchXid xid, State state, long receipt) {
    this.pool = pool;
    this.xid = xid;
    this.state = state;
    this.receipt = receipt;
    this.usable = state == State.ACTIVE;
  }

  public long receipt() {
    return receipt;
  }

  public synchronized <T> T run(boolean isFirst, Work<T> work) throws SQLException, XAException {
    if (!usable) {
      throw new TxException(
          TxException.Reason.REFUSED, xid.id() + " has failed or ended at " + xid.site());
    }
    usable = false;
    try {
      if (session == null) {
        start(isFirst);
      }
      T result = work.run(lent.connection());
      lent.requireUnspoiled();
      usable = true;
      return result;
    } catch (SQLException | XAException | RuntimeException e) {
      failure = e;
      failIfBroken(e);
      throw e;
    }
  }

  private void start(boolean isFirst) throws SQLException, XAException {
    leave = pool.admit(isFirst);
    Optional<XaSession> idle = pool.takeIdle();
    reused = idle.isPresent();
    session = reused ? idle.get() : pool.open();
    lent = new LentConnection(session);
    session.start(xid);
  }

  /** A restart of the database breaks all idle connections. The next attempt gets a new one. */
  private void failIfBroken(Exception cause) {
    if (reused && (lent.isDisconnected() || !session.isAlive())) {
      pool.closeIdle();
      TxException broken =
          new TxException(
              TxException.Reason.UNAVAILABLE,
              xid.site() + " has lost its connection: " + TxException.describe(cause));
      failure = broken;
      throw broken;
    }
  }

  public synchronized boolean prepare() throws SQLException, XAException {
    if (failure instanceof TxException own && own.reason().passes()) {
      throw own;
    } else if (failure != null) {
      throw new SQLException("a statement has failed", failure);
    } else if (!usable) {
      return false;
    }
    usable = false;
    if (session == null) {
      state = State.READ_ONLY;
      return true;
    }
    try {
      prepareInSession();
    } catch (SQLException | XAException e) {
      failIfBroken(e);
      throw e;
    }
    return true;
  }

  private void prepareInSession() throws SQLException, XAException {
    lent.requireUnspoiled();
    if (lent.hasEndedEarly()) {
      throw new SQLException(ENDED_EARLY);
    }
    int vote = XAResource.XA_OK;
    if (session.usesSql()) {
      state = State.UNKNOWN;
      receipt = session.prepareBySql(xid);
    } else {
      receipt = session.receipt();
      session.xa().end(xid, XAResource.TMSUCCESS);
      state = State.UNKNOWN;
      vote = session.xa().prepare(xid);
    }
    // The list counts, not the vote. PostgreSQL's driver says XA_RDONLY of a branch that it has
    // prepared, and H2 says XA_OK of one without changes, which it does not keep. PostgreSQL keeps
    // every branch with a receipt, so there one look for each connection is enough.
    if ((hasReceipt() && session.lists) || session.find(xid).isPresent()) {
      state = State.PREPARED;
      preparedInSession = true;
      session.lists = true;
    } else if (vote == XAResource.XA_RDONLY || session.isH2()) {
      session.requireRightToRecover();
      state = State.READ_ONLY;
    } else {
      throw XaSession.unrecoverable("it does not list a branch that it has prepared");
    }
  }

  private boolean hasReceipt() {
    return receipt != XaSession.NO_RECEIPT;
  }

  /** Throws a {@link HeuristicException} if somebody else has ended the branch. */
  public synchronized Ending end(boolean commit) throws SQLException, XAException {
    boolean isInStep = usable || failure instanceof SQLException;
    usable = false;
    if (heuristic != null) {
      throw heuristic;
    } else if (state == State.ACTIVE && lent != null && lent.hasEndedEarly()) {
      heuristic = new HeuristicException(ENDED_EARLY);
      release();
      throw heuristic;
    } else if (state == State.ACTIVE && !commit && session != null && isInStep) {
      clean = session.rollBack(xid);
    } else if (state == State.ACTIVE && !commit && session != null && !session.isPostgreSql()) {
      // Closing is not enough everywhere. PostgreSQL's driver would wait for an abandoned COPY.
      session.rollBack(xid);
    }
    boolean nothingPrepared = state == State.READ_ONLY || (state == State.ACTIVE && !commit);
    try {
      Ending ending = nothingPrepared ? Ending.AS_TOLD : endPrepared(commit);
      forget();
      return ending;
    } catch (HeuristicException e) {
      heuristic = e;
      release();
      throw e;
    }
  }

  private Ending endPrepared(boolean commit) throws SQLException, XAException {
    // With a receipt an error can be judged afterwards, so the first try needs no look before it.
    boolean atOnce = preparedInSession && hasReceipt() && !unanswered;
    if (!atOnce) {
      connect();
    }
    // H2 also needs this scan: without it a new session's rollback succeeds and does nothing.
    Optional<BranchXid> listed = atOnce ? Optional.of(xid) : session.find(xid);
    // A branch that was never listed may be prepared all the same, so it gets its rollback.
    if (listed.isEmpty() && !commit && state == State.PREPARED) {
      return gone(false);
    }
    xid = listed.orElse(xid);
    state = listed.isPresent() ? State.PREPARED : state;
    boolean unansweredBefore = unanswered;
    unanswered |= listed.isPresent();
    try {
      if (commit) {
        session.xa().commit(xid, false);
      } else {
        session.xa().rollback(xid);
      }
    } catch (XAException e) {
      return onError(e, commit, unansweredBefore);
    }
    clean = listed.isPresent();
    // The session that has prepared in H2 commits without an error what another has rolled back.
    return listed.isEmpty() && state == State.PREPARED ? gone(true) : Ending.AS_TOLD;
  }

  private Ending onError(XAException error, boolean commit, boolean unansweredBefore)
      throws SQLException, XAException {
    int code = error.errorCode;
    if (code >= XAException.XA_HEURMIX && code <= XAException.XA_HEURHAZ) {
      remembered = true;
      return switch (code) {
        case XAException.XA_HEURCOM -> judge(commit, true);
        case XAException.XA_HEURRB -> judge(commit, false);
        case XAException.XA_HEURMIX ->
            throw new HeuristicException("the database has committed only a part of its branch");
        default ->
            throw new HeuristicException("the database does not know how its branch has ended");
      };
    } else if (code >= XAException.XA_RBBASE && code <= XAException.XA_RBEND) {
      return judge(commit, false);
    } else if (code == XAException.XAER_RMFAIL) {
      throw error;
    }
    // Drivers differ on a missing branch: XAER_NOTA, XAER_RMERR in PostgreSQL's session that has
    // prepared it, no code at all in H2. A session that still answers has not lost our call.
    boolean stillPrepared = session.find(xid).isPresent();
    unanswered = unansweredBefore;
    if (stillPrepared || XaSession.isDenied(error)) {
      throw error;
    }
    return gone(commit);
  }

  private Ending gone(boolean commit) throws SQLException {
    if (!commit && state != State.PREPARED) {
      return Ending.AS_TOLD; // and a crash may have given its receipt to another transaction
    }
    Optional<Boolean> committed = session.hasCommitted(receipt);
    if (committed.isPresent()) {
      return judge(commit, committed.get());
    } else if (state == State.PREPARED && !unanswered) {
      throw new HeuristicException("somebody else has ended its branch, nobody knows how");
    }
    return commit ? Ending.PRESUMED_COMMITTED : Ending.AS_TOLD;
  }

  private static Ending judge(boolean commit, boolean committed) {
    if (commit != committed) {
      throw new HeuristicException("its branch was " + (committed ? "committed" : "rolled back"));
    }
    return Ending.AS_TOLD;
  }

  /** Lets the database drop its record of a heuristic decision, and frees the connection. */
  public synchronized void forget() throws SQLException, XAException {
    if (remembered) {
      connect();
      try {
        session.xa().forget(xid);
      } catch (XAException e) {
        if (e.errorCode != XAException.XAER_NOTA) {
          throw e;
        }
      }
    }
    release();
  }

  private void release() {
    try {
      disconnect();
    } finally {
      leave.run();
      leave = () -> {};
    }
  }

  /** The session that has prepared stays while it works, as closing it rolls back in H2. */
  private void connect() throws SQLException {
    if (!(preparedInSession && session.isAlive())) {
      disconnect();
      session = pool.open();
    }
  }

  private void disconnect() {
    preparedInSession = false;
    boolean asNew = lent != null && lent.takeBack();
    if (clean && asNew) {
      pool.giveBack(session);
    } else if (session != null) {
      session.close();
    }
    session = null;
    lent = null;
  }
}
