package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.Command.Kind;
import java.util.List;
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
  void columns(Command command, Consumer<List<SqlColumn>> then) {
    transaction.admit(command);
    if (command instanceof Command.Sql sql && sql.statements().size() == 1) {
      steps.await(session.describe(sql.statements().get(0)), it -> then.accept(it.columns()));
    } else {
      List<SqlColumn> columns = command instanceof Command.Show it ? show(it).columns() : List.of();
      steps.next(() -> then.accept(columns));
    }
  }

  /**
   * Runs it unless it has run, and sends its next rows.
   *
   * @param last whether an implicit transaction ends with it; it commits before the client hears
   */
  void run(Portal portal, Describe describe, int rows, boolean last) {
    Command command = portal.statement.command;
    transaction.admit(command);
    if (command instanceof Command.Copy wanted) {
      steps.next(() -> beginCopy(wanted, describe));
      transaction.enter(Kind.WRITE, false);
      return;
    }
    steps.next(
        () -> {
          if (describe != Describe.NO) {
            portal.describe(replies, describe == Describe.ALWAYS);
          }
          portal.send(rows, replies, steps);
        });
    if (last) {
      steps.next(transaction::commitImplicit);
    }
    if (portal.hasRun()) {
      return;
    }
    if (command instanceof Command.Sql sql) {
      runSql(portal, sql, describe != Describe.NO, last);
    } else if (command instanceof Command.Show show) {
      portal.ran("SHOW", show(show), describe != Describe.NO);
    } else {
      portal.ran(runOwn(command));
    }
  }

  private void runSql(Portal portal, Command.Sql sql, boolean describing, boolean last) {
    for (int i = sql.statements().size() - 1; i >= 0; i--) {
      String statement = sql.statements().get(i);
      steps.next(
          () ->
              transaction.execute(
                  statement,
                  portal.arguments,
                  result -> {
                    portal.ran(sql.tag(), result, describing);
                    if (describing && sql.parameters() > 0) {
                      prepared.remember(portal.statement);
                    }
                  }));
    }
    // A write whose rows may yet be refused must not have committed by then.
    boolean mayBeRefused =
        sql.kind() == Kind.WRITE
            && (portal.formats.count() > 1 || (!describing && portal.statement.hasPromisedRows()));
    transaction.enter(sql.kind(), last && sql.statements().size() == 1 && !mayBeRefused);
  }

  /** Returns the tag. */
  private String runOwn(Command command) {
    if (command instanceof Command.Begin begin) {
      transaction.begin(begin);
      return "BEGIN";
    } else if (command instanceof Command.Commit || command instanceof Command.Rollback) {
      return transaction.end(command instanceof Command.Commit);
    } else if (command instanceof Command.RollbackTo savepoint) {
      transaction.rollBackTo(savepoint);
      return "ROLLBACK";
    } else if (command instanceof Command.SetVariable set) {
      variables.set(set);
      return set.tag();
    } else if (command instanceof Command.SetTransaction set) {
      transaction.setReadOnly(set.readOnly());
      return "SET";
    } else if (command instanceof Command.Deallocate one && one.name() != null) {
      var unused = prepared.statement(one.name());
      prepared.closeStatement(one.name());
      return "DEALLOCATE";
    } else if (command instanceof Command.Deallocate) {
      prepared.closeStatements();
      return "DEALLOCATE ALL";
    }
    return "";
  }

  private SqlResult show(Command.Show show) {
    List<Object> row = List.of(variables.get(show.name()));
    return new SqlResult(List.of(new SqlColumn(show.name(), "TEXT")), List.of(row), 0, 0);
  }

  private void beginCopy(Command.Copy wanted, Describe describe) {
    steps.await(
        session.describe("SELECT " + wanted.columns() + " FROM " + wanted.table()),
        table -> {
          copy = new CopyIn(wanted, table.columns(), session, steps, maxLineBytes);
          if (describe == Describe.ALWAYS) {
            replies.empty('n');
          }
          replies.copyIn(table.columns().size());
        });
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
