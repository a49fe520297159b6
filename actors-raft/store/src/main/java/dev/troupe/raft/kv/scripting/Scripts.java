package dev.troupe.raft.kv.scripting;

import static dev.troupe.raft.kv.KvCommand.FIRST_SCRIPT_KEY;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.raft.kv.Attempt;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvErrors;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Resp2;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.keyspace.UndoLog;
import dev.troupe.raft.kv.migration.RefusalTexts;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.syntax.Refusals;
import dev.troupe.raft.kv.syntax.ScriptSyntax;
import dev.troupe.raft.script.Refusal;
import dev.troupe.raft.script.ScriptEngine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Applies EVAL, SCRIPT LOAD and SCRIPT FLUSH. The scripts of one entry share their limits. */
public final class Scripts {

  private static final int RESP3 = 3;

  private final ScriptEngine engine = new ScriptEngine();
  private boolean confined;
  private Consumer<byte[]> load = key -> {};
  private long index;
  private ScriptShare share; // null until the entry runs a script

  public static boolean handles(KvOp op) {
    return op == KvOp.EVAL || op == KvOp.SCRIPT_LOAD || op == KvOp.SCRIPT_FLUSH;
  }

  /** Other keys than the declared ones may be in another group, or locked. */
  public void confine() {
    confined = true;
  }

  /** For a store that has an undeclared key only once it was told of it. */
  public void loadBy(Consumer<byte[]> loader) {
    load = loader;
  }

  public void beginEntry(long entryIndex) {
    index = entryIndex;
  }

  /** For a command that is an entry by itself. */
  public byte[] apply(Store store, KvReader ask, long time) {
    return ask.isAttempt()
        ? Attempt.run(
            store,
            ask.memoryBytes(),
            "script",
            attempt -> apply(store, ask, time, Long.MAX_VALUE, attempt))
        : apply(store, ask, time, Long.MAX_VALUE, null);
  }

  /** Lets go of the entry's undo log. */
  public void endEntry() {
    share = null;
  }

  /**
   * @param room the largest reply, in bytes
   * @param attempt null without {@link Revision#ATTEMPTS}
   */
  public byte[] apply(Store store, KvReader ask, long time, long room, Attempt attempt) {
    if (ask.op() == KvOp.SCRIPT_FLUSH) {
      store.scripts().clear();
      return Resp.OK;
    }
    if (share == null) {
      share = new ScriptShare(store, 31 * index + time, ask.has(Revision.COLLECTIONS), attempt);
    }
    try {
      if (ask.op() == KvOp.EVAL) {
        return eval(store, ask, time, room);
      }
      if (ask.count() != 1) {
        return KvErrors.MALFORMED;
      }
      byte[] source = ask.copy(0);
      check(source);
      return Resp.bulk(store.scripts().add(source));
    } catch (CommandException e) {
      byte[] error = Resp.error(e.getMessage());
      return attempt == null ? error : attempt.accept(error);
    }
  }

  private byte[] eval(Store store, KvReader ask, long time, long room) throws CommandException {
    KvSettings limits = ask.count() < FIRST_SCRIPT_KEY ? null : ScriptSyntax.limits(ask.copy(0));
    if (limits == null || ask.number() < 0 || ask.number() > ask.count() - FIRST_SCRIPT_KEY) {
      return KvErrors.MALFORMED;
    }
    byte[] source = ask.has(KvCommand.BY_DIGEST) ? store.scripts().use(ask.copy(1)) : ask.copy(1);
    if (source == null) {
      return KvErrors.NO_SCRIPT;
    }
    share.compile(source);
    ScriptEngine.Checked script = check(source);
    if (!ask.has(KvCommand.BY_DIGEST)) {
      store.scripts().add(source);
    }
    ScriptCalls calls = new ScriptCalls(store, access(ask, script), limits, time, share);
    int args = FIRST_SCRIPT_KEY + (int) ask.number();
    calls.follow(ask);
    if (confined) {
      calls.confineTo(
          new ScriptReach(
              copies(ask, FIRST_SCRIPT_KEY, args), ask.has(Revision.REACHES_SLOTS), load));
    }
    List<byte[]> keys = copies(ask, FIRST_SCRIPT_KEY, args).stream().map(Databases::name).toList();
    Supplier<byte[]> run =
        () ->
            engine.run(
                source,
                keys,
                copies(ask, args, ask.count()),
                share.random.nextLong(),
                RESP3,
                (words, protocol) ->
                    protocol == RESP3
                        ? calls.call(words, false)
                        : Resp2.of(calls.call(words, true)),
                share.interpreter);
    long most = Math.min(room, limits.maxReplyBytes());
    if (share.attempt != null) {
      boolean alone = room == Long.MAX_VALUE;
      share.interpreter.admitRepliesBy(
          alone ? share.attempt::endsWithReplyOf : size -> size <= most);
      share.interpreter.raiseRefusals(ask.has(Revision.TYPED_REFUSALS));
      return ask.has(Revision.TYPED_REFUSALS) ? unlessRefused(run, calls) : judgedByText(run.get());
    }
    if (ask.has(Revision.COLLECTIONS)) {
      return wholeOrNot(store, run, calls, most);
    }
    byte[] reply = run.get();
    return reply.length > most ? KvErrors.SCRIPT_REPLY_TOO_LARGE : reply;
  }

  /** A refused command ends the run by itself. */
  private byte[] unlessRefused(Supplier<byte[]> run, ScriptCalls calls) {
    byte[] reply;
    try {
      reply = run.get();
    } catch (Refusal refusal) {
      return share.attempt.accept(refusal.reply());
    }
    return calls.hasFailedForLack(reply)
        ? share.attempt.accept(
            Resp.error("UNSUPPORTED " + Refusals.text(reply).replaceFirst("^ERR ", "")))
        : reply;
  }

  /**
   * A refused command has ended the run already, so any other code than ERR is the script's own.
   */
  private byte[] judgedByText(byte[] reply) {
    String code = RefusalTexts.code(reply);
    if (Refusals.lacksCode(reply) || code != null) {
      share.attempt.accept(code == null ? reply : Refusals.withCode(code, reply));
    }
    return reply;
  }

  /** Redis has no such limits, so no script expects to be stopped half-way. */
  private byte[] wholeOrNot(Store store, Supplier<byte[]> run, ScriptCalls calls, long mostBytes) {
    int limitsBefore = share.limitsReached();
    UndoLog log = new UndoLog(store, false);
    store.logTo(log);
    byte[] reply = run.get();
    store.logTo(null);
    boolean limited = share.limitsReached() > limitsBefore || calls.hasMetLimit();
    if (!limited && reply.length <= mostBytes) {
      return reply;
    }
    log.undo();
    String why =
        !limited
            ? "ERR the script's reply is over troupe.kv.max-reply-bytes"
            : reply[0] == '-'
                ? new String(reply, 1, reply.length - 3, UTF_8)
                : "ERR a command of the script has reached a limit";
    return Resp.error(why + " (the script is undone)");
  }

  private ScriptEngine.Checked check(byte[] source) throws CommandException {
    ScriptEngine.Checked script = engine.check(source, share.interpreter);
    if (script.error() != null) {
      throw new CommandException(script.error());
    }
    return script;
  }

  /** A script with a shebang has declared what it does, and is refused before it runs. */
  private static ScriptCalls.Access access(KvReader ask, ScriptEngine.Checked script)
      throws CommandException {
    if (script.noWrites() || ask.has(KvCommand.READ_ONLY) && !script.shebang()) {
      return ScriptCalls.Access.READ;
    }
    if (ask.has(KvCommand.READ_ONLY)) {
      throw new CommandException(
          "ERR Can not execute a script with write flag using *_ro command.");
    }
    boolean full = ask.has(KvCommand.STORE_FULL);
    if (full && script.shebang() && !script.flags().contains("allow-oom")) {
      throw CommandException.outOfMemory();
    }
    return full && !script.shebang() ? ScriptCalls.Access.SHRINK : ScriptCalls.Access.WRITE;
  }

  private static List<byte[]> copies(KvReader ask, int from, int to) {
    return IntStream.range(from, to).mapToObj(ask::copy).toList();
  }
}
