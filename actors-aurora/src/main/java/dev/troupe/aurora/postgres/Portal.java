package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlCursor;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.engine.Limits;
import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.postgres.values.Argument;
import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.values.ResultTypes;
import dev.troupe.aurora.postgres.values.TypeSettings.Style;
import dev.troupe.aurora.postgres.wire.Formats;
import dev.troupe.aurora.postgres.wire.PgError;
import java.util.List;

/** A statement with its arguments, and later with the rows that the client has yet to fetch. */
final class Portal {
  final Statement statement;

  /** The statement's, as it runs with these arguments. */
  final Command command;

  final List<Object> arguments;
  final Formats formats;
  private final Declarations declarations;
  private final long argumentBytes;
  private List<List<Object>> rows = List.of();
  private List<SqlColumn> columns = List.of();
  private ColumnType[] types = {};
  private long rowBytes;
  private long changes;
  private int sent;
  private boolean warned;

  /** Null unless the result has further batches. */
  private SqlCursor rest;

  /** Null until it has run. */
  private String tag;

  Portal(Statement statement, List<Argument> given, Formats formats, int argumentBytes) {
    this.statement = statement;
    Binding binding = new Binding(given, statement.parameters);
    this.command = binding.rewrite(statement.command);
    this.arguments = binding.arguments();
    this.formats = formats;
    this.declarations = statement.parameters.declarations(binding.origins());
    this.argumentBytes = argumentBytes + 24L * arguments.size();
  }

  /** One of its statements, marked so that the engine checks its expressions. */
  String declared(String sql) {
    boolean hasExpressions =
        command instanceof Command.Sql it
            && (it.kind() == Command.Kind.QUERY || it.kind() == Command.Kind.WRITE);
    return hasExpressions ? declarations.before(sql) : sql;
  }

  long bytes() {
    return statement.bytes() + argumentBytes + rowBytes;
  }

  boolean hasRun() {
    return tag != null;
  }

  void ran(String tag) {
    this.tag = tag;
  }

  /**
   * Keeps a result.
   *
   * @param describing whether the client is about to be told the types; otherwise the values must
   *     fit those that it knows
   */
  void ran(String tag, SqlResult result, boolean describing) {
    if (describing || statement.columns == null) {
      statement.learn(result.columns(), result.rows());
    } else if (!statement.hasColumns(result.columns())) {
      throw PgError.staleDescription("the columns have changed");
    }
    columns = statement.columns;
    types = statement.types;
    // asyncpg would hide the message of the error on which drivers prepare again.
    checkFit(result.rows(), !describing && statement.results.settings().style() != Style.NUMERIC);
    if (types.length > 0) {
      formats.check(types.length);
    }
    this.tag = tag;
    keep(result.rows());
    changes = result.changes();
  }

  /**
   * Has pgjdbc prepare and repeat a query whose numbers would arrive as text only because of an
   * earlier run. It does so only outside a transaction.
   */
  void refreshStaleText() {
    int column = numbersAsText();
    if (column >= 0
        && statement.learnt
        && statement.results.of(columns.get(column), column, rows, false) != ColumnType.TEXT) {
      close();
      throw PgError.staleDescription(misfit(column));
    }
  }

  /** The first column in which a program gets a number as text, or -1. */
  private int numbersAsText() {
    boolean printed = statement.results.settings().style() == Style.PRINTED;
    for (int i = 0; !printed && i < types.length; i++) {
      if (types[i] == ColumnType.TEXT && ResultTypes.hasNumber(rows, i)) {
        return i;
      }
    }
    return -1;
  }

  private String misfit(int column) {
    return "\"%s\" is %s, but a row has a value of another type; CAST it AS TEXT or AS NUMERIC"
        .formatted(columns.get(column).name(), types[column]);
  }

  /** After it has run; {@code noData} if the client also wants to hear that there are no rows. */
  void describe(Replies replies, boolean noData) {
    if (types.length > 0) {
      replies.rowDescription(columns, types, formats);
    } else if (noData) {
      replies.empty('n');
    }
  }

  void continueWith(SqlCursor cursor) {
    rest = cursor.hasMore() ? cursor : null;
  }

  boolean isStreaming() {
    return rest != null;
  }

  /** Stops its query. A client that asks for the rest then gets an error. */
  void close() {
    if (rest != null) {
      rest.close();
    }
  }

  /** Sends up to so many rows, or all for 0, in steps between which the socket may fill. */
  void send(int max, Replies replies, Steps steps) {
    sendUpTo(max <= 0 ? Long.MAX_VALUE : max, 0, replies, steps);
  }

  private void sendUpTo(long max, long before, Replies replies, Steps steps) {
    long count = before + sendFromBatch(max - before, replies);
    if (sent == rows.size() && rest == null) {
      complete(count, replies);
      keep(List.of());
    } else if (count == max) {
      replies.empty('s');
    } else {
      steps.next(() -> sendUpTo(max, count, replies, steps));
      if (sent == rows.size()) {
        keep(List.of());
        steps.await(rest.next(), this::nextBatch);
      }
    }
  }

  private int sendFromBatch(long max, Replies replies) {
    int first = sent;
    if (first == 0 && !warned && command instanceof Command.Sql && numbersAsText() >= 0) {
      warned = true;
      replies.warning("01000", misfit(numbersAsText()));
    }
    while (sent < rows.size() && sent - first < max && !replies.isFull()) {
      replies.row(rows.get(sent++), types, formats);
    }
    return sent - first;
  }

  /** The error is not the one on which drivers run a query again, as they have some of its rows. */
  private void nextBatch(SqlResult batch) {
    checkFit(batch.rows(), false);
    keep(batch.rows());
    continueWith(rest);
  }

  private void checkFit(List<List<Object>> batch, boolean mayPrepareAgain) {
    for (int i = 0; i < types.length; i++) {
      if (!statement.results.fit(types[i], columns.get(i), batch, i, statement.learnt)) {
        close();
        String why = misfit(i);
        throw mayPrepareAgain ? PgError.staleDescription(why) : new PgError("42804", why);
      }
    }
  }

  private void keep(List<List<Object>> batch) {
    rows = batch;
    rowBytes = batch.stream().mapToLong(Limits::bytes).sum();
    sent = 0;
  }

  private void complete(long count, Replies replies) {
    switch (tag) {
      case "" -> replies.empty('I');
      case "SELECT" -> replies.complete("SELECT " + count);
      case "INSERT" -> replies.complete("INSERT 0 " + changes);
      case "UPDATE", "DELETE" -> replies.complete(tag + " " + changes);
      default -> replies.complete(tag);
    }
  }
}
