package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.values.ResultTypes;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.tokens.Tokens;
import dev.troupe.aurora.types.Inference;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Makes a statement of a client's text, and asks the engine for its signature if it needs one. */
record Preparer(SqlSession session, Steps steps, Variables variables, Transaction transaction) {
  private static final Set<String> WITH_ROWS = Set.of("SELECT", "INSERT", "UPDATE", "DELETE");

  static int parameters(Command command) {
    if (command instanceof Command.Catalog catalog) {
      return catalog.query().parameters();
    }
    return command instanceof Command.Sql sql ? sql.parameters() : 0;
  }

  /** Takes the fields of Parse. A simple query has neither a name nor types. */
  void prepare(String name, String text, int[] types, Consumer<Statement> then) {
    LocalTimes.refuse(text, variables.zone());
    Command command = Translation.of(text);
    int[] all = Arrays.copyOf(types, Math.max(types.length, parameters(command)));
    Map<Integer, SqlType> casts =
        command instanceof Command.Sql && all.length > 0 ? Casts.ofParameters(text) : Map.of();
    BiConsumer<Literals, Signature> finish =
        (literals, signature) ->
            then.accept(
                new Statement(
                    text,
                    command,
                    new ParameterTypes(all, casts, literals, signature, variables::types),
                    new ResultTypes(signature, variables.types())));
    if (!(command instanceof Command.Sql sql)) {
      finish.accept(Literals.NONE, Signature.UNKNOWN);
      return;
    }
    Runnable asItIs =
        () -> {
          if (needsSignature(sql, !name.isEmpty(), all)) {
            transaction.admit(sql);
            steps.await(
                Signature.of(session, sql.statements().get(0)),
                it -> finish.accept(Literals.NONE, it));
          } else {
            finish.accept(Literals.NONE, Signature.UNKNOWN);
          }
        };
    boolean typed = WITH_ROWS.contains(sql.tag()) || Probe.definesByQuery(sql);
    Literals literals = typed ? Literals.of(sql) : Literals.NONE;
    if (literals.texts().isEmpty()) {
      asItIs.run();
    } else {
      transaction.admit(sql);
      steps.await(
          signature(Probe.of(literals, sql.tag())),
          found -> found.ifPresentOrElse(it -> finish.accept(literals, it), asItIs));
    }
  }

  /** Empty if it does not compile: SQLite also takes a quoted text for a name. */
  private CompletionStage<Optional<Signature>> signature(Probe probe) {
    return Signature.of(session, probe.sql())
        .thenApply(probe::ofStatement)
        .thenApply(Optional::of)
        .exceptionally(Preparer::unlessMistaken);
  }

  static <T> Optional<T> unlessMistaken(Throwable failure) {
    if (!(failure.getCause() instanceof SqlException e && e.reason() == SqlException.Reason.SQL)) {
      throw new CompletionException(failure.getCause());
    } else if (e.getMessage().contains("variable")) { // more of them than SQLite takes
      throw Inference.tooComplex();
    }
    return Optional.empty();
  }

  /** It costs a call to the engine, which a statement that runs only once should not waste. */
  private boolean needsSignature(Command.Sql sql, boolean named, int[] types) {
    return Arrays.stream(types).anyMatch(ParameterTypes::needsSignature)
        || (WITH_ROWS.contains(sql.tag())
            && variables.types().style() != TypeSettings.Style.PRINTED
            && (named || returnsExpressions(sql)));
  }

  /** The results of a list of names come with their declarations. */
  private static boolean returnsExpressions(Command.Sql sql) {
    Tokens in = results(sql);
    do {
      in.next();
      in.next();
    } while (in.is(",") || in.is(".") || in.is("AS"));
    return !in.atEnd() && !in.is("FROM");
  }

  /** Stands at a query's first word, at a write's RETURNING, or else at the end. */
  static Tokens results(Command.Sql sql) {
    Tokens in = new Tokens(sql.statements().get(0));
    if (sql.kind() != Command.Kind.QUERY) {
      in.skipTo("RETURNING");
    }
    return in;
  }
}
