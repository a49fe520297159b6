package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.SortedSetValue;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The commands on single members of sorted sets, and those that take from an end. */
final class SortedSetCommands {
  private enum Option {
    NX,
    XX,
    GT,
    LT,
    CH,
    INCR
  }

  private static final List<Option> OPTIONS = List.of(Option.values());

  /** Members of one score are compared by their names. */
  private static final int COMPARED_BYTES_PER_WORK = 1_024;

  private SortedSetCommands() {}

  static void declare(Declarations d) {
    String first = "write BULKY FIRST_KEY";
    d.add(
        "zadd",
        -4,
        "write denyoom fast",
        "Adds members",
        c -> add(c, EnumSet.noneOf(Option.class)));
    d.add(
        "zincrby",
        4,
        "write denyoom fast",
        "Adds to a score",
        c -> add(c, EnumSet.of(Option.INCR)));
    d.add(
        "zrem", -3, "write fast", "Removes members", c -> MemberCommands.remove(c, c.sortedSet(1)));
    d.add(
        "zcard", 2, "readonly fast", "How many members", c -> Resp.integer(c.sortedSet(1).size()));
    d.add("zscore", 3, "readonly fast", "The score of a member", c -> scores(c, c.reply()));
    d.add(
        "zmscore",
        -3,
        "readonly fast",
        "The scores of members",
        c -> scores(c, c.reply().array(c.count() - 2)));
    d.add("zrank", -3, "readonly fast", "The index of a member", c -> rank(c, false));
    d.add("zrevrank", -3, "readonly fast", "The index from the end", c -> rank(c, true));
    d.add(
        "zrandmember",
        -2,
        "readonly BULKY RANDOM",
        "Some members",
        c -> MemberCommands.random(c, Execution::sortedSet, "withscores"));
    d.add(
        "zscan",
        -3,
        "readonly BULKY",
        "A page of the members",
        c -> MemberCommands.scan(c, Execution::sortedSet));
    d.add("zpopmin", -2, "write fast BULKY", "Takes the lowest", c -> pop(c, true));
    d.add("zpopmax", -2, "write fast BULKY", "Takes the highest", c -> pop(c, false));
    d.add(
        "zmpop",
        -4,
        first,
        KeySpec.counted(1),
        "Takes from one of several sets",
        c -> popSeveral(c, 1));
    d.add(
        "bzmpop",
        -5,
        first + " blocking",
        KeySpec.counted(2),
        "ZMPOP that waits",
        c -> popSeveral(c, 2));
    d.add(
        "bzpopmin",
        -3,
        first + " blocking fast",
        KeySpec.BEFORE_TIMEOUT,
        "ZPOPMIN that waits",
        c -> popFirst(c, true));
    d.add(
        "bzpopmax",
        -3,
        first + " blocking fast",
        KeySpec.BEFORE_TIMEOUT,
        "ZPOPMAX that waits",
        c -> popFirst(c, false));
  }

  private static byte[] add(Execution c, Set<Option> options) throws CommandException {
    int first = 2;
    while (first < c.count() && addOption(c, first, options)) {
      first++;
    }
    check(options, c.count() - first);
    double[] scores = new double[(c.count() - first) / 2];
    for (int i = 0; i < scores.length; i++) {
      scores[i] = c.score(first + 2 * i, "ERR value is not a valid float");
    }
    c.charge(scores.length, 3 * Effort.CHANGE);
    SortedSetValue before = c.sortedSet(1);
    SortedSetValue after = before;
    int changed = 0;
    Element member = null;
    for (int i = 0; i < scores.length; i++) {
      byte[] name = c.bytes(first + 2 * i + 1);
      Element old = after.find(name);
      member = admitted(name, scores[i], old, options);
      if (member != null && (old == null || old.number() != member.number())) {
        after = after.with(member);
        changed++;
      }
    }
    c.update(1, before, after);
    if (options.contains(Option.INCR)) {
      return member == null ? Resp.NULL : c.reply().score(member.score()).done();
    }
    return Resp.integer(options.contains(Option.CH) ? changed : after.size() - before.size());
  }

  private static boolean addOption(Execution c, int at, Set<Option> options) {
    for (Option option : OPTIONS) {
      if (c.is(at, option.name())) {
        options.add(option);
        return true;
      }
    }
    return false;
  }

  private static void check(Set<Option> options, int words) throws CommandException {
    if (words == 0 || words % 2 != 0) {
      throw CommandException.syntax();
    } else if (options.contains(Option.NX) && options.contains(Option.XX)) {
      throw new CommandException("ERR XX and NX options at the same time are not compatible");
    } else if (options.size() > 1
        && Stream.of(Option.NX, Option.GT, Option.LT).filter(options::contains).count() > 1) {
      throw new CommandException(
          "ERR GT, LT, and/or NX options at the same time are not compatible");
    } else if (options.contains(Option.INCR) && words > 2) {
      throw new CommandException("ERR INCR option supports a single increment-element pair");
    }
  }

  /** The member as it is to be; null if the options forbid that. */
  private static Element admitted(byte[] name, double given, Element old, Set<Option> options)
      throws CommandException {
    if (options.contains(old == null ? Option.XX : Option.NX)) {
      return null;
    }
    double score = old != null && options.contains(Option.INCR) ? old.score() + given : given;
    if (Double.isNaN(score)) {
      throw new CommandException("ERR resulting score is not a number (NaN)");
    }
    boolean refused =
        old != null
            && ((options.contains(Option.GT) && score <= old.score())
                || (options.contains(Option.LT) && score >= old.score()));
    return refused ? null : Element.scored(name, score);
  }

  private static byte[] scores(Execution c, Reply reply) throws CommandException {
    for (Element member : MemberCommands.named(c, c.sortedSet(1))) {
      if (member == null) {
        reply.bulk(null);
      } else {
        reply.score(member.score());
      }
    }
    return reply.done();
  }

  private static byte[] rank(Execution c, boolean fromEnd) throws CommandException {
    if (c.count() > 4) {
      throw CommandException.arity(c.name());
    }
    boolean withScore = c.count() == 4;
    if (withScore && !c.is(3, "withscore")) {
      throw CommandException.syntax();
    }
    SortedSetValue set = c.sortedSet(1);
    Element member = set.find(c.bytes(2));
    if (member == null) {
      return withScore ? c.nullArray() : Resp.NULL;
    }
    int rank = fromEnd ? set.size() - 1 - set.rank(member) : set.rank(member);
    return withScore
        ? c.reply().array(2).integer(rank).score(member.score()).done()
        : Resp.integer(rank);
  }

  private static List<Element> take(
      Execution c, int key, SortedSetValue set, boolean lowest, long count)
      throws CommandException {
    Span taken = new Span(0, set.size()).part(0, count, !lowest);
    remove(c, key, set, taken);
    return taken.in(set, !lowest);
  }

  static void remove(Execution c, int key, SortedSetValue set, Span ranks) throws CommandException {
    long comparisons =
        3 * Math.min(set.size(), (long) ranks.size() * SortedSetValue.WALK_PER_REMOVAL);
    c.charge(
        ranks.size()
            + comparisons * (1 + set.bytes() / (1 + set.size()) / COMPARED_BYTES_PER_WORK));
    c.update(key, set, set.without(ranks.from(), ranks.to()));
  }

  private static byte[] pop(Execution c, boolean lowest) throws CommandException {
    if (c.count() > 3) {
      throw CommandException.syntax();
    }
    long count = c.count() == 3 ? c.positive(2) : 1;
    List<Element> taken = take(c, 1, c.sortedSet(1), lowest, count);
    return (c.count() == 3 || taken.isEmpty()
            ? c.reply().pairs(taken)
            : c.reply().array(2).pair(taken.get(0)))
        .done();
  }

  private static byte[] popFirst(Execution c, boolean lowest) throws CommandException {
    c.timeout(c.count() - 1);
    for (int key = 1; key < c.count() - 1; key++) {
      SortedSetValue set = c.sortedSet(key);
      if (!set.isEmpty()) {
        return c.reply()
            .array(3)
            .bulk(c.keyName(key))
            .pair(take(c, key, set, lowest, 1).get(0))
            .done();
      }
    }
    return c.nullArray();
  }

  private static byte[] popSeveral(Execution c, int countAt) throws CommandException {
    MultiPop pop = MultiPop.of(c, countAt, "min", "max");
    for (int key : c.keyPositions()) {
      SortedSetValue set = c.sortedSet(key);
      if (!set.isEmpty()) {
        List<Element> taken = take(c, key, set, pop.lowEnd(), pop.count());
        Reply reply = c.reply().array(2).bulk(c.keyName(key)).array(taken.size());
        for (Element member : taken) {
          reply.array(2).pair(member);
        }
        return reply.done();
      }
    }
    return c.nullArray();
  }
}
