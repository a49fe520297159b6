package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.SortedSetValue;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The commands on ranges of sorted sets: by rank, by score, or by name. */
final class SortedSetRanges {
  private enum By {
    RANK,
    SCORE,
    LEX
  }

  /** One end of a range: the number of members before it. */
  private interface End {
    int in(SortedSetValue set);
  }

  private final Execution c;
  private By by;
  private Boolean reversed;
  private boolean withScores;
  private long offset;
  private long limit = -1;

  static void declare(Declarations d) {
    String reads = "readonly BULKY";
    d.add(
        "zrange", -4, reads, "A range of members", c -> new SortedSetRanges(c, null, null).show());
    d.add(
        "zrevrange",
        -4,
        reads,
        "A range from the end",
        c -> new SortedSetRanges(c, By.RANK, true).show());
    d.add(
        "zrangebyscore",
        -4,
        reads,
        "A range of scores",
        c -> new SortedSetRanges(c, By.SCORE, false).show());
    d.add(
        "zrevrangebyscore",
        -4,
        reads,
        "A range of scores, falling",
        c -> new SortedSetRanges(c, By.SCORE, true).show());
    d.add(
        "zrangebylex",
        -4,
        reads,
        "A range of names",
        c -> new SortedSetRanges(c, By.LEX, false).show());
    d.add(
        "zrevrangebylex",
        -4,
        reads,
        "A range of names, falling",
        c -> new SortedSetRanges(c, By.LEX, true).show());
    d.add(
        "zrangestore",
        -5,
        "write denyoom",
        KeySpec.TWO,
        "Stores a range",
        c -> new SortedSetRanges(c, null, null).store());
    d.add(
        "zcount",
        4,
        "readonly fast",
        "Counts a range of scores",
        c -> new SortedSetRanges(c, By.SCORE, false).count());
    d.add(
        "zlexcount",
        4,
        "readonly fast",
        "Counts a range of names",
        c -> new SortedSetRanges(c, By.LEX, false).count());
    for (By by : By.values()) {
      d.add(
          "zremrangeby" + by.name().toLowerCase(Locale.ROOT),
          4,
          "write",
          "Removes a range",
          c -> new SortedSetRanges(c, by, false).remove());
    }
  }

  /** Null leaves the choice to the options. */
  private SortedSetRanges(Execution c, By by, Boolean reversed) {
    this.c = c;
    this.by = by;
    this.reversed = reversed;
  }

  private byte[] show() throws CommandException {
    List<Element> members = select(1).in(c.sortedSet(1), reversed);
    return (withScores ? c.reply().pairs(members) : c.reply().list(members)).done();
  }

  private byte[] store() throws CommandException {
    Span ranks = select(2);
    c.charge(ranks.size(), Effort.CHANGE);
    return c.store(1, SortedSetValue.EMPTY.extend(ranks.in(c.sortedSet(2), false)));
  }

  private byte[] count() throws CommandException {
    return Resp.integer(select(1).size());
  }

  private byte[] remove() throws CommandException {
    Span ranks = select(1);
    SortedSetCommands.remove(c, 1, c.sortedSet(1), ranks);
    return Resp.integer(ranks.size());
  }

  private Span select(int key) throws CommandException {
    readOptions(key);
    if (by == By.RANK) {
      long start = c.integer(key + 1);
      long stop = c.integer(key + 2);
      int size = c.sortedSet(key).size();
      Span span = Span.of(start, stop, size);
      return reversed ? new Span(size - span.to(), size - span.from()) : span;
    }
    End low = end(key + (reversed ? 2 : 1), false);
    End high = end(key + (reversed ? 1 : 2), true);
    SortedSetValue set = c.sortedSet(key);
    return Span.between(low.in(set), high.in(set))
        .part(offset < 0 ? Long.MAX_VALUE : offset, limit < 0 ? Long.MAX_VALUE : limit, reversed);
  }

  private void readOptions(int key) throws CommandException {
    for (int i = key + 3; i < c.count(); i++) {
      if (key == 1 && c.is(i, "withscores")) {
        withScores = true;
      } else if (c.is(i, "limit") && i + 2 < c.count()) {
        offset = c.integer(++i);
        limit = c.integer(++i);
      } else if (reversed == null && c.is(i, "rev")) {
        reversed = true;
      } else if (by == null) {
        by = c.either(i, "byscore", "bylex") ? By.SCORE : By.LEX;
      } else {
        throw CommandException.syntax();
      }
    }
    by = by == null ? By.RANK : by;
    reversed = reversed != null && reversed;
    if (limit != -1 && by == By.RANK) {
      throw new CommandException(
          "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    } else if (withScores && by == By.LEX) {
      throw new CommandException(
          "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
    }
  }

  private End end(int argument, boolean high) throws CommandException {
    byte[] word = c.bytes(argument);
    int mark = word.length == 0 ? 0 : word[0];
    boolean behindEquals = high != (mark == '(');
    byte[] rest =
        mark == '(' || (mark == '[' && by == By.LEX)
            ? Arrays.copyOfRange(word, 1, word.length)
            : word;
    if (by == By.SCORE) {
      double score = rest.length == 0 ? 0 : Scores.parse(rest); // as in Redis

      if (Double.isNaN(score)) {
        throw new CommandException("ERR min or max is not a float");
      }
      return set -> set.countBelow(score, behindEquals);
    } else if (mark == '(' || mark == '[') {
      return set -> set.countBelow(rest, behindEquals);
    } else if (word.length == 1 && (mark == '-' || mark == '+')) {
      return set -> mark == '-' ? 0 : set.size();
    }
    throw new CommandException("ERR min or max not valid string range item");
  }
}
