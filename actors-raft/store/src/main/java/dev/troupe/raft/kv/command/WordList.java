package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.value.Scores;
import java.util.List;

/** Words that are byte arrays, for a command that is in the log already. */
class WordList implements Words {
  private static final int EXCERPT = 128;

  private final List<byte[]> words;

  WordList(List<byte[]> words) {
    this.words = words;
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
    return argument < count()
        && length(argument) == word.length()
        && excerpt(argument).equalsIgnoreCase(word);
  }

  @Override
  public long nowMillis() {
    throw new UnsupportedOperationException("the time is the keyspace's");
  }

  @Override
  public long random() {
    throw new UnsupportedOperationException("the seed is the invocation's");
  }

  /** A whole word, with one character for each byte. */
  String text(int argument) {
    return new String(bytes(argument), ISO_8859_1);
  }

  /** The words from a position on. */
  List<byte[]> from(int argument) {
    return words.subList(argument, count());
  }

  /** An integer that is at least so large; any other word gets the error. */
  long atLeast(int argument, long min, String error) throws CommandException {
    try {
      long number = integer(argument);
      if (number >= min) {
        return number;
      }
    } catch (CommandException noNumber) {
      throw new CommandException(error);
    }
    throw new CommandException(error);
  }

  long positive(int argument) throws CommandException {
    return atLeast(argument, 0, "ERR value is out of range, must be positive");
  }

  /** An integer whose negation is one, too. */
  long symmetric(int argument) throws CommandException {
    long number = integer(argument);
    if (number == Long.MIN_VALUE) {
      throw new CommandException(
          "ERR value is out of range, value must between "
              + -Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
    }
    return number;
  }

  double score(int argument, String error) throws CommandException {
    double score = Scores.parse(bytes(argument));
    if (Double.isNaN(score)) {
      throw new CommandException(error);
    }
    return score;
  }

  /** True for the first of two words, false for the second. */
  boolean either(int argument, String first, String second) throws CommandException {
    if (!is(argument, first) && !is(argument, second)) {
      throw CommandException.syntax();
    }
    return is(argument, first);
  }

  /** Seconds as milliseconds; 0 is for ever. */
  long timeout(int argument) throws CommandException {
    double millis =
        Math.ceil(1_000 * score(argument, "ERR timeout is not a float or out of range"));
    if (millis < 0) {
      throw new CommandException("ERR timeout is negative");
    }
    if (millis >= 0x1p62) {
      throw new CommandException("ERR timeout is out of range");
    }
    return (long) millis;
  }
}
