package dev.troupe.raft.script;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code redis}: the commands of the store, and helpers for replies. */
final class RedisLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(RedisLibrary.class);
  private static final int STEPS_PER_COMMAND = 40;
  private static final int STEPS_PER_ARGUMENT = 15;
  private static final int STEPS_PER_LOG_LINE = 2000;
  private static final int MAX_LOG_LINE = 1024;
  private static final int REPL_ALL = 3;

  static final Table TABLE =
      new Library()
          .function("call", RedisLibrary::call)
          .function("pcall", a -> a.run().redis.execute(a))
          .function("error_reply", a -> reply(a, "err"))
          .function("status_reply", a -> reply(a, "ok"))
          .function("sha1hex", RedisLibrary::sha1)
          .function("log", RedisLibrary::log)
          .function("setresp", RedisLibrary::setProtocol)
          .function("replicate_commands", a -> true)
          .function("set_repl", RedisLibrary::setReplication)
          .function("breakpoint", a -> false)
          .function("debug", a -> Values.NONE)
          .value("LOG_DEBUG", 0.0)
          .value("LOG_VERBOSE", 1.0)
          .value("LOG_NOTICE", 2.0)
          .value("LOG_WARNING", 3.0)
          .value("REPL_NONE", 0.0)
          .value("REPL_AOF", 1.0)
          .value("REPL_SLAVE", 2.0)
          .value("REPL_REPLICA", 2.0)
          .value("REPL_ALL", (double) REPL_ALL)
          .value("REDIS_VERSION", "7.0.0")
          .value("REDIS_VERSION_NUM", (double) 0x070000)
          .build();

  /** Carries an exception of the store past the engine: it may have struck one replica alone. */
  static final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    final RuntimeException failure;

    CommandFailure(RuntimeException failure) {
      this.failure = failure;
    }
  }

  private final ScriptEngine.Commands commands;
  private int protocol = 2;

  RedisLibrary(ScriptEngine.Commands commands) {
    this.commands = commands;
  }

  /** The version of RESP in which the script sees replies. */
  int protocol() {
    return protocol;
  }

  private static Object call(Args a) {
    Object reply = a.run().redis.execute(a);
    if (reply instanceof Table table && table.field("err") != null) throw ScriptError.of(reply);
    return reply;
  }

  private Object execute(Args a) {
    Budget budget = a.budget();
    if (a.count() == 0)
      return error(a, "Please specify at least one argument for this redis lib call");
    budget.steps(STEPS_PER_COMMAND + (long) STEPS_PER_ARGUMENT * a.count());
    List<byte[]> argv = new ArrayList<>(a.count());
    for (Object value : a.values()) {
      if (value instanceof Double number) value = Numbers.general(number, 17, budget);
      if (!(value instanceof String text))
        return error(a, "Lua redis lib command arguments must be strings or integers");
      budget.allocateString(text.length());
      budget.scan(text.length());
      argv.add(Values.bytes(text));
    }
    byte[] reply;
    try {
      reply = commands.call(argv, protocol);
    } catch (RuntimeException e) {
      throw new CommandFailure(e);
    }
    return new ReplyReader(reply, budget).read();
  }

  private static Table error(Args a, String message) {
    return Table.of("err", "ERR " + message, a.budget());
  }

  private static void require(boolean condition, Args a, String message) {
    if (!condition) throw ScriptError.of(error(a, message));
  }

  private static Object reply(Args a, String field) {
    if (a.count() != 1 || !(a.get(1) instanceof String text))
      return error(a, "wrong number or type of arguments");
    if (field.equals("ok")) return Table.of(field, text, a.budget());
    a.budget().scan(text.length());
    String message = a.budget().substring(text, text.startsWith("-") ? 1 : 0, text.length());
    boolean hasCode = message.indexOf(' ') >= 0;
    return hasCode ? Table.of(field, message, a.budget()) : error(a, message);
  }

  private static Object sha1(Args a) {
    require(a.count() == 1, a, "wrong number of arguments");
    String text = Objects.requireNonNullElse(Values.asString(a.get(1), a.budget()), "");
    a.budget().steps(60 + text.length() / 2);
    return ScriptEngine.sha1(Values.bytes(text));
  }

  private static Object log(Args a) {
    require(a.count() >= 2, a, "redis.log() requires two arguments or more.");
    require(
        Values.asNumber(a.get(1), a.budget()) != null,
        a,
        "First argument must be a number (log level).");
    int level = a.integer(1);
    require(level >= 0 && level <= 3, a, "Invalid debug level.");
    a.budget().steps(STEPS_PER_LOG_LINE);
    Buffer words = new Buffer(a.budget());
    for (Object value : a.from(2)) {
      String word = Values.asString(value, a.budget());
      if (word != null) words.add(" ").add(word);
    }
    byte[] start =
        Values.bytes(words.toString().substring(0, Math.min(words.length(), MAX_LOG_LINE)));
    for (int i = 0; i < start.length; i++) if (start[i] >= 0 && start[i] < ' ') start[i] = ' ';
    String line = new String(start, StandardCharsets.UTF_8);
    switch (level) {
      case 3 -> LOG.warn("Script:{}", line);
      case 2 -> LOG.info("Script:{}", line);
      default -> LOG.debug("Script:{}", line);
    }
    return Values.NONE;
  }

  private static Object setProtocol(Args a) {
    require(a.count() == 1, a, "redis.setresp() requires one argument.");
    int version = a.integer(1);
    require(version == 2 || version == 3, a, "RESP version must be 2 or 3.");
    a.run().redis.protocol = version;
    return Values.NONE;
  }

  /** Only checks its argument: every replica executes every write. */
  private static Object setReplication(Args a) {
    require(a.count() == 1, a, "redis.set_repl() requires one argument.");
    require(
        (a.integer(1) & ~REPL_ALL) == 0,
        a,
        "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    return Values.NONE;
  }
}
