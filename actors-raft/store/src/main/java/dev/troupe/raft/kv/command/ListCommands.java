package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.ListValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The commands on lists, except those that take from an end. */
final class ListCommands {
  private static final int BYTES_PER_WORK = 64;
  private static final int COMPARISONS_PER_WORK = 4;

  private ListCommands() {}

  static void declare(Declarations d) {
    d.add("lpush", -3, "write denyoom fast", "Prepends", c -> push(c, true, true));
    d.add("rpush", -3, "write denyoom fast", "Appends", c -> push(c, false, true));
    d.add(
        "lpushx",
        -3,
        "write denyoom fast",
        "Prepends if the list exists",
        c -> push(c, true, false));
    d.add(
        "rpushx",
        -3,
        "write denyoom fast",
        "Appends if the list exists",
        c -> push(c, false, false));
    d.add("llen", 2, "readonly fast", "The length", c -> Resp.integer(c.list(1).size()));
    d.add("lindex", 3, "readonly BULKY", "The item at an index", ListCommands::index);
    d.add("lrange", 4, "readonly BULKY", "A range of items", ListCommands::range);
    d.add("lpos", -3, "readonly BULKY", "The indexes of an item", ListCommands::positions);
    d.add("lset", 4, "write denyoom", "Replaces an item", ListCommands::set);
    d.add("linsert", 5, "write denyoom", "Inserts beside an item", ListCommands::insert);
    d.add("lrem", 4, "write", "Removes equal items", ListCommands::remove);
    d.add("ltrim", 4, "write", "Keeps a range", ListCommands::trim);
  }

  private static byte[] push(Execution c, boolean left, boolean creates) throws CommandException {
    ListValue list = c.list(1);
    if (list.isEmpty() && !creates) {
      return Resp.integer(0);
    }
    List<Element> items = new ArrayList<>(c.count() - 2);
    for (int i = 2; i < c.count(); i++) {
      items.add(Element.item(c.bytes(left ? c.count() + 1 - i : i)));
    }
    c.charge(Effort.CHANGE + items.size());
    int at = left ? 0 : list.size();
    c.update(1, list, list.splice(at, at, items));
    return Resp.integer((long) list.size() + items.size());
  }

  private static byte[] index(Execution c) throws CommandException {
    ListValue list = c.list(1);
    int at = list.isEmpty() ? -1 : indexIn(list, c.integer(2));
    return c.bulk(at < 0 ? null : list.elements().get(at).name());
  }

  /** Negative if it is out of range. */
  private static int indexIn(ListValue list, long index) {
    return index >= list.size() || index < -list.size()
        ? -1
        : (int) (index < 0 ? list.size() + index : index);
  }

  private static byte[] range(Execution c) throws CommandException {
    long start = c.integer(2);
    long stop = c.integer(3);
    ListValue list = c.list(1);
    return c.reply().list(Span.of(start, stop, list.size()).in(list, false)).done();
  }

  private static byte[] set(Execution c) throws CommandException {
    ListValue list = c.list(1);
    if (list.isEmpty()) {
      throw new CommandException("ERR no such key");
    }
    int at = indexIn(list, c.integer(2));
    if (at < 0) {
      throw new CommandException("ERR index out of range");
    }
    c.update(1, list, list.splice(at, at + 1, List.of(Element.item(c.bytes(3)))));
    return Resp.OK;
  }

  private static byte[] insert(Execution c) throws CommandException {
    boolean after = c.either(2, "after", "before");
    ListValue list = c.list(1);
    List<Integer> found = search(c, list, c.bytes(3), false, 1, Long.MAX_VALUE);
    if (found.isEmpty()) {
      return Resp.integer(list.isEmpty() ? 0 : -1);
    }
    int at = found.get(0) + (after ? 1 : 0);
    c.update(1, list, list.splice(at, at, List.of(Element.item(c.bytes(4)))));
    return Resp.integer(list.size() + 1L);
  }

  /** The indexes of at most so many equal items, among the first so many from one end. */
  private static List<Integer> search(
      Execution c, ListValue list, byte[] item, boolean fromEnd, long max, long among)
      throws CommandException {
    List<Element> all = list.elements();
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < Math.min(all.size(), among) && found.size() < max; i++) {
      int at = fromEnd ? all.size() - 1 - i : i;
      byte[] name = all.get(at).name();
      long check = c.has(Revision.MEASURED_LIMITS) && i % COMPARISONS_PER_WORK != 0 ? 0 : 1;
      c.charge(check + (name.length == item.length ? name.length / BYTES_PER_WORK : 0));
      if (Arrays.equals(name, item)) {
        found.add(at);
      }
    }
    return found;
  }

  private static byte[] remove(Execution c) throws CommandException {
    long count = c.symmetric(2);
    ListValue list = c.list(1);
    List<Integer> found =
        search(
            c,
            list,
            c.bytes(3),
            count < 0,
            count == 0 ? Long.MAX_VALUE : Math.abs(count),
            Long.MAX_VALUE);
    if (!found.isEmpty()) {
      int from = Math.min(found.get(0), found.get(found.size() - 1));
      int to = Math.max(found.get(0), found.get(found.size() - 1)) + 1;
      c.charge(to - from, 3);
      List<Element> kept =
          list.elements().subList(from, to).stream()
              .filter(e -> !Arrays.equals(e.name(), c.bytes(3)))
              .toList();
      c.update(1, list, list.splice(from, to, kept));
    }
    return Resp.integer(found.size());
  }

  private static byte[] trim(Execution c) throws CommandException {
    long start = c.integer(2);
    long stop = c.integer(3);
    ListValue list = c.list(1);
    Span kept = Span.of(start, stop, list.size());
    c.charge(list.size() - kept.size());
    c.update(
        1, list, list.splice(kept.to(), list.size(), List.of()).splice(0, kept.from(), List.of()));
    return Resp.OK;
  }

  private static byte[] positions(Execution c) throws CommandException {
    long rank = 1;
    long count = -1;
    long among = 0;
    for (int i = 3; i < c.count(); i += 2) {
      if (i + 1 == c.count()) {
        throw CommandException.syntax();
      } else if (c.is(i, "rank")) {
        rank = rank(c, i + 1);
      } else if (c.either(i, "count", "maxlen")) {
        count = c.atLeast(i + 1, 0, "ERR COUNT can't be negative");
      } else {
        among = c.atLeast(i + 1, 0, "ERR MAXLEN can't be negative");
      }
    }
    int skipped = (int) Math.min(Math.abs(rank) - 1, Integer.MAX_VALUE);
    long max = count == 0 ? Long.MAX_VALUE : skipped + Math.min(Math.abs(count), Integer.MAX_VALUE);
    List<Integer> all =
        search(c, c.list(1), c.bytes(2), rank < 0, max, among == 0 ? Long.MAX_VALUE : among);
    List<Integer> found = all.subList(Math.min(skipped, all.size()), all.size());
    if (count < 0) {
      return found.isEmpty() ? Resp.NULL : Resp.integer(found.get(0));
    }
    Reply reply = c.reply().array(found.size());
    for (int index : found) {
      reply.integer(index);
    }
    return reply.done();
  }

  private static long rank(Execution c, int argument) throws CommandException {
    long rank = c.symmetric(argument);
    if (rank == 0) {
      throw new CommandException(
          "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list");
    }
    return rank;
  }
}
