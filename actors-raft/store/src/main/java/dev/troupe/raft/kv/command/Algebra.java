package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Members;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Union, intersection and difference, for sets and sorted sets. */
enum Algebra {
  UNION("union"),
  INTER("intersection"),
  DIFF("difference");

  private final String noun;

  Algebra(String noun) {
    this.noun = noun;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  String noun() {
    return noun;
  }

  /** At most so many members of the result, each as one of the sets has it. */
  List<Element> members(Execution c, List<Members> sets, long max) throws CommandException {
    return switch (this) {
      case UNION -> union(c, sets);
      case DIFF -> filter(c, sets, 0, false, max);
      case INTER ->
          filter(
              c,
              sets,
              sets.indexOf(Collections.min(sets, Comparator.comparingInt(Members::size))),
              true,
              max);
    };
  }

  private static List<Element> union(Execution c, List<Members> sets) throws CommandException {

    Map<ByteBuffer, Element> all = new LinkedHashMap<>();
    for (Members set : sets) {
      for (Element member : set.elements()) {
        c.charge(Effort.on(member, Effort.LOOKUP));
        all.putIfAbsent(ByteBuffer.wrap(member.name()), member);
      }
    }
    return new ArrayList<>(all.values());
  }

  /** The members of one set that all the others have, or that all the others lack. */
  private static List<Element> filter(
      Execution c, List<Members> sets, int walked, boolean present, long max)
      throws CommandException {
    List<Element> found = new ArrayList<>();
    for (Iterator<Element> all = sets.get(walked).elements().iterator();
        all.hasNext() && found.size() < max; ) {
      Element member = all.next();
      boolean wanted = true;
      for (int i = 0; wanted && i < sets.size(); i++) {
        c.charge(i == walked ? 1 : Effort.on(member, Effort.LOOKUP));
        wanted = i == walked || (sets.get(i).find(member.name()) != null) == present;
      }
      if (wanted) {
        found.add(member);
      }
    }
    return found;
  }

  /** SINTERCARD. */
  static byte[] cardinality(Execution c, MemberCommands.Lookup lookup) throws CommandException {
    long keys = c.atLeast(1, 1, "ERR numkeys should be greater than 0");
    if (keys > c.count() - 2) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    long limit = limit(c, 2 + (int) keys);
    List<Members> sets = new ArrayList<>();
    for (int key : c.keyPositions()) {
      sets.add(lookup.at(c, key));
    }
    return Resp.integer(INTER.members(c, sets, limit).size());
  }

  /** The option LIMIT, which must be all that follows. */
  static long limit(Execution c, int from) throws CommandException {
    long limit = 0;
    for (int i = from; i < c.count(); i += 2) {
      if (!c.is(i, "limit") || i + 1 == c.count()) {
        throw CommandException.syntax();
      }
      limit = c.atLeast(i + 1, 0, "ERR LIMIT can't be negative");
    }
    return limit == 0 ? Long.MAX_VALUE : limit;
  }
}
