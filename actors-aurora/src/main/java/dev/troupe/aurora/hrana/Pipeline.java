package dev.troupe.aurora.hrana;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.engine.Limits;
import dev.troupe.aurora.hrana.Streams.Stream;
import dev.troupe.aurora.port.PortSettings;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.net.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Runs the requests of one HTTP body on a stream, one after the other, and gathers the answers. */
final class Pipeline {
  /** What a result or a column takes beside its rows. */
  private static final int ENTRY_BYTES = 256;

  /** What has become of a statement; neither, if it was skipped. */
  private record Outcome<T>(T value, RuntimeException error) {}

  private final Stream stream;
  private final SqlSession session;
  private final Executor thread;
  private final long maxBytes;
  private final LongConsumer holding;
  private long bytes;

  /**
   * @param holding hears how much memory the answers take
   */
  Pipeline(Stream stream, Executor thread, long maxBytes, LongConsumer holding) {
    this.stream = stream;
    this.session = stream.session;
    this.thread = thread;
    this.maxBytes = maxBytes;
    this.holding = holding;
  }

  /** Runs all, also after one has failed. */
  CompletionStage<ArrayNode> results(JsonNode requests) {
    ArrayNode results = Json.MAPPER.createArrayNode();
    return each(
            requests,
            request ->
                attempt(() -> response(request))
                    .thenAccept(
                        it -> {
                          ObjectNode out = results.addObject();
                          if (it.error() == null) {
                            out.put("type", "ok").set("response", it.value());
                          } else {
                            out.put("type", "error").set("error", Json.error(it.error()));
                          }
                        }))
        .thenApply(done -> results);
  }

  /** Runs a batch. Its result is a cursor's entries, which are made only when they are taken. */
  CompletionStage<Consumer<Consumer<JsonNode>>> entries(JsonNode batch) {
    return batch(batch)
        .thenApply(
            steps ->
                taker -> {
                  for (int i = 0; i < steps.size(); i++) {
                    entries(i, steps.get(i), taker);
                  }
                });
  }

  private static void entries(int step, Outcome<SqlResult> outcome, Consumer<JsonNode> taker) {
    ObjectNode first = Json.object().put("step", step);
    if (outcome.error() != null) {
      taker.accept(first.put("type", "step_error").set("error", Json.error(outcome.error())));
    } else if (outcome.value() != null) {
      SqlResult result = outcome.value();
      taker.accept(first.put("type", "step_begin").set("cols", Json.columns(result.columns())));
      for (List<Object> row : result.rows()) {
        taker.accept(Json.object().put("type", "row").set("row", Json.row(row)));
      }
      taker.accept(Json.counts(result).put("type", "step_end"));
    }
  }

  private CompletionStage<ObjectNode> response(JsonNode request) {
    String type = Json.text(request, "type");
    ObjectNode out = Json.object().put("type", type);
    checkOpen();
    switch (type) {
      case "execute" -> {
        return execute(request.path("stmt")).thenApply(it -> out.set("result", Json.result(it)));
      }
      case "batch" -> {
        return batch(request.path("batch")).thenApply(it -> out.set("result", batchResult(it)));
      }
      case "sequence" -> {
        return sequence(sql(request)).thenApply(done -> out);
      }
      case "describe" -> {
        return session
            .describe(sql(request))
            .thenApplyAsync(
                it -> {
                  count(it.columns(), (long) ENTRY_BYTES * it.parameters().size());
                  return out.set("result", Json.description(it));
                },
                thread);
      }
      case "store_sql" -> stream.store(Json.integer(request, "sql_id"), Json.text(request, "sql"));
      case "close_sql" -> stream.forget(Json.integer(request, "sql_id"));
      case "get_autocommit" -> out.put("is_autocommit", isAutocommit());
      case "close" -> stream.close();
      default -> throw Refusal.malformed("a request has an unknown type");
    }
    return completedFuture(out);
  }

  private void checkOpen() {
    if (stream.isClosed()) {
      throw new Refusal(BAD_REQUEST, "STREAM_CLOSED", "the stream is closed");
    }
  }

  private boolean isAutocommit() {
    return session.transaction() == SqlSession.Transaction.NONE;
  }

  private String sql(JsonNode holder) {
    if (holder.hasNonNull("sql") == holder.hasNonNull("sql_id")) {
      throw Refusal.malformed("exactly one of \"sql\" and \"sql_id\" must be given");
    }
    return holder.hasNonNull("sql")
        ? Json.text(holder, "sql")
        : stream.text(Json.integer(holder, "sql_id"));
  }

  /** One by one, so that no rows pile up. */
  private CompletionStage<Void> sequence(String script) {
    Tokens statements = new Tokens(script);
    return repeat(
        () ->
            statements.hasStatement()
                ? session.execute(admitted(statements.takeStatement()), List.of())
                : null);
  }

  private String admitted(String sql) {
    stream.admit(sql);
    return sql;
  }

  private CompletionStage<SqlResult> execute(JsonNode statement) {
    checkOpen();
    String sql = admitted(sql(statement));
    List<Object> byPosition = new ArrayList<>();
    Json.optionalArray(statement, "args").forEach(it -> byPosition.add(Json.value(it)));
    Map<String, Object> byName = new HashMap<>();
    Json.optionalArray(statement, "named_args")
        .forEach(it -> byName.put(Json.text(it, "name"), Json.value(it.path("value"))));
    if (!byPosition.isEmpty() && !byName.isEmpty()) {
      throw Refusal.malformed("a statement takes either \"args\" or \"named_args\"");
    }
    boolean wantsRows = statement.path("want_rows").asBoolean(true);
    return (byName.isEmpty() ? session.execute(sql, byPosition) : session.execute(sql, byName))
        .thenApplyAsync(
            it -> {
              List<List<Object>> rows = wantsRows ? it.rows() : List.of();
              count(it.columns(), rows.stream().mapToLong(Limits::bytes).sum());
              return new SqlResult(it.columns(), rows, it.changes(), it.lastInsertRowid());
            },
            thread);
  }

  private void count(List<SqlColumn> columns, long rest) {
    long more = rest + columns.stream().mapToLong(it -> ENTRY_BYTES + it.name().length()).sum();
    if (more > 0 && bytes + more > maxBytes) {
      throw new Refusal(
          BAD_REQUEST,
          "RESPONSE_TOO_LARGE",
          "the statement has run, but the answers take more than %s bytes, a quarter of %s"
              .formatted(maxBytes, PortSettings.SECTION + ".max-buffer-bytes"));
    }
    bytes += more;
    holding.accept(bytes);
  }

  private CompletionStage<List<Outcome<SqlResult>>> batch(JsonNode batch) {
    JsonNode steps = Json.array(batch, "steps");
    List<Outcome<SqlResult>> outcomes = new ArrayList<>();
    return each(
            steps,
            step -> {
              boolean due = !step.hasNonNull("condition") || holds(step.get("condition"), outcomes);
              return attempt(() -> due ? execute(step.path("stmt")) : completedFuture(null))
                  .thenAccept(outcomes::add);
            })
        .thenApply(done -> outcomes);
  }

  private boolean holds(JsonNode condition, List<Outcome<SqlResult>> earlier) {
    String type = Json.text(condition, "type");
    switch (type) {
      case "ok", "error" -> {
        int step = Json.integer(condition, "step");
        if (step < 0 || step >= earlier.size()) {
          throw Refusal.malformed("a condition names no earlier step");
        }
        return (type.equals("ok") ? earlier.get(step).value() : earlier.get(step).error()) != null;
      }
      case "and", "or" -> {
        boolean deciding = type.equals("or");
        for (JsonNode part : Json.array(condition, "conds")) {
          if (holds(part, earlier) == deciding) {
            return deciding;
          }
        }
        return !deciding;
      }
      case "not" -> {
        return !holds(condition.path("cond"), earlier);
      }
      case "is_autocommit" -> {
        return isAutocommit();
      }
      default -> throw Refusal.malformed("a condition has an unknown type");
    }
  }

  private static ObjectNode batchResult(List<Outcome<SqlResult>> steps) {
    ObjectNode out = Json.object();
    ArrayNode results = out.putArray("step_results");
    ArrayNode errors = out.putArray("step_errors");
    for (Outcome<SqlResult> step : steps) {
      results.add(step.value() == null ? null : Json.result(step.value()));
      errors.add(step.error() == null ? null : Json.error(step.error()));
    }
    return out;
  }

  /** An error for the client becomes the outcome; any other failure stays one. */
  private <T> CompletionStage<Outcome<T>> attempt(Supplier<CompletionStage<T>> work) {
    return completedFuture(work)
        .thenCompose(Supplier::get)
        .handleAsync(
            (value, failure) -> {
              Throwable cause = Failures.cause(failure);
              if (cause == null) {
                return new Outcome<>(value, null);
              } else if (cause instanceof Refusal || cause instanceof SqlException) {
                // An error may quote a stored text of any length, and is always due.
                bytes += ENTRY_BYTES + cause.getMessage().length();
                holding.accept(bytes);
                return new Outcome<>(null, (RuntimeException) cause);
              }
              throw new CompletionException(cause);
            },
            thread);
  }

  private CompletionStage<Void> each(JsonNode all, Function<JsonNode, CompletionStage<?>> work) {
    Iterator<JsonNode> rest = all.iterator();
    return repeat(() -> rest.hasNext() ? work.apply(rest.next()) : null);
  }

  /** Until it gives null or fails. A chain of stages instead would end with a deep recursion. */
  private CompletionStage<Void> repeat(Supplier<CompletionStage<?>> work) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    repeat(work, done);
    return done;
  }

  private void repeat(Supplier<CompletionStage<?>> work, CompletableFuture<Void> done) {
    try {
      CompletionStage<?> stage = work.get();
      if (stage == null) {
        done.complete(null);
        return;
      }
      var unused =
          stage.whenCompleteAsync(
              (value, failure) -> {
                if (failure == null) {
                  repeat(work, done);
                } else {
                  done.completeExceptionally(failure);
                }
              },
              thread);
    } catch (RuntimeException e) {
      done.completeExceptionally(e);
    }
  }
}
