package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.ListValue;
import java.util.Arrays;
import java.util.List;

/**
 * The commands that take from an end of a list. None blocks here: a blocking one answers null, and
 * its connection waits and tries again. A move is no growth, so that a full store's workers go on.
 */
final class ListPops {
  private ListPops() {}

  static void declare(Declarations d) {
    String first = "write BULKY FIRST_KEY";
    String moves = "write BULKY MOVES";
    d.add("lpop", -2, "write fast BULKY", "Takes the first items", c -> pop(c, true));
    d.add("rpop", -2, "write fast BULKY", "Takes the last items", c -> pop(c, false));
    d.add(
        "lmpop",
        -4,
        first,
        KeySpec.counted(1),
        "Takes from one of several lists",
        c -> popSeveral(c, 1));
    d.add(
        "blmpop",
        -5,
        first + " blocking",
        KeySpec.counted(2),
        "LMPOP that waits",
        c -> popSeveral(c, 2));
    d.add(
        "blpop",
        -3,
        first + " blocking",
        KeySpec.BEFORE_TIMEOUT,
        "LPOP that waits",
        c -> popFirst(c, true));
    d.add(
        "brpop",
        -3,
        first + " blocking",
        KeySpec.BEFORE_TIMEOUT,
        "RPOP that waits",
        c -> popFirst(c, false));
    d.add("lmove", 5, moves, KeySpec.TWO, "Moves an item", ListPops::move);
    d.add("rpoplpush", 3, moves, KeySpec.TWO, "Moves the last item to a front", ListPops::move);
    d.add("blmove", 6, moves + " blocking", KeySpec.TWO, "LMOVE that waits", ListPops::move);
    d.add(
        "brpoplpush", 4, moves + " blocking", KeySpec.TWO, "RPOPLPUSH that waits", ListPops::move);
  }

  private static List<Element> take(Execution c, int key, ListValue list, boolean left, long count)
      throws CommandException {
    Span taken = new Span(0, list.size()).part(0, count, !left);
    c.charge(Effort.CHANGE + (long) taken.size());
    c.update(key, list, list.splice(taken.from(), taken.to(), List.of()));
    return taken.in(list, !left);
  }

  private static byte[] pop(Execution c, boolean left) throws CommandException {
    if (c.count() > 3) {
      throw CommandException.arity(c.name());
    }
    boolean counted = c.count() == 3;
    long count = counted ? c.positive(2) : 1;
    ListValue list = c.list(1);
    if (list.isEmpty()) {
      return counted ? c.nullArray() : Resp.NULL;
    }
    List<Element> taken = take(c, 1, list, left, count);
    return counted ? c.reply().list(taken).done() : c.bulk(taken.get(0).name());
  }

  private static byte[] popFirst(Execution c, boolean left) throws CommandException {
    c.timeout(c.count() - 1);
    for (int key = 1; key < c.count() - 1; key++) {
      ListValue list = c.list(key);
      if (!list.isEmpty()) {
        return c.reply().array(2).bulk(c.keyName(key)).names(take(c, key, list, left, 1)).done();
      }
    }
    return c.nullArray();
  }

  private static byte[] popSeveral(Execution c, int countAt) throws CommandException {
    MultiPop pop = MultiPop.of(c, countAt, "left", "right");
    for (int key : c.keyPositions()) {
      ListValue list = c.list(key);
      if (!list.isEmpty()) {
        return c.reply()
            .array(2)
            .bulk(c.keyName(key))
            .list(take(c, key, list, pop.lowEnd(), pop.count()))
            .done();
      }
    }
    return c.nullArray();
  }

  /** The ends of a move. */
  record Ends(boolean fromLeft, boolean toLeft) {
    /** Checks the timeout, too. */
    static Ends of(WordList c) throws CommandException {
      Ends ends =
          c.count() < 5
              ? new Ends(false, true)
              : new Ends(c.either(3, "left", "right"), c.either(4, "left", "right"));
      if (c.count() % 2 == 0) {
        c.timeout(c.count() - 1);
      }
      return ends;
    }
  }

  private static byte[] move(Execution c) throws CommandException {
    Ends ends = Ends.of(c);
    ListValue source = c.list(1);
    if (source.isEmpty()) {
      return Resp.NULL;
    }
    int at = ends.fromLeft() ? 0 : source.size() - 1;
    Element item = source.elements().get(at);
    ListValue rest = source.splice(at, at + 1, List.of());
    boolean rotates = Arrays.equals(c.bytes(1), c.bytes(2));
    ListValue target = rotates ? rest : c.list(2);
    int end = ends.toLeft() ? 0 : target.size();
    c.charge(2, Effort.CHANGE);
    c.update(2, target, target.splice(end, end, List.of(item)));
    c.update(1, source, rotates ? source : rest);
    return c.bulk(item.name());
  }
}
