package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.catalog.Quoting;
import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One COPY FROM STDIN within its transaction. It inserts the rows in batches. */
final class CopyIn {
  private static final int BATCH_ROWS = 1_000;
  private static final int BATCH_BYTES = 256 << 10;

  /** Of a long message so much is read at a time, as its rows take many times its size. */
  private static final int PIECE_BYTES = 8 << 10;

  private final SqlSession session;
  private final Steps steps;
  private final List<SqlType> types = new ArrayList<>();
  private final String insert;
  private final CopyRows reader;
  private final long timeoutMillis;
  private final long began = System.nanoTime();
  private List<List<Object>> batch = new ArrayList<>();
  private int batchBytes;
  private int messageBytes;
  private long count;

  CopyIn(
      Command.Copy copy,
      List<SqlColumn> columns,
      SqlSession session,
      Steps steps,
      int maxLine,
      Variables variables) {
    timeoutMillis = variables.timeoutMillis();
    this.session = session;
    this.steps = steps;
    columns.forEach(column -> types.add(SqlType.declared(column.declaredType())));
    String sql =
        "INSERT INTO %s (%s) VALUES (%s)"
            .formatted(
                Quoting.name(copy.table()),
                columns.stream()
                    .map(column -> Quoting.name(column.name()))
                    .collect(Collectors.joining(", ")),
                IntStream.rangeClosed(1, columns.size())
                    .mapToObj(i -> "?" + i)
                    .collect(Collectors.joining(", ")));
    insert = variables.types().session().before(sql);
    reader = new CopyRows(copy.format(), maxLine, this::row);
  }

  long count() {
    return count;
  }

  long heldBytes() {
    return (long) messageBytes + batchBytes + reader.heldBytes();
  }

  void add(byte[] data, int from) {
    int to = Math.min(data.length, from + PIECE_BYTES);
    reading(() -> reader.add(data, from, to));
    batchBytes += to - from;
    messageBytes = to < data.length ? data.length : 0;
    if (to < data.length) {
      steps.next(() -> add(data, to));
    }
    if (batch.size() >= BATCH_ROWS || batchBytes >= BATCH_BYTES) {
      insert();
    }
  }

  void finish() {
    reading(reader::finish);
    insert();
  }

  private void reading(Runnable read) {
    try {
      read.run();
    } catch (PgError e) {
      throw new PgError(e.state, "COPY, line " + reader.lineNumber() + ": " + e.getMessage());
    }
  }

  private void row(List<String> fields) {
    if (fields.size() != types.size()) {
      throw new PgError("22P04", fields.size() + " values for " + types.size() + " columns");
    }
    List<Object> row = new ArrayList<>(fields.size());
    for (int i = 0; i < fields.size(); i++) {
      row.add(fields.get(i) == null ? null : value(types.get(i), fields.get(i)));
    }
    batch.add(row);
  }

  private static Object value(SqlType type, String text) {
    if (type == SqlType.BOOLEAN || type == SqlType.BLOB) {
      return Casts.value(text, type);
    }
    return type.isNumber() || type.isTemporal() ? Reading.copied(text, type) : text;
  }

  private CompletionStage<List<SqlResult>> executeInTime() {
    long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    if (timeoutMillis > 0 && left <= 0) {
      throw new PgError("57014", "COPY ran longer than statement_timeout");
    }
    CompletionStage<List<SqlResult>> call = session.executeMany(insert, batch);
    if (timeoutMillis > 0) {
      steps.unlessDone(call, left, session::cancel);
    }
    return call;
  }

  private void insert() {
    batchBytes = 0;
    if (!batch.isEmpty()) {
      steps.await(executeInTime(), results -> count += results.size());
      batch = new ArrayList<>();
    }
  }
}
