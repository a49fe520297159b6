package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.engine.Tokens;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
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
    variables.foreignZone().ifPresent(zone -> LocalTimes.refuse(text, zone));
    Command command = Translation.of(text);
    int[] all = Arrays.copyOf(types, Math.max(types.length, parameters(command)));
    Map<Integer, SqlType> casts =
        command instanceof Command.Sql && all.length > 0 ? Casts.ofParameters(text) : Map.of();
    // psycopg 3 lists a type for each parameter, and 0 for a string. node's pg lists none.
    boolean namesNumbers =
        types.length == all.length && (name.isEmpty() || name.startsWith("_pg3_"));
    Driver driver = variables.driver();
    Consumer<Signature> finish =
        signature ->
            then.accept(
                new Statement(
                    text,
                    command,
                    new ParameterTypes(
                        all,
                        namesNumbers,
                        casts,
                        signature,
                        driver,
                        variables.postgresTypes(),
                        variables::storedZone),
                    new ResultTypes(signature, driver, variables.postgresTypes())));
    if (command instanceof Command.Sql sql && needsSignature(sql, !name.isEmpty(), all)) {
      transaction.admit(command);
      steps.await(Signature.of(session, sql.statements().get(0)), finish);
    } else {
      finish.accept(Signature.UNKNOWN);
    }
  }

  /** It costs a call to the engine, which a statement that runs only once should not waste. */
  private boolean needsSignature(Command.Sql sql, boolean named, int[] types) {
    return Arrays.stream(types).anyMatch(ParameterTypes::needsSignature)
        || (WITH_ROWS.contains(sql.tag())
            && variables.driver() != Driver.PSQL
            && (named || mayReturnExpressions(sql)));
  }

  /** A name may stand for a view's EXISTS, whose type matters to node's pg. */
  private boolean mayReturnExpressions(Command.Sql sql) {
    return variables.driver() == Driver.NODE_PG ? !results(sql).atEnd() : returnsExpressions(sql);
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
