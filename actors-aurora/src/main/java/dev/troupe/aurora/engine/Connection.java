package dev.troupe.aurora.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.TypedSql;
import dev.troupe.aurora.migration.TimeCollations;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.AmbiguityCheck;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import dev.troupe.net.NodeClock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A connection of SQLite with its cache of statements, in an instance of its own. After any
 * exception but a {@link SqlException} the instance is in an unknown state, and must be dropped.
 */
final class Connection {
  static final int NOMEM = 7;
  private static final int ERROR = 1;
  private static final int INTERRUPT = 9;
  static final int FULL = 13;
  private static final int TOOBIG = 18;
  static final int ROW = 100;
  static final int DONE = 101;

  private static final int OPEN_READ_ONLY = 0x1;
  private static final int OPEN_READ_WRITE = 0x6;
  private static final int OPEN_URI_AND_EXTENDED_CODES = 0x2000040;
  private static final int LIMIT_LENGTH = 0;
  private static final int LIMIT_COLUMN = 2;

  /** The library allows more, but native SQLite could not open the export. */
  private static final int MAX_COLUMNS = 2000;

  private static final int UTF8_AND_INNOCUOUS = 0x200001;
  private static final int STEPS_BETWEEN_CHECKS = 1000;
  private static final int CACHED_STATEMENTS = 128;
  private static final int LONGEST_CACHED_TEXT = 8 << 10;
  private static final int LONGEST_MESSAGE = 1000;
  private static final List<List<Object>> NO_ARGUMENTS = List.of(List.of());
  private static final Flag[] FLAGS = Flag.values();

  /**
   * Functions that we replace. Two would show other sessions' counts, two the day and hour in UTC,
   * and one takes the address of code as its argument. The last is our own.
   */
  private static final List<String> FUNCTIONS =
      List.of(
          "changes",
          "total_changes",
          "current_date",
          "current_time",
          "fts3_tokenizer",
          "fts3_tokenizer",
          AmbiguityCheck.FUNCTION);

  private static final int[] ARITIES = {0, 0, 0, 0, 1, 2, 2};

  private final Sqlite sqlite;
  private final Limits limits;
  private final boolean writable;
  private final Supplier<SqlException> stop;
  private final Map<String, Prepared> cache = new LinkedHashMap<>(CACHED_STATEMENTS, 0.75f, true);
  private int db;
  private int flags;
  private Variables variables = Variables.INITIAL;
  private long totalBefore;
  private long resultBytes;
  private boolean stoppable;
  private Signatures signatures;
  private RowSink sink;
  private ZoneId zone = ZoneOffset.UTC;

  /** The columns of the client's text while a rewritten one runs; else empty. */
  private List<SqlColumn> ownColumns = List.of();

  /** A running statement ends as soon as {@code stop} returns a reason instead of null. */
  Connection(DatabaseFile file, boolean writable, Limits limits, Supplier<SqlException> stop) {
    this.limits = limits;
    this.writable = writable;
    this.stop = stop;
    this.sqlite =
        new Sqlite(file, limits.memoryBytes(), () -> stoppable && stop.get() != null, this::answer);
  }

  /** Opens the database if need be, and takes a session's variables. */
  void enter(Variables session) {
    if (db == 0) {
      open();
    }
    setFlags(session.flags());
    variables = session;
    sqlite.call("sqlite3_set_last_insert_rowid", db, session.lastInsertRowid());
  }

  private void open() {
    int mode = OPEN_URI_AND_EXTENDED_CODES | (writable ? OPEN_READ_WRITE : OPEN_READ_ONLY);
    int code =
        sqlite.with(
            "file:/" + SystemCalls.DATABASE + "?nolock=1",
            uri -> sqlite.call("sqlite3_open_v2", uri, sqlite.out, mode, 0));
    db = sqlite.memory.readInt(sqlite.out);
    flags = 0;
    try {
      check(code);
      sqlite.call("sqlite3_limit", db, LIMIT_LENGTH, limits.resultBytes());
      sqlite.call("sqlite3_limit", db, LIMIT_COLUMN, MAX_COLUMNS);
      int progress = sqlite.call("xProgressPtr");
      sqlite.call("sqlite3_progress_handler", db, STEPS_BETWEEN_CHECKS, progress, 0);
      for (int i = 0; i < FUNCTIONS.size(); i++) {
        replaceFunction(i);
      }
      check(sqlite.typed.register(db));
      // The volume makes commits atomic and durable, so the journal serves only ROLLBACK.
      command("PRAGMA synchronous = off");
    } catch (SqlException e) {
      close();
      throw e;
    }
  }

  private void replaceFunction(int index) {
    int code = sqlite.call("xFuncPtr");
    check(
        sqlite.with(
            FUNCTIONS.get(index),
            name ->
                sqlite.call(
                    "sqlite3_create_function",
                    new long[] {db, name, ARITIES[index], UTF8_AND_INNOCUOUS, index, code, 0, 0})));
  }

  private void answer(int context, int arguments) {
    int function = sqlite.call("sqlite3_user_data", context);
    if (function == TypedFunctions.SCALAR) {
      sqlite.typed.call("xFunc", context, arguments);
      return;
    }
    long own = sqlite.callLong("sqlite3_total_changes64", db) - totalBefore; // by triggers
    switch (FUNCTIONS.get(function)) {
      case "changes" -> {
        long changes = own > 0 ? sqlite.callLong("sqlite3_changes64", db) : variables.changes();
        sqlite.call("sqlite3_result_int64", context, changes);
      }
      case AmbiguityCheck.FUNCTION -> {
        sqlite.ambiguities.read(
            sqlite.call("sqlite3_value_int", sqlite.memory.readInt(arguments)),
            sqlite.call("sqlite3_value_int", sqlite.memory.readInt(arguments + Integer.BYTES)));
        sqlite.call("sqlite3_result_int64", context, 1);
      }
      case "current_date", "current_time" -> {
        LocalDateTime now = LocalDateTime.ofInstant(sqlite.system.now, zone).withNano(0);
        boolean day = FUNCTIONS.get(function).equals("current_date");
        sqlite.typed.give(context, TimeText.of(now, day ? SqlType.DATE : SqlType.TIME));
      }
      case "total_changes" ->
          sqlite.call("sqlite3_result_int64", context, variables.totalChanges() + own);
      default ->
          sqlite.with(
              "fts3_tokenizer is not available",
              message -> sqlite.call("sqlite3_result_error", context, message, -1));
    }
  }

  private void setFlags(int wanted) {
    // SQLite clears this flag by itself at a transaction's end.
    int stale = (flags ^ wanted) | (wanted & Flag.DEFER_FOREIGN_KEYS.bit());
    for (int i = 0; stale != 0 && i < FLAGS.length; i++) {
      if ((stale & FLAGS[i].bit()) != 0) {
        command("PRAGMA " + FLAGS[i].pragma() + " = " + ((wanted & FLAGS[i].bit()) != 0));
      }
    }
    flags = wanted;
  }

  /** Forgets all that it has cached. The next {@link #enter} opens the database again. */
  void close() {
    cache.values().forEach(Prepared::close);
    cache.clear();
    if (signatures != null) {
      signatures.close();
      signatures = null;
    }
    sqlite.call("sqlite3_close_v2", db);
    db = 0;
  }

  /** Runs statements of our own, which nothing stops. */
  void command(String sql) {
    check(sqlite.with(sql, text -> sqlite.call("sqlite3_exec", db, text, 0, 0, 0)));
  }

  /** Runs a query, and returns only the rows that have not gone to the sink. */
  SqlResult stream(Query query, RowSink to) {
    sink = to;
    try {
      return run(query).get(0);
    } finally {
      sink = null;
    }
  }

  /** Runs a query for all its arguments, or for none. */
  List<SqlResult> run(Query query) {
    ownColumns = List.of();
    zone = ZoneOffset.UTC;
    if (!Declarations.precede(query.sql())) {
      return runAll("", query);
    }
    TypedSql.Checked checked = signatures().checked(query.sql());
    ownColumns = checked.columns();
    zone = checked.zone();
    return runAll(
        checked.before(),
        new Query(checked.sql(), query.names(), query.arguments(), query.changesRows()));
  }

  private List<SqlResult> runAll(String before, Query query) {
    resultBytes = 0;
    boolean several = writable && (query.arguments().size() > 1 || !before.isEmpty());
    if (!several) {
      return runEach(query);
    }
    boolean outermost = !inTransaction();
    command("SAVEPOINT troupe_many");
    try {
      if (!before.isEmpty()) {
        runEach(Query.of(before));
      }
      List<SqlResult> results = runEach(query);
      command("RELEASE troupe_many");
      return results;
    } catch (SqlException e) {
      if (inTransaction()) {
        command(outermost ? "ROLLBACK" : "ROLLBACK TO troupe_many; RELEASE troupe_many");
      }
      throw e;
    }
  }

  private List<SqlResult> runEach(Query query) {
    String sql = query.sql();
    boolean isPlain = query.arguments().equals(NO_ARGUMENTS) && sql.length() <= LONGEST_CACHED_TEXT;
    Template template = isPlain && !cache.containsKey(sql) ? Template.of(sql) : null;
    Prepared shared = template == null ? null : compiledIfValid(template.sql());
    if (shared == null) {
      return runEach(compiled(sql), query);
    }
    List<List<Object>> values = List.of(template.values());
    return runEach(shared, new Query(template.sql(), List.of(), values, query.changesRows()));
  }

  private Prepared compiled(String sql) {
    Prepared cached = cache.remove(sql);
    return cached != null ? cached : prepare(sql);
  }

  /** Null if SQLite rejects it. The client's own text then gets its own error, or runs. */
  private Prepared compiledIfValid(String sql) {
    try {
      return compiled(sql);
    } catch (SqlException e) {
      if (e.reason() == Reason.SQL && e.code() == ERROR) {
        return null;
      }
      throw e;
    }
  }

  private List<SqlResult> runEach(Prepared statement, Query query) {
    List<SqlResult> results = new ArrayList<>(query.arguments().size());
    try {
      for (List<Object> arguments : query.arguments()) {
        results.add(runOnce(statement, query, arguments));
      }
    } catch (SqlException e) {
      stoppable = false;
      statement.close();
      throw e;
    }
    keep(query.sql(), statement);
    return results;
  }

  private SqlResult runOnce(Prepared statement, Query query, List<Object> arguments) {
    check(statement.bind(query.names(), arguments));
    totalBefore = sqlite.callLong("sqlite3_total_changes64", db);
    List<List<Object>> rows = new ArrayList<>();
    sqlite.ambiguities.reset();
    sqlite.system.now = Instant.ofEpochMilli(NodeClock.system().wallMillis());
    stoppable = true;
    int code = statement.step();
    List<SqlColumn> columns = code == ROW || code == DONE ? statement.columns() : List.of();
    columns = ownColumns.isEmpty() ? columns : ownColumns;
    for (long max = limits.resultBytes(); code == ROW; code = statement.step()) {
      sqlite.ambiguities.check();
      long space = limits.resultBytes() - (sink == null ? resultBytes : 0);
      List<Object> row = statement.row(columns.size(), limits, space);
      long bytes = Limits.bytes(row);
      if (bytes > space) {
        throw limits.tooLarge("the result");
      } else if (resultBytes + bytes > max) {
        sink.accept(columns, rows);
        rows = new ArrayList<>();
        resultBytes = 0;
        max = Math.min(max, RowSink.BATCH_BYTES);
      }
      rows.add(row);
      resultBytes += bytes;
    }
    stoppable = false;
    sqlite.ambiguities.check();
    check(code == DONE ? 0 : code);
    statement.reset();
    long changes = query.changesRows() ? sqlite.callLong("sqlite3_changes64", db) : 0;
    if (writable) {
      variables =
          new Variables(
              flags,
              sqlite.callLong("sqlite3_last_insert_rowid", db),
              query.changesRows() ? changes : variables.changes(),
              variables.totalChanges()
                  + sqlite.callLong("sqlite3_total_changes64", db)
                  - totalBefore);
    }
    return new SqlResult(columns, rows, changes, variables.lastInsertRowid());
  }

  private void keep(String sql, Prepared statement) {
    // These two do their work while they are compiled.
    Tokens first = new Tokens(sql).skipEmpty();
    if (sql.length() > LONGEST_CACHED_TEXT || first.is("PRAGMA") || first.is("EXPLAIN")) {
      statement.close();
      return;
    }
    cache.put(sql, statement);
    if (cache.size() > CACHED_STATEMENTS) {
      Iterator<Prepared> eldest = cache.values().iterator();
      eldest.next().close();
      eldest.remove();
    }
  }

  Signature signature(String sql) {
    return signatures().of(TimeCollations.removed(sql));
  }

  private Signatures signatures() {
    signatures = signatures == null ? new Signatures(this, limits) : signatures;
    return signatures;
  }

  SqlDescription describe(String sql) {
    Prepared statement = prepare(sql);
    SqlDescription description = statement.describe();
    statement.close();
    return description;
  }

  Prepared prepare(String sql) {
    byte[] text = Sqlite.utf8(sql);
    int out = sqlite.out;
    check(
        sqlite.with(
            text,
            at -> {
              int code = sqlite.call("sqlite3_prepare_v2", db, at, text.length + 1L, out, out + 4L);
              sqlite.memory.writeI32(out + 4, sqlite.memory.readInt(out + 4) - at);
              return code;
            }));
    int used = sqlite.memory.readInt(out + 4);
    boolean alters = new Tokens(sql).skipEmpty().is("ALTER");
    Prepared statement = new Prepared(sqlite, sqlite.memory.readInt(out), alters);
    if (!new Tokens(new String(text, used, text.length - used, UTF_8)).skipEmpty().atEnd()) {
      statement.close();
      throw Tokens.severalStatements();
    }
    return statement;
  }

  void check(int code) {
    if (code == 0) {
      return;
    }
    String message = sqlite.text("sqlite3_errmsg", db);
    if (message.length() > LONGEST_MESSAGE) {
      message = message.substring(0, LONGEST_MESSAGE) + "...";
    }
    SqlException stopped = code == INTERRUPT ? stop.get() : null;
    if (stopped != null) {
      throw stopped;
    } else if ((code & 0xff) == NOMEM) {
      throw limits.outOfMemory();
    } else if (code == FULL) { // The file's own failures never reach SQLite.
      message = "AUTOINCREMENT has reached the largest key, " + Long.MAX_VALUE;
    } else if (code == TOOBIG) {
      throw limits.tooLarge("a string, blob or row");
    }
    boolean tooDeep = message.startsWith("Expression tree is too large");
    throw new SqlException(tooDeep ? Reason.TOO_LARGE : Reason.SQL, code, message);
  }

  Variables variables() {
    return variables;
  }

  boolean inTransaction() {
    return db != 0 && sqlite.call("sqlite3_get_autocommit", db) == 0;
  }

  /** Frees the temporary files of an instance that is dropped. */
  void abandon() {
    sqlite.closeFiles();
  }

  boolean stackOverflowed() {
    return sqlite.stackOverflowed();
  }

  boolean hasGrown() {
    return sqlite.hasGrown();
  }
}
