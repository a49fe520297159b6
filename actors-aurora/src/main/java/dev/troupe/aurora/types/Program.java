package dev.troupe.aurora.types;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A statement's instructions and their control flow. SQLite uses a register for many values. */
final class Program {
  private static final int MAX_STEPS = 50_000_000;

  final List<Instruction> instructions = new ArrayList<>();
  private final Map<Integer, List<Integer>> predecessors = new HashMap<>();
  private final Map<Integer, Set<Integer>> writers = new HashMap<>();

  /** The calls of subroutines and coroutines, by the register for the return address. */
  private final Map<Integer, List<Integer>> callers = new HashMap<>();

  private final Map<Integer, Integer> coroutines = new HashMap<>();
  private final int[] visitedBy;
  private int searches;
  private long steps;

  Program(List<List<Object>> explained) {
    for (List<Object> row : explained) {
      Instruction next = Instruction.of(row);
      if (next.address() < instructions.size()) {
        break; // The programs of triggers follow.
      }
      add(next);
    }
    for (Instruction from : instructions) {
      successors(from).forEach(to -> append(predecessors, to, from.address()));
    }
    visitedBy = new int[instructions.size()];
  }

  private void add(Instruction op) {
    instructions.add(op);
    op.outputs().forEach(it -> writers.computeIfAbsent(it, r -> new TreeSet<>()).add(op.address()));
    if (op.is("Gosub") || (op.is("Yield") && op.p2() > 0)) {
      append(callers, op.p1(), op.address());
    } else if (op.is("InitCoroutine")) {
      coroutines.put(op.p1(), op.p3());
    }
  }

  private void append(Map<Integer, List<Integer>> lists, int key, int address) {
    spend(1);
    lists.computeIfAbsent(key, it -> new ArrayList<>(2)).add(address);
  }

  private Stream<Integer> successors(Instruction op) {
    int next = op.address() + 1;
    return switch (op.opcode()) {
      case "Halt", "EndCoroutine" -> Stream.empty();
      case "Init", "Goto", "Gosub", "InitCoroutine" -> Stream.of(op.p2() > 0 ? op.p2() : next);
      case "Jump" -> Stream.of(op.p1(), op.p2(), op.p3());
      case "Return" -> op.p3() == 0 ? returns(op) : Stream.concat(returns(op), Stream.of(next));
      case "Yield" ->
          op.p2() > 0
              ? Stream.of(op.p2(), coroutines.getOrDefault(op.p1(), next))
              : Stream.concat(returns(op), Stream.of(next));
      default -> op.branches() ? Stream.of(next, op.p2()) : Stream.of(next);
    };
  }

  private Stream<Integer> returns(Instruction op) {
    return callers.getOrDefault(op.p1(), List.of()).stream().map(call -> call + 1);
  }

  /** The reaching definitions: the instructions whose value the reader may find in a register. */
  List<Instruction> definitions(Instruction reader, int register) {
    Set<Integer> all = writers.getOrDefault(register, Set.of());
    Set<Integer> reaching = all.size() > 1 ? nearest(all, reader.address()) : all;
    return reaching.stream().map(instructions::get).toList();
  }

  /** The instructions that fetch a record into a register. */
  List<Instruction> records(int register) {
    return writers.getOrDefault(register, Set.of()).stream()
        .map(instructions::get)
        .filter(op -> !op.is("MakeRecord"))
        .toList();
  }

  private Set<Integer> nearest(Set<Integer> wanted, int start) {
    Set<Integer> found = new TreeSet<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    searches++;
    while (!open.isEmpty()) {
      for (int before : predecessors.getOrDefault(open.remove(), List.of())) {
        spend(1);
        if (visitedBy[before] != searches) {
          visitedBy[before] = searches;
          (wanted.contains(before) ? found : open).add(before);
        }
      }
    }
    return found;
  }

  /** Bounds the time and memory that the analysis of one statement takes. */
  void spend(int more) {
    steps += more;
    if (steps > MAX_STEPS) {
      throw Inference.tooComplex();
    }
  }
}
