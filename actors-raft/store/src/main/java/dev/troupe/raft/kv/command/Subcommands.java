package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.Words;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The action of a command whose second word says what it does. */
final class Subcommands implements Command.Action {
  private record Subcommand(int arity, String usage, Command.Action action) {}

  private final Map<String, Subcommand> all = new TreeMap<>();

  Subcommands() {
    add("HELP", 2, this::help);
  }

  /** The usage begins with the name. The arity counts all words, as that of a command does. */
  Subcommands add(String usage, int arity, Command.Action action) {
    all.put(usage.split(" ", 2)[0].toLowerCase(Locale.ROOT), new Subcommand(arity, usage, action));
    return this;
  }

  @Override
  public byte[] run(Execution c) throws CommandException {
    return chosen(c).action().run(c);
  }

  @Override
  public void check(Words c) throws CommandException {
    chosen(c);
  }

  private Subcommand chosen(Words c) throws CommandException {
    String name = c.excerpt(1).toLowerCase(Locale.ROOT);
    Subcommand chosen = all.get(name);
    if (chosen == null) {
      throw tryHelp(c, "unknown subcommand");
    } else if (!Command.fits(chosen.arity(), c.count())) {
      throw CommandException.refusal(
          CommandException.arity(c.excerpt(0).toLowerCase(Locale.ROOT) + "|" + name).getMessage());
    }
    return chosen;
  }

  static CommandException wrongOptions(Words c) {
    return tryHelp(c, "unknown subcommand or wrong number of arguments for");
  }

  private static CommandException tryHelp(Words c, String what) {
    return CommandException.refusal(
        "ERR %s '%s'. Try %s HELP.".formatted(what, c.excerpt(1), title(c)));
  }

  private static String title(Words c) {
    return c.excerpt(0).toUpperCase(Locale.ROOT);
  }

  private byte[] help(Execution c) {
    return Resp.array(
        Stream.concat(
                Stream.of(title(c) + " <subcommand> takes these forms:"),
                all.values().stream().map(Subcommand::usage))
            .map(Resp::simple)
            .toList());
  }
}
