package dev.troupe.raft.kv;

import dev.troupe.raft.kv.migration.Revision;
import org.apache.pekko.annotation.InternalApi;

/** A command as a client or a script says it. Argument 0 is its name. */
@InternalApi
public interface Words extends KvCommand.Arguments {

  /** The number of arguments, with the name. */
  int count();

  /** The first characters of an argument, one for each byte. */
  String excerpt(int argument);

  /** True if the argument is this word, whatever its case; the word is in lower case. */
  boolean is(int argument, String word);

  /** Milliseconds since the epoch; log time in a script. */
  long nowMillis();

  /** A random number; in a script the same on each member. */
  long random();

  /** False for a change that the log entry behind these words does not ask for. */
  default boolean has(Revision change) {
    return true;
  }

  /** The first byte of an argument that has one. */
  default byte firstByte(int argument) {
    return (byte) excerpt(argument).charAt(0);
  }

  /** The database that is selected. */
  default int database() {
    return 0;
  }

  /** True if the reply is read as RESP2. */
  default boolean isResp2() {
    return false;
  }

  /** True if a script says it, so that each member reads it anew from the log. */
  default boolean isInScript() {
    return false;
  }

  /** A copy of an argument. */
  default byte[] bytes(int argument) {
    byte[] copy = new byte[length(argument)];
    copyTo(argument, copy, 0);
    return copy;
  }

  /** A decimal integer as Redis takes one: no sign but '-', no leading zero, no space. */
  default long integer(int argument) throws CommandException {
    Long number = Decimals.integer(bytes(argument));
    if (number == null) {
      throw CommandException.notAnInteger();
    }
    return number;
  }

  /** Throws Redis' error for a wrong number of arguments unless there are so many words. */
  default void requireCount(int words, String command) throws CommandException {
    if (count() != words) {
      throw CommandException.arity(command);
    }
  }
}
