package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.Members;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/** ZUNION, ZINTER and ZDIFF. They take plain sets too, whose members have the score 1. */
final class SortedSetAlgebra {
  private final Execution c;
  private final Algebra operation;
  private final List<Members> sets;
  private final double[] weights;
  private DoubleBinaryOperator aggregate = (a, b) -> orZero(a + b);
  private boolean withScores;

  static void declare(Declarations d) {
    for (Algebra operation : Algebra.values()) {
      d.add(
          "z" + operation.word(),
          -3,
          "readonly BULKY",
          KeySpec.counted(1),
          "The " + operation.noun(),
          c -> new SortedSetAlgebra(c, operation, 1).show());
      d.add(
          "z" + operation.word() + "store",
          -4,
          "write denyoom",
          new KeySpec(1, 1, 2),
          "Stores the " + operation.noun(),
          c -> c.store(1, SortedSetValue.of(new SortedSetAlgebra(c, operation, 2).members())));
    }
    d.add(
        "zintercard",
        -3,
        "readonly",
        KeySpec.counted(1),
        "The size of the intersection",
        SortedSetAlgebra::cardinality);
  }

  private SortedSetAlgebra(Execution c, Algebra operation, int countAt) throws CommandException {
    this.c = c;
    this.operation = operation;
    this.sets = sets(c, countAt);
    this.weights = new double[sets.size()];
    Arrays.fill(weights, 1);
    int next = countAt + 1 + sets.size();
    while (next < c.count()) {
      next = option(next, countAt == 1);
    }
  }

  private static List<Members> sets(Execution c, int countAt) throws CommandException {
    long keys = c.integer(countAt);
    if (keys < 1) {
      throw new CommandException(
          "ERR at least 1 input key is needed for '" + c.name() + "' command");
    }
    if (keys >= c.count() - countAt) {
      throw CommandException.syntax();
    }
    List<Members> sets = new ArrayList<>();
    for (int i = 1; i <= keys; i++) {
      Members set = c.get(countAt + i, Members.class, SetValue.EMPTY);
      if (set instanceof HashValue) {
        throw CommandException.wrongType();
      }
      sets.add(set);
    }
    return sets;
  }

  /** Returns the position of the next one. */
  private int option(int at, boolean shows) throws CommandException {
    if (shows && c.is(at, "withscores")) {
      withScores = true;
      return at + 1;
    } else if (operation != Algebra.DIFF
        && c.is(at, "weights")
        && at + weights.length < c.count()) {
      for (int i = 0; i < weights.length; i++) {
        weights[i] = c.score(at + 1 + i, "ERR weight value is not a float");
      }
      return at + 1 + weights.length;
    } else if (operation != Algebra.DIFF && c.is(at, "aggregate")) {
      aggregate =
          c.is(at + 1, "sum")
              ? (a, b) -> orZero(a + b)
              : c.either(at + 1, "min", "max") ? (a, b) -> b < a ? b : a : (a, b) -> b > a ? b : a;
      return at + 2;
    }
    throw CommandException.syntax();
  }

  private static double orZero(double score) {
    return Double.isNaN(score) ? 0 : score;
  }

  /**
   * Scores are added from the smallest set on, as in Redis, since their sum depends on the order.
   */
  private List<Element> members() throws CommandException {
    List<Integer> order =
        operation == Algebra.DIFF
            ? List.of(0)
            : IntStream.range(0, sets.size())
                .boxed()
                .sorted(Comparator.comparingInt(i -> sets.get(i).size()))
                .toList();
    List<Element> names = operation.members(c, sets, Long.MAX_VALUE);

    List<Element> members = new ArrayList<>();
    for (Element member : names) {
      c.charge(Effort.on(member, Effort.CHANGE) + order.size() * Effort.on(member, Effort.LOOKUP));
      members.add(Element.scored(member.name(), score(member.name(), order)));
    }
    return members;
  }

  private double score(byte[] name, List<Integer> order) {
    double all = Double.NaN;
    for (int i : order) {
      Element member = sets.get(i).find(name);
      if (member != null) {
        double one = weights[i] * (sets.get(i) instanceof SetValue ? 1 : member.score());
        // As in Redis, a later infinity times 0 makes the whole sum of an intersection 0.
        all =
            Double.isNaN(all)
                ? orZero(one)
                : aggregate.applyAsDouble(all, operation == Algebra.INTER ? one : orZero(one));
      }
    }
    return all;
  }

  private byte[] show() throws CommandException {
    List<Element> members = members();
    members.sort(SortedSetValue.BY_SCORE);
    return (withScores ? c.reply().pairs(members) : c.reply().list(members)).done();
  }

  private static byte[] cardinality(Execution c) throws CommandException {
    List<Members> sets = sets(c, 1);
    return Resp.integer(Algebra.INTER.members(c, sets, Algebra.limit(c, 2 + sets.size())).size());
  }
}
