package dev.troupe.raft.redis;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.command.CollectionCommands;
import dev.troupe.raft.kv.command.Command;
import dev.troupe.raft.redis.resp.RespCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One command as clients may ask for it with COMMAND.
 *
 * @param name in lower case
 * @param arity the number of arguments with the name; negative for at least so many
 * @param flags what clients and proxies want to know, such as {@code write}
 * @param firstKey the position of the first key; 0 if it has none
 * @param lastKey the position of the last key; negative ones count from the end
 * @param step from one key to the next
 * @param body what it does
 */
record CommandSpec(
    String name,
    int arity,
    List<String> flags,
    int firstKey,
    int lastKey,
    int step,
    String summary,
    Body body) {

  private static final Pattern ON_VALUES = Pattern.compile("get|set|str|incr|decr|append|lcs");

  /** What a command does. */
  sealed interface Body permits OnKeys, OnConnection, Immediate {}

  /** A command that the group answers: makes what is submitted of what was typed. */
  non-sealed interface OnKeys extends Body {
    byte[] encode(RespCommand command, KvSettings limits) throws CommandException;
  }

  /** A command about the connection or the server. */
  non-sealed interface OnConnection extends Body {
    void execute(RedisConnection connection, RespCommand command) throws CommandException;
  }

  /** A command whose reply depends on what it says and on nothing else. */
  non-sealed interface Immediate extends Body {
    byte[] reply(RespCommand command) throws CommandException;
  }

  boolean fits(int arguments) {
    return Command.fits(arity, arguments);
  }

  /** True if a full store refuses it. */
  boolean grows(RespCommand command) {
    return Command.grows(flags, command);
  }

  boolean hasFlag(String flag) {
    return flags.contains(flag);
  }

  /**
   * Takes as long as the store is large, and is asked by itself alone: where it had a place among
   * writes, all that are behind it would wait.
   */
  boolean looksAtAllKeys() {
    return name.equals("keys");
  }

  /** Its categories in Redis' access lists. */
  List<String> categories() {
    List<String> all = new ArrayList<>(List.of(hasFlag("fast") ? "fast" : "slow"));
    Stream.of("write", "admin", "pubsub").filter(this::hasFlag).forEach(all::add);
    if (hasFlag("readonly")) {
      all.add("read");
    }
    all.add(
        switch (group()) {
          case "transactions" -> "transaction";
          case "string", "generic" -> ON_VALUES.matcher(name).find() ? "string" : "keyspace";
          default -> group();
        });
    return all;
  }

  String group() {
    if (hasFlag("troupe")) {
      return "troupe";
    }
    if (hasFlag("transactions")) {
      return "transactions";
    }
    if (hasFlag("scripting")) {
      return "scripting";
    }
    if (CollectionCommands.named(name) != null) {
      return CollectionCommands.named(name).group();
    }
    if (body instanceof OnKeys) {
      return firstKey > 0 ? "string" : "generic";
    }
    return hasFlag("admin") ? "server" : "connection";
  }
}
