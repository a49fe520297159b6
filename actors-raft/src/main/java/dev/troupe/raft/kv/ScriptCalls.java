package dev.troupe.raft.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.SlotTable.Entry;
import dev.troupe.raft.kv.command.Command;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The commands that one run of a script calls. */
final class ScriptCalls {

  /** What a script may do. */
  enum Access {
    READ,
    /** The store is full: the first write must be none that can make it grow. */
    SHRINK,
    WRITE
  }

  private static final int WORK_PER_KEY = 256;
  private static final int WORK_PER_SLOT = 8;
  private static final int WORK_PER_DIGIT = 256;

  /** The errors of the store's limits on a command, each of which names its setting. */
  private static final Pattern LIMIT =
      Pattern.compile("-TOOLARGE |-ERR the [a-z ]+ troupe\\.kv\\.max-");

  private final Store store;
  private final Access access;
  private final KvSettings limits;
  private final long time;
  private final ScriptShare share;
  private final KvReader one = new KvReader();
  private final Key key = new Key();
  private boolean hasWritten;
  private boolean strict;
  private boolean selectRefused;
  private boolean types;
  private boolean revision6;
  private boolean metLimit;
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

  /** See {@link KvCommand#STRICT}. */
  void beStrict() {
    strict = true;
  }

  /** See {@link KvCommand#TYPES}. */
  void serveTypes(int selected, boolean ofRevision6) {
    revision6 = ofRevision6;
    types = true;
    database = selected;
  }

  /** True if a command was refused for its size or its work. */
  boolean hasMetLimit() {
    return metLimit;
  }

  /** The reply to one command, which has at least a name. */
  byte[] call(List<byte[]> words, boolean resp2) {
    byte[] reply = answer(new Said(words, time, share.random, types, revision6, database, resp2));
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
    selectRefused |= strict && c.is(0, "select");
    if (c.is(0, "select") && c.count() == 2) {
      database = Databases.number(c, 1);
      selectRefused = false;
      return Resp.OK;
    }
    if (strict) {
      Missing.refuseCommand(c);
    }
    throw new CommandException(
        "ERR Unknown Redis command called from script: '" + c.excerpt(0) + "'");
  }

  private byte[] execute(KvSyntax.Form form, Words command) throws CommandException {
    admit(form, command);
    share.charge(command.is(0, "restore") ? limits.maxValueBytes() : 0); // it may be compressed
    byte[] payload = Databases.scope(database, form.parser().encode(command, limits));
    KvCommand.addFlag(payload, KvCommand.REVISED);
    if (reach != null && !command.is(0, "publish")) {
      long unloaded = store.bytes();
      reach.admit(KvFootprint.of(payload));
      share.loaded(store.bytes() - unloaded);
    }
    one.read(payload);
    share.charge(payload.length + expectedWork());
    long before = store.bytes();
    byte[] reply =
        one.op().isQuery()
            ? new Queries(store, one, time).answer()
            : new Commands(store, one, time).apply();
    hasWritten |= !one.op().isQuery() && !command.is(0, "publish");
    share.done(reply.length + Math.max(0, store.bytes() - before));
    return reply;
  }

  private void admit(KvSyntax.Form form, Words command) throws CommandException {
    if (selectRefused) {
      throw Missing.database(command);
    }
    if (!KvSyntax.fits(form.arity(), command.count())) {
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
    if (form.name().equals("publish")) {
      share.published(command.length(1) + command.length(2));
    }
    if (Command.grows(form.flags(), command)) {
      if (access == Access.SHRINK && !hasWritten) { // as in Redis: never half-way
        throw CommandException.outOfMemory();
      }
      share.checkGrowth();
    }
  }

  private long expectedWork() {
    long slots = (long) WORK_PER_SLOT * Slots.COUNT;
    return (long) WORK_PER_KEY * one.count()
        + switch (one.op()) {
          case KEYS -> slots + walk(store.size());
          case SCAN -> slots + walk(Math.min(store.size(), one.second()));
          case FLUSH ->
              slots
                  + (one.has(KvCommand.ONE_DATABASE) && store.size(database) < store.size()
                      ? WORK_PER_KEY * store.size(database)
                      : 0);
          case RANDOMKEY -> slots + WORK_PER_KEY * store.hidden();
          case DBSIZE -> WORK_PER_KEY * store.hidden();
          case APPEND, SETRANGE, SETBIT, DUMP -> valueBytes(0);
          case MGET -> IntStream.range(0, one.count()).mapToLong(this::valueBytes).sum();
          case INCRBYFLOAT -> WORK_PER_DIGIT * (valueBytes(0) + one.length(1));
          case LCS ->
              Long.BYTES * Math.min(Lcs.MOST_CELLS, (valueBytes(0) + 1) * (valueBytes(1) + 1));
          default -> 0;
        };
  }

  /** A match takes up to the product of the lengths of pattern and key. */
  private long walk(long keys) {
    long pattern = one.count() == 0 ? 0 : one.length(0);
    return keys * (WORK_PER_KEY + pattern * store.meanKeyBytes());
  }

  private long valueBytes(int argument) {
    Entry entry = store.find(one.key(key, argument));
    return entry != null && entry.content instanceof byte[] value ? value.length : 0;
  }

  private record Said(
      List<byte[]> words,
      long nowMillis,
      Random chance,
      boolean hasTypes,
      boolean hasRevision6,
      int database,
      boolean isResp2)
      implements Words {
    private static final int EXCERPT = 128;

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
