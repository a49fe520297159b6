package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.Command.Kind;
import dev.troupe.aurora.postgres.catalog.CatalogQuery;
import dev.troupe.aurora.postgres.catalog.Quoting;
import dev.troupe.aurora.postgres.values.ResultTypes;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.postgres.wire.Formats;
import dev.troupe.aurora.types.Signature;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Carries out a portal's command, and sends what comes of it. */
final class Runner {
  /** Whether a description precedes the rows. */
  enum Describe {
    NO,
    /** If the statement is of a kind that has rows. */
    ROWS,
    ALWAYS
  }

  private final SqlSession session;
  private final Steps steps;
  private final Replies replies;
  private final Variables variables;
  private final Transaction transaction;
  private final Prepared prepared;
  private final int maxLineBytes;
  private CopyIn copy;

  Runner(
      SqlSession session,
      Steps steps,
      Replies replies,
      Variables variables,
      Transaction transaction,
      Prepared prepared,
      int maxLineBytes) {
    this.session = session;
    this.steps = steps;
    this.replies = replies;
    this.variables = variables;
    this.transaction = transaction;
    this.prepared = prepared;
    this.maxLineBytes = maxLineBytes;
  }

  /** Finds a command's columns without running it. */
  void columns(Command command, Consumer<Signature> then) {
    transaction.admit(command);
    if (command instanceof Command.Sql sql && sql.statements().size() == 1) {
      steps.await(Signature.of(session, sql.statements().get(0)), then);
    } else if (command instanceof Command.Catalog catalog) {
      steps.next(() -> then.accept(Signature.of(catalog.query().columns())));
    } else {
      List<SqlColumn> columns = command instanceof Command.Show it ? show(it).columns() : List.of();
      steps.next(() -> then.accept(Signature.of(columns)));
    }
  }

  /**
   * Runs it unless it has run, and sends its next rows.
   *
   * @param last whether an implicit transaction ends with it; it commits before the client hears
   */
  void run(Portal portal, Describe describe, int rows, boolean last) {
    Command command = portal.command;
    transaction.admit(command);
    if (command instanceof Command.Copy || command instanceof Command.CopyQuery) {
      if (describe == Describe.ALWAYS) {
        replies.empty('n');
      }
      beginCopy(command, last);
      return;
    }
    steps.next(
        () -> {
          if (describe != Describe.NO) {
            portal.describe(replies, describe == Describe.ALWAYS);
          }
          limitStreaming(portal);
          portal.send(rows, replies, steps);
        });
    if (last) {
      steps.next(() -> commitUnlessStreaming(portal));
    }
    if (portal.hasRun()) {
      return;
    }
    if (command instanceof Command.Sql sql) {
      runSql(portal, sql, describe != Describe.NO, last);
    } else if (command instanceof Command.Show show) {
      portal.ran("SHOW", show(show), describe != Describe.NO);
    } else if (command instanceof Command.Catalog catalog) {
      steps.next(() -> runCatalog(portal, catalog.query(), describe != Describe.NO));
      transaction.enter(Kind.QUERY, last);
    } else {
      portal.ran(runOwn(command, last));
    }
  }

  /** A result that streams may still fail, so its transaction ends behind its rows. */
  private void commitUnlessStreaming(Portal portal) {
    if (!portal.isStreaming()) {
      transaction.commitImplicit();
    }
  }

  private void limitStreaming(Portal portal) {
    if (portal.isStreaming() && variables.timeoutMillis() > 0) {
      CompletableFuture<Void> sent = new CompletableFuture<>();
      steps.unlessDone(sent, variables.timeoutMillis(), portal::close);
      steps.next(() -> sent.complete(null));
    }
  }

  private void runSql(Portal portal, Command.Sql sql, boolean describing, boolean last) {
    for (int i = sql.statements().size() - 1; i >= 0; i--) {
      String statement = sql.statements().get(i);
      steps.next(
          () ->
              transaction.stream(
                  statement,
                  portal,
                  result ->
                      typeResults(
                          portal,
                          result,
                          describing,
                          () -> ran(portal, sql, result, describing, last))));
    }
    new MissedRows(session, steps).refuse(sql);
    // A write whose rows may yet be refused must not have committed by then.
    boolean mayBeRefused =
        sql.kind() == Kind.WRITE
            && (portal.formats.count() > 1 || portal.statement.mayRefuseRows(describing));
    transaction.enter(sql.kind(), last && sql.statements().size() == 1 && !mayBeRefused);
  }

  /** A plain name may stand for a view's expression, whose type only the signature has. */
  private void typeResults(Portal portal, SqlResult result, boolean describing, Runnable then) {
    Statement statement = portal.statement;
    if (describing
        && !portal.isStreaming()
        && statement.results.lacksSignature(result.columns())
        && statement.command instanceof Command.Sql sql
        && sql.kind() == Kind.QUERY) {
      steps.await(
          Signature.of(session, sql.statements().get(0)),
          signature -> {
            statement.results = new ResultTypes(signature, statement.results.settings());
            then.run();
          });
    } else {
      then.run();
    }
  }

  private void ran(
      Portal portal, Command.Sql sql, SqlResult result, boolean describing, boolean last) {
    portal.ran(sql.tag(), result, describing);
    if (describing && sql.parameters() > 0) {
      prepared.remember(portal.statement);
    } else if (!describing && last && sql.kind() == Kind.QUERY && transaction.status() == 'I') {
      portal.refreshStaleText();
    }
  }

  private void runCatalog(Portal portal, CatalogQuery query, boolean describing) {
    var client =
        new CatalogQuery.Client(
            variables.user(),
            variables.database(),
            declared -> portal.statement.results.declared(declared).oid);
    transaction.execute(
        query.sql(),
        portal.arguments,
        found -> portal.ran("SELECT", query.answer(found, client), describing));
  }

  /** Returns the tag. */
  private String runOwn(Command command, boolean last) {
    if (command instanceof Command.Begin begin) {
      transaction.begin(begin);
      return "BEGIN";
    } else if (command instanceof Command.MistakenBegin begin) {
      throw transaction.refuse(begin);
    } else if (command instanceof Command.Done done) {
      return done.tag();
    } else if (command instanceof Command.Commit || command instanceof Command.Rollback) {
      return transaction.end(command instanceof Command.Commit);
    } else if (command instanceof Command.RollbackTo savepoint) {
      transaction.rollBackTo(savepoint);
      return "ROLLBACK";
    } else if (command instanceof Command.SetVariable set) {
      variables.set(set, transaction.isExplicit());
      return set.tag();
    } else if (command instanceof Command.SetTransaction set) {
      transaction.set(set, last);
      return "SET";
    } else if (command instanceof Command.Deallocate one && one.name() != null) {
      var unused = prepared.statement(one.name());
      prepared.closeStatement(one.name());
      return "DEALLOCATE";
    } else if (command instanceof Command.Deallocate) {
      prepared.closeStatements();
      return "DEALLOCATE ALL";
    } else if (command instanceof Command.CloseAll) {
      prepared.closePortals();
      return "CLOSE CURSOR ALL";
    }
    return "";
  }

  private SqlResult show(Command.Show show) {
    List<Object> row = List.of(variables.get(show.name()));
    return new SqlResult(List.of(new SqlColumn(show.name(), "TEXT")), List.of(row), 0, 0);
  }

  private void beginCopy(Command command, boolean last) {
    if (command instanceof Command.CopyQuery wanted) {
      copyOut(wanted.query(), new CopyOut(wanted.format(), false), last);
    } else if (command instanceof Command.Copy wanted) {
      Consumer<String> begin =
          wanted.inward()
              ? query -> copyIn(query, wanted)
              : query -> copyOut(query, new CopyOut(wanted.format(), true), last);
      steps.next(() -> steps.await(queryOf(wanted), begin));
      transaction.enter(wanted.inward() ? Kind.WRITE : Kind.QUERY, false);
    }
  }

  /** Selects the columns that are copied. The pragma leaves out the generated ones. */
  private CompletionStage<String> queryOf(Command.Copy wanted) {
    CompletionStage<List<String>> columns =
        wanted.columns().isEmpty()
            ? session
                .execute("SELECT name FROM pragma_table_info(?)", wanted.table())
                .thenApply(found -> found.rows().stream().map(it -> (String) it.get(0)).toList())
            : CompletableFuture.completedFuture(wanted.columns());
    return columns
        .thenApply(
            names -> names.isEmpty() ? List.of("*") : names.stream().map(Quoting::name).toList())
        // An index that has all the columns would give the rows in its own order.
        .thenApply(
            names ->
                "SELECT %s FROM %s NOT INDEXED"
                    .formatted(String.join(", ", names), Quoting.name(wanted.table())));
  }

  private void copyIn(String query, Command.Copy wanted) {
    steps.await(
        session.describe(query),
        table -> {
          copy = new CopyIn(wanted, table.columns(), session, steps, maxLineBytes, variables);
          replies.copyIn(table.columns().size());
        });
  }

  private void copyOut(String query, CopyOut lines, boolean last) {
    Consumer<Statement> send =
        statement -> {
          statement.results = new ResultTypes(Signature.UNKNOWN, TypeSettings.PRINTED);
          Portal portal = new Portal(statement, List.of(), Formats.TEXT, 0);
          prepared.add("", portal);
          replies.copyOut(lines);
          run(portal, Describe.ROWS, 0, last);
        };
    new Preparer(session, steps, variables, transaction).prepare("", query, new int[0], send);
  }

  boolean isCopying() {
    return copy != null;
  }

  void copyData(byte[] data) {
    copy.add(data, 0);
  }

  void copyDone(boolean last) {
    CopyIn done = copy;
    copy = null;
    steps.next(() -> replies.complete("COPY " + done.count()));
    if (last) {
      steps.next(transaction::commitImplicit);
    }
    done.finish();
  }

  void dropCopy() {
    copy = null;
  }

  long heldBytes() {
    return copy == null ? 0 : copy.heldBytes();
  }
}
