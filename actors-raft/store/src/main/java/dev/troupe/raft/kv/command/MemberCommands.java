package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Glob;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.Members;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import dev.troupe.raft.kv.value.Unordered;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;

/** The actions that hashes, sets and sorted sets share. */
final class MemberCommands {
  /** Looks up a key of one type. */
  interface Lookup {
    Members at(Execution c, int key) throws CommandException;
  }

  private static final int DEFAULT_COUNT = 10;
  private static final int MAX_LOOKED_AT = 4_096;
  private static final int PAGE_BYTES = 1 << 20;
  private static final int COMPARISONS_PER_WORK = 16;
  private static final int WORK_PER_REPEAT = 100;

  private MemberCommands() {}

  static byte[] remove(Execution c, Members before) throws CommandException {
    c.charge(c.count() - 2, before instanceof SortedSetValue ? 3 * Effort.CHANGE : Effort.CHANGE);
    Members after = before;
    for (byte[] name : c.from(2)) {
      after = after.without(name);
    }
    c.update(1, before, after);
    return Resp.integer(before.size() - after.size());
  }

  /** The elements that the words behind the key name; null for each that is missing. */
  static List<Element> named(Execution c, Members members) throws CommandException {
    c.charge(c.count() - 2, Effort.LOOKUP);
    return c.from(2).stream().map(members::find).toList();
  }

  /** SRANDMEMBER and its relatives; {@code option} asks for pairs, and is null for sets. */
  static byte[] random(Execution c, Lookup lookup, String option) throws CommandException {
    if (c.count() == 2) {
      List<Element> one = sample(c, lookup.at(c, 1), 1);
      return c.bulk(one.isEmpty() ? null : one.get(0).name());
    }
    if (option == null && c.count() > 3) {
      throw CommandException.syntax();
    }
    long count = c.symmetric(2);
    boolean pairs = c.count() == 4;
    if (c.count() > 4 || (pairs && !c.is(3, option))) {
      throw CommandException.syntax();
    }
    if (pairs && Math.abs(count) > Long.MAX_VALUE / 2) {
      throw new CommandException("ERR value is out of range");
    }
    List<Element> chosen = sample(c, lookup.at(c, 1), count);
    return (pairs ? c.reply().pairs(chosen) : c.reply().list(chosen)).done();
  }

  /** So many different elements at most; for a negative count exactly so many, with repeats. */
  static List<Element> sample(Execution c, Members members, long count) throws CommandException {
    List<Element> all = members.elements();
    if (count >= all.size() || all.isEmpty()) {
      return shown(members);
    }
    // Repeats take memory that no collection's size bounds.
    c.charge(
        Math.abs(count),
        count < 0 && c.has(Revision.MEASURED_LIMITS) ? WORK_PER_REPEAT : Effort.LOOKUP);
    Random random = new Random(c.extra());
    Collection<Integer> indexes = count < 0 ? new ArrayList<>() : new LinkedHashSet<>();
    for (int left = (int) Math.abs(count); left > 0; left--) {
      // Floyd's sampling: an index that was drawn before stands for the highest of this round.
      int bound = count < 0 ? all.size() : all.size() - left + 1;
      if (!indexes.add(random.nextInt(bound))) {
        indexes.add(bound - 1);
      }
    }
    return indexes.stream().map(all::get).toList();
  }

  private static List<Element> shown(Members members) {
    return members instanceof Unordered unordered ? unordered.shown() : members.elements();
  }

  /** A cursor is a hash, so a full scan finds each element that is there throughout. */
  static byte[] scan(Execution c, Lookup lookup) throws CommandException {
    long cursor = cursor(c);
    Members members = lookup.at(c, 1);
    long count = DEFAULT_COUNT;
    byte[] pattern = null;
    boolean pairs = !(members instanceof SetValue);
    for (int i = 3; i < c.count() && !members.isEmpty(); i++) {
      if (c.is(i, "novalues") && members instanceof HashValue) {
        pairs = false;
      } else if (i + 1 == c.count()) {
        throw CommandException.syntax();
      } else if (c.either(i++, "match", "count")) {
        pattern = c.bytes(i);
      } else if ((count = c.integer(i)) < 1) {
        throw CommandException.syntax();
      }
    }
    boolean whole =
        cursor == 0 && members.size() <= Unordered.SMALL && members.bytes() <= PAGE_BYTES;
    List<Element> rest =
        whole
            ? shown(members)
            : cursor >>> Integer.SIZE != 0 ? List.of() : members.fromHash((int) cursor);
    int end = whole ? rest.size() : endOfPage(rest, Math.min(count, MAX_LOOKED_AT));
    String next = end == rest.size() ? "0" : Integer.toUnsignedString(rest.get(end).hash());
    List<Element> found = matching(c, rest.subList(0, end), pattern);
    Reply reply =
        c.reply().array(2).bulk(next.getBytes(ISO_8859_1)).array(found.size() * (pairs ? 2L : 1L));
    for (Element e : found) {
      reply.bulk(e.name());
      if (pairs) {
        reply.bulk(e.value() != null ? e.value() : reply.text(e.score()).getBytes(ISO_8859_1));
      }
    }
    return reply.done();
  }

  private static long cursor(Execution c) throws CommandException {
    try {
      return Long.parseUnsignedLong(c.excerpt(2));
    } catch (NumberFormatException e) {
      throw new CommandException("ERR invalid cursor");
    }
  }

  /** A page never ends between two elements of one hash. */
  private static int endOfPage(List<Element> rest, long count) {
    int end = 0;
    for (long bytes = 0; end < rest.size(); bytes += rest.get(end++).bytes()) {
      if ((end >= count || bytes > PAGE_BYTES)
          && rest.get(end).hash() != rest.get(end - 1).hash()) {
        break;
      }
    }
    return end;
  }

  private static List<Element> matching(Execution c, List<Element> page, byte[] pattern)
      throws CommandException {
    if (pattern == null) {
      return page;
    }
    if (!c.has(Revision.MEASURED_LIMITS)) {
      c.charge(
          page.stream().mapToLong(e -> e.name().length).sum()
              * pattern.length
              / COMPARISONS_PER_WORK);
    }
    Glob glob = new Glob(pattern);
    List<Element> found = new ArrayList<>();
    for (Element e : page) {
      if (c.has(Revision.MEASURED_LIMITS)) {
        // One match cannot be stopped, so its worst case must be affordable.
        c.requireEffort((long) e.name().length * pattern.length / COMPARISONS_PER_WORK);
      }
      if (glob.matches(e.name())) {
        found.add(e);
      }
      c.charge(c.has(Revision.MEASURED_LIMITS) ? 1 + glob.steps() / COMPARISONS_PER_WORK : 0);
    }
    return found;
  }
}
