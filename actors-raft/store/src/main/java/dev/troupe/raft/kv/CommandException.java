package dev.troupe.raft.kv;

import org.apache.pekko.annotation.InternalApi;

/** A command is refused with an error; the connection lives on. */
@InternalApi
public final class CommandException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean refusal;

  public CommandException(String message) {
    this(message, false);
  }

  private CommandException(String message, boolean refusal) {
    super(message, null, false, false);
    this.refusal = refusal;
  }

  /** The command is not taken, whatever it says: so a transaction with it is not executed. */
  public static CommandException refusal(String message) {
    return new CommandException(message, true);
  }

  public boolean isRefusal() {
    return refusal;
  }

  public static CommandException notAnInteger() {
    return new CommandException("ERR value is not an integer or out of range");
  }

  public static CommandException wrongType() {
    return new CommandException(
        "WRONGTYPE Operation against a key holding the wrong kind of value");
  }

  public static CommandException syntax() {
    return new CommandException("ERR syntax error");
  }

  public static CommandException outOfMemory() {
    return refusal(
        "OOM command not allowed when used memory > 'troupe.kv.max-bytes'; not executed");
  }

  public static CommandException arity(String command) {
    return new CommandException("ERR wrong number of arguments for '" + command + "' command");
  }

  public static CommandException subcommand(Words c, String command) {
    return new CommandException("ERR unknown subcommand '" + c.excerpt(1) + "' of " + command);
  }
}
