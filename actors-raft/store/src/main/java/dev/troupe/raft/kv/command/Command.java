package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.migration.Revision;
import java.util.List;
import java.util.Set;

/**
 * The declaration of one command.
 *
 * @param arity its words with the name; negative for "at least"
 * @param flags those of Redis' COMMAND INFO, of which {@code write} also demands the right to write
 * @param traits for the store alone
 */
public record Command(
    String name,
    int arity,
    List<String> flags,
    Set<Trait> traits,
    KeySpec keys,
    String group,
    String summary,
    Action action) {
  /** Properties for which Redis has no flag. */
  public enum Trait {
    /** Its reply may be as large as values are. */
    BULKY,
    /** It needs a seed. */
    RANDOM,
    /** It takes from the first of its keys that has elements. */
    FIRST_KEY,
    /** It takes an element from its first key, and adds it to the second. */
    MOVES,
    /** Scripts have it only with {@link Revision#GROUPS_AND_BITS}. */
    GROUPS_AND_BITS
  }

  /** Makes the reply, in RESP3. If it throws, the command has no effect. */
  public interface Action {
    byte[] run(Execution c) throws CommandException;

    /** Refuses words before they are proposed or queued. */
    default void check(Words c) throws CommandException {}
  }

  /** True if so many words, with the name, suit this arity. */
  public static boolean fits(int arity, int words) {
    return arity >= 0 ? words == arity : words >= -arity;
  }

  /** True if a full store refuses these words, whose command has these flags. */
  public static boolean grows(List<String> flags, Words c) {
    return flags.contains("denyoom")
        || (c.is(0, "xgroup") && (c.is(1, "create") || c.is(1, "createconsumer")));
  }

  public boolean writes() {
    return flags.contains("write");
  }

  /** False if the log entry behind these words lacks it. */
  public boolean isServedTo(Words said) {
    return said.has(Revision.GROUPS_AND_BITS) || !has(Trait.GROUPS_AND_BITS);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }
}
