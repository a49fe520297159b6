package dev.troupe.raft.redis;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvWatch;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.scripting.UnloadedScripts;
import dev.troupe.raft.redis.resp.RespCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a connection watches, and what it has queued since MULTI. Nothing of it is in the group:
 * EXEC sends all at once, the watched keys as conditions. What it holds counts in the budget of all
 * connections. Belongs to the connection's event loop.
 */
final class Transaction {

  /** What a command or a key takes beside its own bytes, here and in the log. */
  private static final int OVERHEAD = 64;

  private final Front front;
  private final Budget.Kept kept;
  private final Map<ByteBuffer, byte[]> watched = new LinkedHashMap<>(); // key to version
  private List<byte[]> commands = new ArrayList<>(0);
  private List<byte[]> known = new ArrayList<>(0); // replies; null for what the group says
  private final UnloadedScripts scripts = new UnloadedScripts();
  private int watches; // that were asked for
  private int watchesAnswered;
  private boolean open;
  private boolean spoiled;
  private boolean spoiledAgain;
  private boolean changes;
  private boolean mayGrow;
  private boolean bulky;

  Transaction(Front front, ClientLogin login) {
    this.front = front;
    this.kept = front.budget.keptBy(login);
  }

  /** True between MULTI and EXEC or DISCARD. */
  boolean isOpen() {
    return open;
  }

  /** How many commands are queued; -1 outside of a transaction. */
  int queued() {
    return open ? known.size() : -1;
  }

  boolean isWatching() {
    return watches > 0;
  }

  void begin() {
    open = true;
  }

  /** True from its second refused command on: it counts as one refusal. */
  boolean wasSpoiledBefore() {
    return spoiledAgain;
  }

  /** It will not be executed: a command was refused. */
  void spoil() {
    spoiledAgain = spoiled;
    if (open && !spoiled) {
      spoiled = true;
      forgetCommands();
    }
  }

  /**
   * Adds a command.
   *
   * @param growing whether it may make the store grow
   */
  void queue(Request request, boolean growing) throws CommandException {
    byte[] payload = scripts.queue(request.payload);
    if (!spoiled) {
      reserve(payload.length);
      commands.add(payload);
      known.add(null);
      changes |= !request.query;
      bulky |= request.bulky;
      mayGrow |= growing;
    }
  }

  /** Takes the source of a refused EVAL, or null. */
  void noteScript(byte[] source) {
    if (source != null) {
      scripts.add(source);
    }
  }

  /** Adds a command whose reply is known already. */
  void queue(byte[] reply) throws CommandException {
    if (!spoiled) {
      reserve(reply.length);
      known.add(reply);
    }
  }

  private void reserve(int size) throws CommandException {
    int most = front.settings.maxTransactionCommands();
    if (known.size() >= most) {
      throw CommandException.refusal(
          "TOOLARGE the transaction is over the limit troupe.redis.max-transaction-commands = "
              + most);
    }
    take(size);
  }

  private void take(int size) throws CommandException {
    int most = Math.min(front.settings.maxTransactionBytes(), front.limits.maxCommandBytes());
    if (kept.bytes() + size + OVERHEAD > most) {
      throw CommandException.refusal(
          "TOOLARGE the transaction is over the limit "
              + (most < front.settings.maxTransactionBytes()
                  ? "troupe.kv.max-command-bytes = "
                  : "troupe.redis.max-transaction-bytes = ")
              + most);
    }
    Optional<String> refusal = kept.refusal(size);
    if (refusal.isPresent()) {
      throw CommandException.refusal(refusal.get());
    }
    kept.add((long) size + OVERHEAD);
  }

  /**
   * WATCH: the keys whose versions must be asked for. If these do not come, or this fails, EXEC
   * executes nothing.
   */
  List<byte[]> watch(RespCommand c) throws CommandException {
    watches++;
    Limits.keys(c, front.limits);
    Map<ByteBuffer, byte[]> fresh = new LinkedHashMap<>();
    for (int i = 1; i < c.count(); i++) {
      byte[] key = Databases.qualify(c.database(), c.bytes(i));
      if (!watched.containsKey(ByteBuffer.wrap(key))) {
        fresh.put(ByteBuffer.wrap(key), key);
      }
    }
    int most = front.settings.maxWatchedKeys();
    if (watched.size() + fresh.size() > most) {
      throw new CommandException(
          "TOOLARGE the watched keys are over the limit troupe.redis.max-watched-keys = " + most);
    }
    for (byte[] key : fresh.values()) {
      take(key.length);
    }
    if (fresh.isEmpty()) {
      watchesAnswered++;
    }
    return List.copyOf(fresh.values());
  }

  /** A command was refused before it could be looked at: if it is a WATCH, it has failed. */
  void refuseWatch(boolean isWatch) {
    if (isWatch) {
      watches++;
    }
  }

  /** False if this reply has no versions. */
  boolean watched(List<byte[]> keys, byte[] reply) {
    if (!KvWatch.isReply(reply, keys.size())) {
      return false;
    }
    for (int i = 0; i < keys.size(); i++) {
      watched.put(ByteBuffer.wrap(keys.get(i)), KvWatch.version(reply, keys.size(), i));
    }
    watchesAnswered++;
    return true;
  }

  /**
   * EXEC: what is to be sent to the group. Once there was a MULTI, nothing is queued or watched
   * behind it, whatever comes of it.
   */
  Request exec(boolean inResp2) throws CommandException {
    if (!open) { // and what is watched stays so
      throw new CommandException("ERR EXEC without MULTI");
    }
    try {
      check();
      byte[][] arguments = arguments();
      KvOp op = changes ? KvOp.EXEC : KvOp.EXEC_QUERIES;
      byte[] payload =
          KvCommand.encode(op, 0, front.limits.maxReplyBytes(), watched.size(), arguments);
      payload = KvCommand.asAttempt(payload, front.memoryOfEntry());
      int held = known.stream().mapToInt(reply -> reply == null ? 0 : reply.length).sum();
      return Request.transaction(
          op, Revision.HIDES_DUE_KEYS.mark(payload), held, bulky, rendering(inResp2));
    } finally {
      clear();
    }
  }

  private Request.Rendering rendering(boolean inResp2) {
    ExecReply merging = ExecReply.of(known, inResp2);
    Set<String> sent = scripts.endTransaction();
    return reply -> {
      if (reply[0] == '*') {
        scripts.loaded(sent);
      }
      return merging.render(reply);
    };
  }

  private void check() throws CommandException {
    if (spoiled) {
      throw aborted("of previous errors.");
    }
    if (watches != watchesAnswered) {
      throw aborted("a WATCH before it failed.");
    }
    if (mayGrow && front.isFull()) {
      throw aborted("of: " + front.whyFull().getMessage());
    }
  }

  static CommandException aborted(String why) {
    return new CommandException("EXECABORT Transaction discarded because " + why);
  }

  private byte[][] arguments() {
    List<byte[]> arguments = new ArrayList<>(2 * watched.size() + commands.size());
    watched.forEach(
        (key, version) -> {
          arguments.add(key.array());
          arguments.add(version);
        });
    arguments.addAll(commands);
    return arguments.toArray(new byte[0][]);
  }

  /** UNWATCH, where nothing is queued: whatever has become of the keys. */
  void unwatch() {
    watched.clear();
    watches = 0;
    watchesAnswered = 0;
    kept.add(-kept.bytes()); // also of keys whose versions never came
  }

  /** DISCARD, and the end of the connection. */
  void clear() {
    open = false;
    spoiled = false;
    spoiledAgain = false;
    scripts.endTransaction();
    forgetCommands();
    unwatch();
  }

  private void forgetCommands() {
    int size = commands.stream().mapToInt(command -> command.length + OVERHEAD).sum();
    for (byte[] reply : known) {
      size += reply == null ? 0 : reply.length + OVERHEAD;
    }
    commands = new ArrayList<>(0); // a cleared list would keep its size
    known = new ArrayList<>(0);
    changes = false;
    mayGrow = false;
    bulky = false;
    kept.add(-size);
  }
}
