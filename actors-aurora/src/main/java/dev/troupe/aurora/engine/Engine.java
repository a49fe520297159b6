package dev.troupe.aurora.engine;

import com.dylibso.chicory.wasm.ChicoryException;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.scratch.Scratch;
import dev.troupe.aurora.scratch.ScratchDisk;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.Volume.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SQLite at a snapshot of the volume, for one session at a time. Calls block while a page is
 * fetched, and fail only with {@link SqlException}. An instance that has trapped is dropped with
 * its transaction, and the next call starts a new one.
 */
public final class Engine {
  private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

  private static final AtomicBoolean PRELOADED = new AtomicBoolean();
  private static final long UNKNOWN = -1;
  private static final int SQLITE_INTERNAL = 2;

  /** How many calls of {@link #watch} a statement has to stop by itself. */
  private static final int TIMEOUT = 3;

  private final boolean writable;
  private final Limits limits;
  private final VolumeFile file;
  private Connection connection;
  private long lsn = UNKNOWN;
  private long schemaVersion;

  // Shared with the thread that calls watch.
  private volatile Supplier<SqlException> stop = Engine::never;
  private Thread runner;
  private int overdue;

  /** Takes its memory at the first statement. */
  public Engine(boolean writable, Limits limits, long maxRedoBytes, ScratchDisk disk) {
    this.writable = writable;
    this.limits = limits;
    this.file = new VolumeFile(maxRedoBytes, new Scratch(Optional.of(disk), limits.memoryBytes()));
  }

  /**
   * Loads SQLite's classes, once in a JVM. Otherwise a replica's first reader would wait for that,
   * and so would all clients of a new writer.
   */
  public static void preload(Limits limits) {
    if (PRELOADED.getAndSet(true)) {
      return;
    }
    try {
      Connection scratch = new Connection(new NoFile(), false, limits, Engine::never);
      scratch.enter(Variables.INITIAL);
      scratch.run(Query.of("SELECT * FROM sqlite_schema"));
    } catch (RuntimeException e) {
      LOG.debug("SQLite was not loaded ahead", e); // A node that stops interrupts it.
    }
  }

  private record NoFile() implements DatabaseFile {
    @Override
    public long size() {
      return 0;
    }

    @Override
    public void read(long position, byte[] into, int length) {}
  }

  /** Shows this snapshot from now on. */
  public void moveTo(Snapshot snapshot) {
    guarded(
        Engine::never,
        () -> {
          file.moveTo(snapshot);
          if (snapshot.lsn() != lsn) {
            // SQLite trusts its cached pages while the change counter is the same. That holds among
            // durable states, but a writer's cache may be of a commit that was lost.
            long version = file.schemaVersion();
            if (connection != null && (writable || version != schemaVersion)) {
              connection.close();
            }
            schemaVersion = version;
            lsn = snapshot.lsn();
          }
          return null;
        });
  }

  /** The file at the snapshot, for the steps of an import. */
  public VolumeFile file() {
    return file;
  }

  /** Reads up to so many bytes of the file, for an export. */
  public byte[] read(long position, int max) {
    byte[] piece = new byte[(int) Math.max(0, Math.min(max, file.size() - position))];
    return guarded(
        Engine::never,
        () -> {
          file.read(position, piece, piece.length);
          return piece;
        });
  }

  /**
   * Runs a query with a session's variables. A write that fails for any reason but {@code SQL} may
   * have had effect, so the caller must {@link #leave} its transaction.
   *
   * @param stop returns null while the query may go on; several threads call it
   */
  public List<SqlResult> run(Query query, Variables session, Supplier<SqlException> stop) {
    return guarded(stop, () -> entered(session).run(query));
  }

  /** Runs a query of any size, and returns the rows that have not gone to the sink. */
  public SqlResult stream(
      Query query, Variables session, Supplier<SqlException> stop, RowSink sink) {
    return guarded(stop, () -> entered(session).stream(query, sink));
  }

  /** Compiles a statement without running it. */
  public SqlDescription describe(String sql, Variables session, Supplier<SqlException> stop) {
    return guarded(stop, () -> entered(session).describe(sql));
  }

  /** Infers a statement's types without running it. */
  public Signature signature(String sql, Variables session, Supplier<SqlException> stop) {
    return guarded(stop, () -> entered(session).signature(sql));
  }

  /** The session's variables after a {@link #run} that has succeeded. */
  public Variables variables() {
    return connection.variables();
  }

  private Connection entered(Variables session) {
    if (connection == null) {
      connection = new Connection(file, writable, limits, () -> stop.get());
    }
    connection.enter(session);
    return connection;
  }

  /** Whether SQLite has a transaction open. */
  public boolean inTransaction() {
    return connection != null && connection.inTransaction();
  }

  /** Appends what SQLite has committed, which may be nothing, to the log. */
  public Volume.Commit commit(Volume volume, Volume.Transaction transaction) {
    lsn = UNKNOWN;
    Optional<ShadowCommit> shadow = guarded(Engine::never, file::shadowCommit);
    if (shadow.isPresent()) {
      boolean takesSpace = file.isLarge() || file.hasGrown();
      return new ShadowWriter(volume, transaction, shadow.get(), takesSpace).run();
    }
    Optional<String> noSpace = transaction.lackOfSpace();
    if (noSpace.isPresent() && file.hasGrown()) {
      throw full(noSpace.get());
    }
    Volume.Commit commit = transaction.commit(guarded(Engine::never, file::changes));
    if (file.holdsOnlySql()) {
      lsn = commit.lsn();
    }
    file.discard();
    return commit;
  }

  static SqlException full(String cause) {
    return new SqlException(Reason.SQL, Connection.FULL, "database or disk is full: " + cause);
  }

  /** Rolls back what is open, and frees memory that a large statement has taken. */
  public void leave() {
    if (file.isDirty()) {
      lsn = UNKNOWN; // SQLite may have committed what the log never gets
    }
    try {
      if (connection != null && (connection.hasGrown() || file.isLarge())) {
        drop();
      } else if (inTransaction()) {
        connection.command("ROLLBACK");
      }
    } catch (RuntimeException e) {
      LOG.debug("Dropped an engine that could not roll back", e);
      drop();
    }
    file.discard();
  }

  private <T> T guarded(Supplier<SqlException> reason, Supplier<T> work) {
    setRunner(Thread.currentThread(), reason);
    try {
      T result = work.get();
      checkStack();
      return result;
    } catch (SqlException e) {
      checkStack();
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      boolean tooDeep = connection != null && connection.stackOverflowed();
      drop();
      throw explain(e, tooDeep, reason.get());
    } finally {
      setRunner(null, Engine::never);
    }
  }

  /** The reason to stop work that nothing stops. */
  private static SqlException never() {
    return null;
  }

  private void checkStack() {
    if (connection != null && connection.stackOverflowed()) {
      drop();
      throw tooDeep();
    }
  }

  private void drop() {
    if (connection != null) {
      connection.abandon();
    }
    connection = null;
    file.discard();
  }

  private static SqlException explain(Throwable trap, boolean tooDeep, SqlException stopped) {
    if (trap instanceof VolumeFile.Failure) {
      return stopped != null ? stopped : (SqlException) trap.getCause();
    } else if (tooDeep
        || trap instanceof StackOverflowError
        || (trap instanceof ChicoryException && trap.getCause() instanceof StackOverflowError)) {
      return tooDeep();
    } else if (stopped != null) {
      return stopped;
    }
    LOG.warn("Dropped an engine that trapped", trap);
    return new SqlException(Reason.UNAVAILABLE, SQLITE_INTERNAL, "the engine has failed: " + trap);
  }

  private static SqlException tooDeep() {
    return new SqlException(
        Reason.TOO_LARGE, "the statement is nested too deeply for the engine's stack of 2 MiB");
  }

  private synchronized void setRunner(Thread thread, Supplier<SqlException> reason) {
    if (overdue >= TIMEOUT) {
      Thread.interrupted();
    }
    runner = thread;
    stop = reason;
    overdue = 0;
  }

  /**
   * Interrupts a statement that should have stopped some calls ago. SQLite asks whether to stop
   * only between its instructions, and a single one, such as {@code instr} on long texts, may take
   * hours.
   */
  public synchronized void watch() {
    if (runner != null && stop.get() != null && ++overdue == TIMEOUT) {
      runner.interrupt();
    }
  }
}
