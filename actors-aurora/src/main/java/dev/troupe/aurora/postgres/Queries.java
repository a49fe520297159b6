package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlSession;
import dev.troupe.aurora.postgres.Runner.Describe;
import dev.troupe.aurora.postgres.values.Argument;
import dev.troupe.aurora.postgres.wire.Formats;
import dev.troupe.aurora.postgres.wire.Message;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Simple queries, extended queries and COPY of a client that has logged in.
 *
 * <p>Describe and Execute of a portal wait for the message after them. If Execute follows Describe,
 * the values can tell the types that the schema leaves open. If Sync follows Execute, the statement
 * commits by itself, without BEGIN and COMMIT. A client cannot tell, as it is owed no answer before
 * its Flush or Sync.
 */
final class Queries {
  private final Prepared prepared = new Prepared();
  private final Steps steps;
  private final Replies replies;
  private final Transaction transaction;
  private final Runner runner;
  private final Preparer preparer;
  private final ScriptGuard guard;

  /** The rest of a simple query, while one runs. */
  private Tokens script;

  private int scriptBytes;
  private StringBuilder trigger = new StringBuilder();
  private String current = "";
  private Portal toDescribe;
  private Portal toExecute;
  private int rowsWanted;
  private boolean skippingToSync;

  Queries(SqlSession session, Steps steps, Replies replies, Variables variables, int maxLineBytes) {
    this.steps = steps;
    this.replies = replies;
    guard = new ScriptGuard(replies);
    transaction = new Transaction(session, steps, replies, variables, prepared::stopQueries);
    preparer = new Preparer(session, steps, variables, transaction);
    runner = new Runner(session, steps, replies, variables, transaction, prepared, maxLineBytes);
  }

  long heldBytes() {
    return prepared.bytes() + scriptBytes + trigger.length() + runner.heldBytes();
  }

  /** False if something that waited for this message comes first; then it is offered again. */
  boolean receive(Message message) {
    if (toExecute != null) {
      run(
          toExecute,
          toDescribe == null ? Describe.NO : Describe.ALWAYS,
          rowsWanted,
          message.type == 'S');
      toExecute = null;
      toDescribe = null;
      return false;
    }
    if (toDescribe != null
        && (message.type != 'E' || !toDescribe.equals(prepared.portal(message.peekString())))) {
      describe(toDescribe);
      toDescribe = null;
      return false;
    }
    steps.next(runner.isCopying() ? () -> whileCopying(message) : () -> handle(message));
    return true;
  }

  private void handle(Message message) {
    if (skippingToSync && "QPBDECH".indexOf(message.type) >= 0) {
      return;
    }
    switch (message.type) {
      case 'Q' -> query(message);
      case 'P' -> parse(message);
      case 'B' -> bind(message);
      case 'D' -> describe(message);
      case 'E' -> execute(message);
      case 'C' -> close(message);
      case 'H' -> replies.flush();
      case 'S' -> sync();
      case 'd', 'c', 'f' -> {} // the rest of a COPY that has failed
      default -> throw PgError.violation("invalid frontend message type " + (int) message.type);
    }
  }

  /** Tells the client, and ends what the error ends. */
  void failed(PgError error) {
    guard.beforeError();
    replies.error(error.withDialect(current));
    runner.dropCopy();
    trigger = new StringBuilder();
    toDescribe = null;
    toExecute = null;
    skippingToSync = script == null;
    if (script != null) {
      steps.next(this::ready);
    }
    transaction.failed();
  }

  private void sync() {
    skippingToSync = false;
    // Like the end of a simple query: ReadyForQuery also follows a commit that fails.
    script = new Tokens("");
    continueScript();
  }

  private void ready() {
    script = null;
    scriptBytes = 0;
    guard.queryEnded();
    current = "";
    if (transaction.status() == 'I') {
      prepared.closePortals();
    }
    replies.ready(transaction.status());
  }

  private void query(Message message) {
    script = new Tokens(""); // so that bad text is answered as a simple query's error
    script = new Tokens(message.string());
    message.end();
    scriptBytes = message.size();
    if (!script.hasStatement()) {
      replies.empty('I');
    }
    continueScript();
  }

  private void continueScript() {
    if (script == null || runner.isCopying()) {
      return;
    }
    if (!trigger.isEmpty()) {
      throw PgError.syntax("CREATE TRIGGER lacks its END");
    }
    if (!script.hasStatement()) {
      steps.next(transaction::commitImplicit, this::ready);
      return;
    }
    steps.next(this::continueScript);
    String text = script.takeStatement();
    guard.admit(text);
    prepare("", text, new int[0], this::runSimple);
  }

  private void prepare(String name, String text, int[] types, Consumer<Statement> then) {
    current = text;
    if (trigger.isEmpty()) {
      preparer.prepare(name, text, types, then);
    } else { // A part of a trigger does not compile alone.
      then.accept(Statement.untyped(text, preparer.variables()));
    }
  }

  private void runSimple(Statement statement) {
    Portal portal = new Portal(statement, List.of(), Formats.TEXT, 0);
    prepared.add("", portal);
    run(portal, Describe.ROWS, 0, !script.hasStatement());
  }

  private void run(Portal portal, Describe describe, int rows, boolean last) {
    current = portal.statement.text;
    runner.run(script == null ? joinTrigger(portal, last) : portal, describe, rows, last);
  }

  /**
   * pgjdbc cuts CREATE TRIGGER at the semicolons of its body, and sends each part as a statement.
   * They are answered without running, and the last one stands for the whole.
   */
  private Portal joinTrigger(Portal part, boolean last) {
    Statement statement = part.statement;
    if (trigger.isEmpty() && !Translation.beginsTrigger(statement.command)) {
      return part;
    }
    trigger.append(statement.text).append(';');
    if (!last && !(statement.command instanceof Command.Commit)) {
      part.ran("CREATE TRIGGER");
      return part;
    }
    String whole = trigger.toString();
    trigger = new StringBuilder();
    return new Portal(Statement.untyped(whole, preparer.variables()), List.of(), Formats.TEXT, 0);
  }

  private void whileCopying(Message message) {
    switch (message.type) {
      case 'd' -> runner.copyData(message.rest());
      case 'c' -> {
        steps.next(this::continueScript);
        runner.copyDone(script != null && !script.hasStatement());
      }
      case 'f' -> throw new PgError("57014", "COPY from stdin failed: " + message.string());
      case 'H', 'S' -> {} // sent by a client that could not know that its statement is a COPY
      default -> throw PgError.violation("unexpected message during COPY: " + (int) message.type);
    }
  }

  private void parse(Message message) {
    String name = message.string();
    Tokens sql = new Tokens(message.string());
    int[] types = new int[message.int16()];
    Arrays.setAll(types, i -> message.int32());
    message.end();
    if (name.isEmpty()) {
      prepared.closeStatement(name);
    }
    String text = sql.hasStatement() ? sql.takeStatement() : "";
    if (sql.hasStatement()) {
      throw PgError.syntax("cannot insert multiple commands into a prepared statement");
    }
    prepare(
        name,
        text,
        types,
        statement -> {
          prepared.add(name, statement);
          replies.empty('1');
        });
  }

  private void bind(Message message) {
    String name = message.string();
    Statement statement = prepared.statement(message.string());
    Formats formats = Formats.read(message);
    int count = message.int16();
    if (count != statement.parameters.count()) {
      throw new PgError(
          "08P01",
          "bind message supplies %s parameters, but the statement requires %s"
              .formatted(count, statement.parameters.count()));
    }
    formats.check(count);
    List<Argument> arguments = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int length = message.int32();
      byte[] bytes = length == -1 ? null : message.bytes(length);
      arguments.add(statement.parameters.read(i, formats.isBinary(i), bytes));
    }
    List<Argument> used = arguments.subList(0, Preparer.parameters(statement.command));
    Portal portal = new Portal(statement, used, Formats.read(message), message.size());
    message.end();
    prepared.add(name, portal);
    replies.empty('2');
  }

  private void describe(Message message) {
    boolean ofPortal = isOfPortal(message);
    String name = message.string();
    message.end();
    if (ofPortal) {
      toDescribe = prepared.portal(name);
      return;
    }
    Statement statement = prepared.statement(name);
    runner.columns(
        statement.command,
        signature -> {
          replies.parameterDescription(statement.parameters.describe());
          prepared.foresee(statement, signature, true);
          statement.describe(Formats.TEXT, replies);
        });
  }

  private void describe(Portal portal) {
    if (portal.hasRun()) {
      portal.describe(replies, true);
      return;
    }
    runner.columns(
        portal.statement.command,
        signature -> {
          prepared.foresee(portal.statement, signature, false);
          portal.statement.describe(portal.formats, replies);
        });
  }

  private void execute(Message message) {
    String name = message.string();
    rowsWanted = message.int32();
    message.end();
    toExecute = prepared.portal(name);
  }

  private void close(Message message) {
    boolean ofPortal = isOfPortal(message);
    String name = message.string();
    message.end();
    if (ofPortal) {
      prepared.closePortal(name);
    } else {
      prepared.closeStatement(name);
    }
    replies.empty('3');
  }

  private static boolean isOfPortal(Message message) {
    int kind = message.int8();
    if (kind != 'P' && kind != 'S') {
      throw PgError.violation("invalid message subtype " + kind);
    }
    return kind == 'P';
  }
}
