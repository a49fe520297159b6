package dev.troupe.raft.kv.scripting;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandCost;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Commands;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KeyPositions;
import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvSyntax;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Queries;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.command.Command;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.syntax.Missing;
import dev.troupe.raft.kv.syntax.Refusals;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** The commands that one run of a script calls. */
final class ScriptCalls {

  /** What a script may do. */
  enum Access {
    READ,
    /** The store is full: the first write must be none that can make it grow. */
    SHRINK,
    WRITE
  }

  /** The errors of the store's limits on a command, each of which names its setting. */
  private static final Pattern LIMIT =
      Pattern.compile("-TOOLARGE |-ERR the [a-z ]+ troupe\\.kv\\.max-");

  private final Store store;
  private final Access access;
  private final KvSettings limits;
  private final long time;
  private final ScriptShare share;
  private final KvReader one = new KvReader();

  private boolean hasWritten;
  private boolean selectRefused;
  private int revisions;
  private boolean metLimit;
  private String lack; // the last error for a command that only Redis after 7.0 has
  private int database;
  private ScriptReach reach; // null: any key

  ScriptCalls(Store store, Access access, KvSettings limits, long time, ScriptShare share) {
    this.store = store;
    this.access = access;
    this.limits = limits;
    this.time = time;
    this.share = share;
  }

  void confineTo(ScriptReach keys) {
    reach = keys;
  }

  /** Gives the script what its entry asks for. */
  void follow(KvReader eval) {
    if (eval.has(Revision.STRICT_ERRORS)) {
      revisions |= Revision.STRICT_ERRORS.flag();
    }
    if (eval.has(Revision.TYPED_REFUSALS)) {
      revisions |= Revision.TYPED_REFUSALS.flag();
    }
    if (eval.has(Revision.COLLECTIONS)) {
      revisions |= Revision.COLLECTIONS.flag() | (eval.isAttempt() ? Revision.ATTEMPTS.flag() : 0);
      database = (int) eval.second() & Databases.FLAG_BITS;
    }
  }

  /** True if a command was refused for its size or its work. */
  boolean hasMetLimit() {
    return metLimit;
  }

  /** True if the script has not done without such a command, but passed its error on. */
  boolean hasFailedForLack(byte[] reply) {
    return lack != null && reply[0] == '-' && Refusals.text(reply).contains(lack);
  }

  /** The reply to one command, which has at least a name. */
  byte[] call(List<byte[]> words, boolean resp2) {
    Words command = new Said(words, time, share.random, revisions, database, resp2);
    byte[] reply = answer(command);
    if (share.attempt != null) {
      return share.attempt.accept(reply);
    }
    metLimit |= reply[0] == '-' && LIMIT.matcher(new String(reply, ISO_8859_1)).lookingAt();
    return reply;
  }

  private byte[] answer(Words command) {
    try {
      KvSyntax.Form form = KvSyntax.find(command);
      return form == null ? withoutStore(command) : execute(form, command);
    } catch (CommandException e) {
      return Resp.error(e.getMessage());
    }
  }

  private byte[] withoutStore(Words c) throws CommandException {
    if (c.is(0, "ping") && c.count() == 1) {
      return Resp.simple("PONG");
    }
    if ((c.is(0, "ping") || c.is(0, "echo")) && c.count() == 2) {
      return Resp.bulk(c.bytes(1));
    }
    boolean strict = c.has(Revision.STRICT_ERRORS);
    selectRefused |= strict && c.is(0, "select");
    if (c.is(0, "select") && c.count() == 2) {
      database = Databases.number(c, 1);
      selectRefused = false;
      return Resp.OK;
    }
    if (c.has(Revision.TYPED_REFUSALS)) {
      Missing.refuseInScript(c);
    }
    if (strict && !(c.has(Revision.ATTEMPTS) && Missing.isProbedFor(c))) {
      Missing.refuseCommand(c);
    }
    String unknown = "Unknown Redis command called from script: '" + c.excerpt(0) + "'";
    lack = Missing.isProbedFor(c) ? unknown : lack;
    throw new CommandException("ERR " + unknown);
  }

  private byte[] execute(KvSyntax.Form form, Words command) throws CommandException {
    admit(form, command);
    share.charge(command.is(0, "restore") ? limits.maxValueBytes() : 0); // it may be compressed
    byte[] payload =
        KeyPositions.scope(database, form.parser().encode(command, share.limitsOfCall(limits)));
    Revision.HIDES_DUE_KEYS.mark(payload);
    if (reach != null && !command.is(0, "publish")) {
      long unloaded = store.bytes();
      reach.admit(KvFootprint.of(payload));
      share.loaded(store.bytes() - unloaded);
    }
    one.read(payload);
    boolean writes = !one.op().isQuery() && !command.is(0, "publish");
    if (share.attempt != null) {
      hasWritten |= writes;
      return share.attempt.execute(one, time);
    }
    share.charge(payload.length + new CommandCost(store, one).expectedWork());
    long before = store.bytes();
    byte[] reply =
        one.op().isQuery()
            ? new Queries(store, one, time).answer()
            : new Commands(store, one, time).apply();

    hasWritten |= writes;
    share.done(reply.length + Math.max(0, store.bytes() - before));
    return reply;
  }

  private void admit(KvSyntax.Form form, Words command) throws CommandException {
    if (selectRefused) {
      throw Missing.database(command);
    }
    if (!Command.fits(form.arity(), command.count())) {
      throw new CommandException("ERR Wrong number of args calling Redis command from script");
    }
    if (form.flags().contains("noscript")) {
      throw new CommandException("ERR This Redis command is not allowed from script");
    }
    if (command.count() > limits.maxArguments()) {
      throw Limits.over("command", "max-arguments", limits.maxArguments());
    }
    if (form.flags().contains("write") && access == Access.READ) {
      throw new CommandException("ERR Write commands are not allowed from read-only scripts.");
    }
    if (share.attempt == null && form.name().equals("publish")) {
      share.published(command.length(1) + command.length(2));
    }
    if (Command.grows(form.flags(), command)) {
      if (access == Access.SHRINK && !hasWritten) { // as in Redis: never half-way
        throw CommandException.outOfMemory();
      }
      if (share.attempt == null) {
        share.checkGrowth();
      }
    }
  }

  private record Said(
      List<byte[]> words,
      long nowMillis,
      Random chance,
      int revisions,
      int database,
      boolean isResp2)
      implements Words {
    private static final int EXCERPT = 128;

    @Override
    public boolean has(Revision change) {
      return change.isIn(revisions);
    }

    @Override
    public boolean isInScript() {
      return true;
    }

    @Override
    public int count() {
      return words.size();
    }

    @Override
    public int length(int argument) {
      return words.get(argument).length;
    }

    @Override
    public void copyTo(int argument, byte[] target, int at) {
      System.arraycopy(words.get(argument), 0, target, at, length(argument));
    }

    /** No copy: nobody changes the words. */
    @Override
    public byte[] bytes(int argument) {
      return words.get(argument);
    }

    @Override
    public String excerpt(int argument) {
      return new String(words.get(argument), 0, Math.min(length(argument), EXCERPT), ISO_8859_1);
    }

    @Override
    public boolean is(int argument, String word) {
      return excerpt(argument).equalsIgnoreCase(word);
    }

    @Override
    public long random() {
      return chance.nextLong();
    }
  }
}
