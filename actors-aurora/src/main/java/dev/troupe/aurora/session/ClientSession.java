package dev.troupe.aurora.session;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.engine.Flag;
import dev.troupe.aurora.engine.Limits;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.session.Call.Op;
import dev.troupe.aurora.session.Context.Phase;
import dev.troupe.aurora.session.Outcome.Done;
import dev.troupe.aurora.session.Statement.Kind;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.Signature;
import dev.troupe.journal.query.Stages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A session on its caller's node. It puts calls in order, answers those that need no engine, such
 * as a deferred BEGIN, and hands the rest to its {@link Forwarder}.
 */
final class ClientSession implements SqlSession, Signature.Source, WriteGuard {
  private static final int MAX_QUEUED = 128;
  private static final int SQLITE_READONLY = 8;
  private static final SqlDescription NO_COLUMNS =
      new SqlDescription(List.of(), List.of(), true, false);

  private final Forwarder forwarder;
  private final long maxStatementBytes;
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicReference<CompletionStage<Void>> last =
      new AtomicReference<>(completedFuture(null));
  private volatile boolean closed;
  private volatile boolean readOnly;
  private volatile BooleanSupplier mayWrite = () -> true;

  ClientSession(Router router, boolean readsAtReplica) {
    forwarder = new Forwarder(router, readsAtReplica);
    maxStatementBytes = router.database.settings.maxStatementBytes();
  }

  static SqlException lost(String why) {
    return new SqlException(Reason.TRANSACTION_LOST, "the transaction was rolled back: " + why);
  }

  static SqlException unknownOutcome(String why) {
    return new SqlException(
        Reason.UNKNOWN_OUTCOME, "it is unknown whether the transaction has committed: " + why);
  }

  @Override
  public CompletionStage<SqlResult> execute(String sql, List<?> arguments) {
    List<List<Object>> values = List.of(values(arguments));
    return enqueue(() -> run(sql, List.of(), values).thenApply(results -> results.get(0)));
  }

  @Override
  public CompletionStage<SqlResult> execute(String sql, Map<String, ?> arguments) {
    List<String> names = List.copyOf(arguments.keySet());
    List<List<Object>> values = List.of(values(names.stream().map(arguments::get).toList()));
    return enqueue(() -> run(sql, names, values).thenApply(results -> results.get(0)));
  }

  @Override
  public CompletionStage<SqlCursor> stream(String sql, List<?> arguments) {
    List<List<Object>> values = List.of(values(arguments));
    return enqueue(
        () ->
            Statement.of(sql).kind() == Kind.READ
                ? forwarder.stream(checked(new Query(sql, List.of(), values, false)))
                : run(sql, List.of(), values).thenApply(results -> SqlCursor.of(results.get(0))));
  }

  @Override
  public CompletionStage<List<SqlResult>> executeMany(
      String sql, List<? extends List<?>> arguments) {
    List<List<Object>> values = arguments.stream().map(ClientSession::values).toList();
    return enqueue(
        () -> values.isEmpty() ? completedFuture(List.of()) : run(sql, List.of(), values));
  }

  @Override
  public CompletionStage<List<SqlResult>> executeScript(String sql) {
    return enqueue(
        () -> {
          CompletableFuture<List<SqlResult>> all = new CompletableFuture<>();
          new Script(sql, all).proceed();
          return all;
        });
  }

  private final class Script {
    private final String text;
    private final Tokens statements;
    private final CompletableFuture<List<SqlResult>> all;
    private final List<SqlResult> results = new ArrayList<>();

    /** Keeps a statement that is answered at once from deepening the stack. */
    private final AtomicInteger due = new AtomicInteger();

    private long bytes;
    private int start;

    Script(String text, CompletableFuture<List<SqlResult>> all) {
      this.text = text;
      this.statements = new Tokens(text);
      this.all = all;
    }

    void proceed() {
      if (due.getAndIncrement() > 0) {
        return;
      }
      do {
        if (!statements.hasStatement()) {
          all.complete(results);
        } else {
          start = statements.start();
          String sql = statements.takeStatement();
          attempt(() -> run(sql, List.of(), List.of(List.of()))).whenComplete(this::took);
        }
      } while (due.decrementAndGet() > 0);
    }

    private Throwable located(Throwable error) {
      long line = 1 + text.chars().limit(start).filter(c -> c == '\n').count();
      return error instanceof SqlException it && line > 1
          ? new SqlException(it.reason(), it.code(), it.getMessage() + " (at line " + line + ")")
          : error;
    }

    private void took(List<SqlResult> result, Throwable error) {
      long limit = forwarder.settings().read().resultBytes();
      if (error != null) {
        all.completeExceptionally(located(Stages.cause(error)));
        return;
      }
      results.addAll(result);
      bytes += result.get(0).rows().stream().mapToLong(Limits::bytes).sum();
      if (bytes > limit && statements.hasStatement()) {
        all.completeExceptionally(
            Limits.exceeded("the script's results have", "max-result-bytes", limit));
      } else {
        proceed();
      }
    }
  }

  @Override
  public CompletionStage<SqlDescription> describe(String sql) {
    return enqueue(() -> compile(sql, List.of()).thenApply(Done::description));
  }

  @Override
  public CompletionStage<Signature> signature(String sql) {
    return enqueue(
        () ->
            compile(sql, List.of("types"))
                .thenApply(it -> Signature.decode(it.results(), it.description())));
  }

  private CompletionStage<Done> compile(String sql, List<Object> wanted) {
    Kind kind = Statement.of(sql).kind();
    Query query = checked(new Query(sql, List.of(), List.of(wanted), kind == Kind.CHANGE_ROWS));
    return switch (kind) {
      case NOTHING, BEGIN, BEGIN_READ, BEGIN_WRITE, COMMIT, ROLLBACK, SET ->
          completedFuture(new Done(forwarder.context(), List.of(), NO_COLUMNS));
      default -> forwarder.send(Op.DESCRIBE, query, false);
    };
  }

  /** A step of an import or export. Returns its one row, if it has one. */
  CompletionStage<List<Object>> step(Op op, Object... arguments) {
    Query query = new Query("", List.of(), List.of(values(Arrays.asList(arguments))), false);
    return enqueue(
        () ->
            forwarder
                .send(op, query, op == Op.IMPORT_END)
                .thenApply(
                    done ->
                        done.results().isEmpty()
                            ? List.of()
                            : done.results().get(0).rows().get(0)));
  }

  private CompletionStage<List<SqlResult>> run(
      String sql, List<String> names, List<List<Object>> arguments) {
    Statement statement = Statement.of(sql);
    Kind kind = statement.kind();
    Query query = checked(new Query(sql, names, arguments, kind == Kind.CHANGE_ROWS));
    Phase phase = forwarder.context().phase();
    boolean alone = phase == Phase.NONE;
    if (writes(kind, phase) && !mayWrite.getAsBoolean()) {
      throw new SqlException(Reason.SQL, SQLITE_READONLY, "this user may only read");
    }
    if (arguments.size() > 1 && kind != Kind.READ && kind != Kind.CHANGE_ROWS) {
      throw new SqlException(Reason.SQL, "only queries and changes of rows can run many times");
    } else if (kind == Kind.COMMIT || kind == Kind.ROLLBACK) {
      return end(kind == Kind.COMMIT, query, phase);
    } else if (kind != Kind.NOTHING) {
      forwarder.checkNotFailed();
    }
    if (!alone && (kind == Kind.BEGIN || kind == Kind.BEGIN_READ || kind == Kind.BEGIN_WRITE)) {
      throw new SqlException(Reason.SQL, "cannot start a transaction within a transaction");
    }
    readOnly = alone ? kind == Kind.BEGIN_READ : readOnly;
    if (readOnly && (kind == Kind.CHANGE_ROWS || kind == Kind.WRITE)) {
      throw new SqlException(Reason.SQL, SQLITE_READONLY, "the transaction is read only");
    }
    return switch (kind) {
      case READ -> send(Op.READ, query, false);
      case CHANGE_ROWS, WRITE -> send(Op.WRITE, query, alone);
      case BEGIN_WRITE, SAVEPOINT -> send(Op.WRITE, query, false);
      case RELEASE -> send(Op.WRITE, query, phase == Phase.WRITING);
      case BEGIN, BEGIN_READ -> local(forwarder.context().in(Phase.BEGUN));
      case SET -> set(statement.flag(), statement.on());
      default -> local(forwarder.context());
    };
  }

  /** Only a session that has the turn to write runs on an engine that can. */
  private static boolean writes(Kind kind, Phase phase) {
    return switch (kind) {
      case NOTHING, ROLLBACK -> false;
      case READ, BEGIN, BEGIN_READ, COMMIT, SET -> phase == Phase.WRITING;
      default -> true;
    };
  }

  @Override
  public void writeOnlyIf(BooleanSupplier allowed) {
    mayWrite = allowed;
  }

  @Override
  public void takeTurnsAs(String user) {
    forwarder.user = user;
  }

  private CompletionStage<List<SqlResult>> set(Flag flag, boolean on) {
    forwarder.set(flag, on);
    return completedFuture(nothing());
  }

  private CompletionStage<List<SqlResult>> end(boolean commit, Query query, Phase phase) {
    Context ended = forwarder.context().in(Phase.NONE);
    if (phase == Phase.NONE) {
      String verb = commit ? "commit" : "rollback";
      throw new SqlException(Reason.SQL, "cannot " + verb + " - no transaction is active");
    } else if (phase == Phase.FAILED && commit) {
      forwarder.become(ended);
      throw lost("an earlier error has ended it");
    } else if (!phase.isHeld()) {
      return local(ended);
    }
    return forwarder
        .send(commit ? Op.COMMIT : Op.ROLLBACK, query, commit && phase == Phase.WRITING)
        .handle(
            (done, error) -> {
              if (forwarder.context().phase() == Phase.FAILED) {
                forwarder.become(forwarder.context().in(Phase.NONE));
              }
              if (error != null && (commit || forwarder.context().phase() != Phase.NONE)) {
                throw new CompletionException(error);
              }
              return nothing();
            });
  }

  private CompletionStage<List<SqlResult>> send(Op op, Query query, boolean mayCommit) {
    return forwarder.send(op, query, mayCommit).thenApply(Done::results);
  }

  private CompletionStage<List<SqlResult>> local(Context next) {
    forwarder.become(next);
    return completedFuture(nothing());
  }

  private List<SqlResult> nothing() {
    long rowid = forwarder.context().variables().lastInsertRowid();
    return List.of(new SqlResult(List.of(), List.of(), 0, rowid));
  }

  private Query checked(Query query) {
    if (query.bytes() > maxStatementBytes) {
      throw Limits.exceeded(
          "the statement with its arguments has", "max-statement-bytes", maxStatementBytes);
    }
    return query;
  }

  private static List<Object> values(List<?> arguments) {
    List<Object> values = new ArrayList<>(arguments.size());
    for (Object it : arguments) {
      if (it == null || it instanceof Long || it instanceof String || it instanceof byte[]) {
        values.add(it);
      } else if (it instanceof Double || it instanceof Float) {
        values.add(((Number) it).doubleValue());
      } else if (it instanceof Integer || it instanceof Short || it instanceof Byte) {
        values.add(((Number) it).longValue());
      } else if (it instanceof Boolean truth) {
        values.add(truth ? 1L : 0L);
      } else {
        throw new IllegalArgumentException("SQLite has no type for " + it.getClass().getName());
      }
    }
    return values;
  }

  private <T> CompletionStage<T> enqueue(Supplier<CompletionStage<T>> work) {
    if (queued.incrementAndGet() > MAX_QUEUED) {
      queued.decrementAndGet();
      return CompletableFuture.failedFuture(
          new SqlException(Reason.UNAVAILABLE, MAX_QUEUED + " calls of this session wait"));
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Void> finished = new CompletableFuture<>();
    last.getAndSet(finished)
        .thenRun(
            () -> {
              attempt(work)
                  .whenComplete(
                      (value, error) -> {
                        queued.decrementAndGet();
                        forwarder.nextCall();
                        if (error == null) {
                          result.complete(value);
                        } else {
                          result.completeExceptionally(Stages.cause(error));
                        }
                        finished.complete(null);
                      });
            });
    return result;
  }

  private <T> CompletionStage<T> attempt(Supplier<CompletionStage<T>> work) {
    try {
      if (closed) {
        throw new SqlException(Reason.CANCELLED, "the session is closed");
      }
      return work.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public Transaction transaction() {
    return switch (forwarder.context().phase()) {
      case NONE -> Transaction.NONE;
      case FAILED -> Transaction.FAILED;
      default -> Transaction.OPEN;
    };
  }

  @Override
  public void cancel() {
    forwarder.cancel(() -> queued.get() > 0);
  }

  @Override
  public void close() {
    closed = true;
    cancel();
    last.get().thenRun(forwarder::close);
  }
}
