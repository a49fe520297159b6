package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.Tokens;

/**
 * Keeps the payload of a refused statement from running as statements. psql cuts a script by
 * itself, and after an error goes on with the next line, which may be a row of COPY or part of a
 * trigger.
 */
final class ScriptGuard {
  private final Replies replies;
  private String current = "";
  private long copiesBefore;
  private boolean inTrigger;

  ScriptGuard(Replies replies) {
    this.replies = replies;
  }

  /** Comes before each statement of a simple query. */
  void admit(String statement) {
    current = statement;
    copiesBefore = replies.copiesIn();
    Tokens tokens = new Tokens(statement);
    boolean endsTrigger = inTrigger && tokens.is("END");
    inTrigger =
        (inTrigger
                && tokens.takeAny(
                    "INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "VALUES", "WITH"))
            || isCutTrigger(statement);
    if (inTrigger || endsTrigger) {
      throw PgError.syntax(
          "CREATE TRIGGER was cut at a semicolon, so all up to its END is refused;"
              + " in psql write \\; within the body");
    }
  }

  /** Only in such a trigger does a statement's text include its last semicolon. */
  private static boolean isCutTrigger(String statement) {
    if (!statement.endsWith(";")) {
      return false;
    }
    Tokens tokens = new Tokens(statement);
    tokens.skipTo("BEGIN");
    tokens.skipTo(";");
    return tokens.take(";") && tokens.atEnd();
  }

  /** Asks for the rows of a COPY that fails before it has done so. They are then passed over. */
  void beforeError() {
    if (replies.copiesIn() == copiesBefore && CopySyntax.announcesRows(current)) {
      replies.copyIn(0);
    }
    queryEnded();
  }

  void queryEnded() {
    current = "";
  }
}
