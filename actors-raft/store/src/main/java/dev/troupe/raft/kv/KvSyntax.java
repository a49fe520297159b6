package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.CollectionCommands;
import dev.troupe.raft.kv.command.Command;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.kv.command.KeySpec;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.syntax.KeySyntax;
import dev.troupe.raft.kv.syntax.ScriptSyntax;
import dev.troupe.raft.kv.syntax.SetSyntax;
import dev.troupe.raft.kv.syntax.StringSyntax;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;

/**
 * The commands of the store by their names in Redis, and how their words become a {@link
 * KvCommand}. Scripts use this table while an entry is applied. So a change here changes what a log
 * means, and needs a new {@link Revision}.
 */
@InternalApi
public final class KvSyntax {

  /** Checks the words of a command, whose number fits its arity, and encodes them. */
  public interface Parser {
    byte[] encode(Words command, KvSettings limits) throws CommandException;
  }

  /** One command, in the terms of Redis' COMMAND INFO. */
  public record Form(
      String name,
      int arity,
      List<String> flags,
      int firstKey,
      int lastKey,
      int step,
      String summary,
      Parser parser) {}

  private static final Map<String, Form> ALL = new LinkedHashMap<>();

  static {
    readers();
    writers();
    counters();
    expiry();
    wholeStore();
    scripts();
    CollectionCommands.all().forEach(KvSyntax::add);
  }

  private KvSyntax() {}

  /** All commands that the group answers. */
  public static List<Form> all() {
    return List.copyOf(ALL.values());
  }

  /** Null if the store has no such command. */
  public static Form find(Words command) {
    String name = command.excerpt(0).toLowerCase(Locale.ROOT);
    Command later = CollectionCommands.named(name);
    return later == null || command.has(Revision.COLLECTIONS) && later.isServedTo(command)
        ? ALL.get(name)
        : null;
  }

  private static void readers() {
    add("get", 2, "readonly fast", 1, 1, 1, "The value of a key", StringSyntax::get);
    add("mget", -2, "readonly fast", 1, -1, 1, "The values of keys", StringSyntax::mget);
    add("strlen", 2, "readonly fast", 1, 1, 1, "The length of a value", StringSyntax::strlen);
    add("getrange", 4, "readonly", 1, 1, 1, "A part of a value", StringSyntax::getRange);
    add("substr", 4, "readonly", 1, 1, 1, "A part of a value", StringSyntax::getRange);
    add("getbit", 3, "readonly fast", 1, 1, 1, "A bit of a value", StringSyntax::getBit);
    add("lcs", -3, "readonly", 1, 2, 1, "Longest common subsequence", StringSyntax::lcs);
    add("dump", 2, "readonly", 1, 1, 1, "A value for RESTORE", KeySyntax::dump);
    add("object", -2, "readonly", 2, 2, 1, "The encoding of a value", KeySyntax::object);
    add("memory", -2, "readonly", 2, 2, 1, "The bytes that a key takes", KeySyntax::memory);
    add("touch", -2, "readonly fast", 1, -1, 1, "How many keys exist", KeySyntax::exists);
    add("exists", -2, "readonly fast", 1, -1, 1, "How many keys exist", KeySyntax::exists);
    add("type", 2, "readonly fast", 1, 1, 1, "The type of a key", KeySyntax::type);
  }

  private static void writers() {
    add("set", -3, "write denyoom", 1, 1, 1, "Sets a key", SetSyntax::set);
    add("setnx", 3, "write denyoom fast", 1, 1, 1, "Sets a new key", SetSyntax::setnx);
    add("setex", 4, "write denyoom", 1, 1, 1, "Sets with seconds", SetSyntax::setex);
    add("psetex", 4, "write denyoom", 1, 1, 1, "Sets with milliseconds", SetSyntax::psetex);
    add("getset", 3, "write denyoom fast", 1, 1, 1, "Sets, returns the old", SetSyntax::getset);
    add("getdel", 2, "write fast", 1, 1, 1, "Returns and deletes", StringSyntax::getdel);
    add("getex", -2, "write fast", 1, 1, 1, "Returns, moves deadline", SetSyntax::getex);
    add("append", 3, "write denyoom fast", 1, 1, 1, "Appends", StringSyntax::append);
    add("setrange", 4, "write denyoom", 1, 1, 1, "Overwrites", StringSyntax::setRange);
    add("mset", -3, "write denyoom", 1, -1, 2, "Sets keys at once", StringSyntax::mset);
    add("msetnx", -3, "write denyoom", 1, -1, 2, "Sets new keys", StringSyntax::msetnx);
    add("setbit", 4, "write denyoom", 1, 1, 1, "Sets a bit", StringSyntax::setBit);
    add("rename", 3, "write", 1, 2, 1, "Renames a key", KeySyntax::rename);
    add("renamenx", 3, "write fast", 1, 2, 1, "Renames to a new key", KeySyntax::rename);
    add("copy", -3, "write denyoom", 1, 2, 1, "Copies a key", KeySyntax::copy);
    add("move", 3, "write fast", 1, 1, 1, "To another database", KeySyntax::move);
    add("restore", -4, "write denyoom", 1, 1, 1, "Sets what DUMP gave", KeySyntax::restore);
    add("del", -2, "write", 1, -1, 1, "Deletes keys", KeySyntax::del);
    add("unlink", -2, "write fast", 1, -1, 1, "Deletes keys", KeySyntax::del);
    add("troupe.cas", 4, "write denyoom fast troupe", 1, 1, 1, "Sets if equal", SetSyntax::cas);
  }

  private static void counters() {
    add("incr", 2, "write denyoom fast", 1, 1, 1, "Adds one", StringSyntax::incr);
    add("incrby", 3, "write denyoom fast", 1, 1, 1, "Adds", StringSyntax::incrBy);
    add("incrbyfloat", 3, "write denyoom fast", 1, 1, 1, "Adds", StringSyntax::incrByFloat);
    add("decr", 2, "write denyoom fast", 1, 1, 1, "Subtracts one", StringSyntax::decr);
    add("decrby", 3, "write denyoom fast", 1, 1, 1, "Subtracts", StringSyntax::decrBy);
  }

  private static void expiry() {
    add("expire", -3, "write fast", 1, 1, 1, "Expires after seconds", KeySyntax::expire);
    add("pexpire", -3, "write fast", 1, 1, 1, "... milliseconds", KeySyntax::pexpire);
    add("expireat", -3, "write fast", 1, 1, 1, "Expires at a second", KeySyntax::expireAt);
    add("pexpireat", -3, "write fast", 1, 1, 1, "... a millisecond", KeySyntax::pexpireAt);
    add("persist", 2, "write fast", 1, 1, 1, "Removes the deadline", KeySyntax::persist);
    add("ttl", 2, "readonly fast", 1, 1, 1, "Seconds left", KeySyntax::ttl);
    add("pttl", 2, "readonly fast", 1, 1, 1, "Milliseconds left", KeySyntax::pttl);
    add("expiretime", 2, "readonly fast", 1, 1, 1, "Deadline, s", KeySyntax::expireTime);
    add("pexpiretime", 2, "readonly fast", 1, 1, 1, "Deadline, ms", KeySyntax::pexpireTime);
  }

  private static void wholeStore() {
    add("scan", -2, "readonly", 0, 0, 0, "A page of the keys", KeySyntax::scan);
    add("keys", 2, "readonly", 0, 0, 0, "The keys that match", KeySyntax::keys);
    add("randomkey", 1, "readonly", 0, 0, 0, "Some key", KeySyntax::randomKey);
    add("time", 1, "fast", 0, 0, 0, "Log time", KeySyntax::time);
    add("dbsize", 1, "readonly fast", 0, 0, 0, "How many keys", KeySyntax::dbsize);
    add("flushall", -1, "write", 0, 0, 0, "Deletes all", KeySyntax::flush);
    add("flushdb", -1, "write", 0, 0, 0, "Deletes all", KeySyntax::flush);
  }

  private static void scripts() {
    String flags = "noscript movablekeys scripting";
    add("eval", -3, flags, 0, 0, 0, "Runs a Lua script", eval(0));
    add("evalsha", -3, flags, 0, 0, 0, "... by its digest", eval(KvCommand.BY_DIGEST));
    add(
        "eval_ro",
        -3,
        "readonly " + flags,
        0,
        0,
        0,
        "Runs a script that only reads",
        eval(KvCommand.READ_ONLY));
    add(
        "evalsha_ro",
        -3,
        "readonly " + flags,
        0,
        0,
        0,
        "... by its digest",
        eval(KvCommand.READ_ONLY | KvCommand.BY_DIGEST));
    add("script", -2, "noscript scripting", 0, 0, 0, "The script cache", ScriptSyntax::script);
  }

  private static Parser eval(int flags) {
    return (c, limits) -> ScriptSyntax.eval(flags, c, limits);
  }

  private static void add(Command command) {
    KeySpec keys = command.keys();
    ALL.put(
        command.name(),
        new Form(
            command.name(),
            command.arity(),
            command.flags(),
            keys.first(),
            keys.last(),
            keys.first() == 0 ? 0 : 1,
            command.summary(),
            (c, limits) -> Invocation.of(command, c, limits).encode()));
  }

  private static void add(
      String name,
      int arity,
      String flags,
      int first,
      int last,
      int step,
      String summary,
      Parser parser) {
    ALL.put(
        name, new Form(name, arity, List.of(flags.split(" ")), first, last, step, summary, parser));
  }
}
