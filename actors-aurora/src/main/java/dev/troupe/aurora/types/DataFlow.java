package dev.troupe.aurora.types;

import dev.troupe.aurora.types.Value.Derivation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Follows values through a program's registers, sorters and temporary tables, and types them. */
final class DataFlow {
  /** A value takes memory, and so counts as many steps. */
  private static final int STEPS_PER_VALUE = 200;

  private record Output(int address, int register) {}

  private record Field(Value record, int index) {}

  final Program program;
  final List<Value> values = new ArrayList<>();
  private final Map<Output, Value> outputs = new HashMap<>();
  private final Map<Field, Value> fields = new HashMap<>();

  /** By address, the rows of the cursor in P1. One number may stand for several indexes in turn. */
  private final Value[] cursors;

  DataFlow(Program program, IntFunction<List<Schema.Column>> byRootPage) {
    this.program = program;
    cursors = new Value[program.instructions.size()];
    Map<Integer, Value> open = temporaryTables();
    for (Instruction op : program.instructions) {
      switch (op.opcode()) {
        case "OpenRead", "OpenWrite", "ReopenIdx" ->
            open.put(op.p1(), stored(op.opensNewTable() ? List.of() : byRootPage.apply(op.p2())));
        case "OpenDup" -> open.put(op.p1(), open.get(op.p2()));
        case "OpenPseudo" -> open.put(op.p1(), pseudo(op.p2()));
        default -> cursors[op.address()] = open.get(op.p1());
      }
    }
    for (Instruction op : program.instructions) {
      if (op.inserts() && cursor(op).fields == null) {
        cursor(op).sources().add(read(op, op.p2()));
      }
    }
  }

  /** By their cursors. That of RETURNING is opened at the program's end, behind its uses. */
  private Map<Integer, Value> temporaryTables() {
    Map<Integer, Value> tables = new HashMap<>();
    for (Instruction op : program.instructions) {
      if (op.is("OpenEphemeral") || op.is("OpenAutoindex") || op.is("SorterOpen")) {
        tables.put(op.p1(), value(SqlType.NONE, ArrayList::new));
      }
    }
    return tables;
  }

  /** A cursor over the record in a register. */
  private Value pseudo(int register) {
    return value(SqlType.NONE, () -> List.of(merge(program.records(register), register)));
  }

  private Value stored(List<Schema.Column> columns) {
    return record(
        columns.size(),
        index -> {
          Value value = value(columns.get(index).type());
          value.column = columns.get(index);
          value.lends.addAll(value.column.lends());
          return value;
        });
  }

  private Value record(int width, IntFunction<Value> field) {
    Value record = value(SqlType.NONE);
    record.fields = index -> index < width ? field.apply(index) : value(SqlType.ANY);
    return record;
  }

  Value cursor(Instruction op) {
    return cursors[op.address()] == null ? stored(List.of()) : cursors[op.address()];
  }

  /** The value that an instruction finds in a register. */
  Value read(Instruction op, int register) {
    return merge(program.definitions(op, register), register);
  }

  private Value merge(List<Instruction> writers, int register) {
    return anyOf(writers.stream().map(it -> output(it, register)).toList());
  }

  Value anyOf(List<Value> all) {
    return all.size() == 1 ? all.get(0) : value(SqlType.NONE, () -> all);
  }

  Value field(Value record, int index) {
    return fields.computeIfAbsent(
        new Field(record, index),
        key ->
            record.fields != null
                ? record.fields.apply(index)
                : value(
                    SqlType.NONE,
                    () -> record.sources().stream().map(it -> field(it, index)).toList()));
  }

  private Value output(Instruction op, int register) {
    return outputs.computeIfAbsent(
        new Output(op.address(), register), key -> evaluate(op, register));
  }

  private Value evaluate(Instruction op, int register) {
    return switch (op.opcode()) {
      case "Null", "SoftNull" -> value(SqlType.NONE);
      case "Variable" -> constant(op, SqlType.NONE);
      case "Integer" -> constant(op, op.p1() >>> 1 == 0 ? SqlType.BIT : SqlType.INTEGER);
      case "Int64" -> constant(op, SqlType.INTEGER);
      case "String8", "String" -> constant(op, SqlType.TEXT);
      case "Concat" -> value(SqlType.TEXT);
      case "Real" -> value(SqlType.REAL);
      case "RealAffinity" -> value(SqlType.REAL, () -> List.of(read(op, op.p1())));
      case "Blob" -> value(SqlType.BLOB);
      case "VColumn" -> value(SqlType.ANY);
      case "Cast" -> value(affinity(op.p2()));
      case "Not", "IsTrue", "ZeroOrNull", "And", "Or" -> value(SqlType.BIT);
      case "AddImm" -> value(op.p2() == 0 ? SqlType.BIT : SqlType.INTEGER); // IN ends with + 0
      case "Copy", "SCopy", "Move" -> derive(op, Derivation.COPY, op.p1() + register - op.p2());
      case "AggValue" -> derive(op, Derivation.COPY, op.p1());
      case "Add", "Subtract", "Multiply", "Divide", "Remainder" ->
          derive(op, Derivation.CALCULATION, op.p1(), op.p2());
      case "Function", "PureFunc", "AggStep" -> call(new FunctionCall(op));
      case "MakeRecord" -> record(op.p2(), index -> read(op, op.p1() + index));
      case "RowData", "SorterData" -> cursor(op);
      case "Column" ->
          value(
              SqlType.NONE,
              () -> looksForNull(op) ? List.of() : List.of(field(cursor(op), op.p2())));
      default -> value(SqlType.INTEGER); // rowids, counts and bits
    };
  }

  /** IN reads its list's first value over a 0, only to learn whether the list has a NULL. */
  private boolean looksForNull(Instruction op) {
    Instruction before = program.instructions.get(Math.max(0, op.address() - 2));
    return op.p5() != 0
        && before.is("Integer")
        && before.p2() == op.p3()
        && program.instructions.get(op.address() - 1).is("Rewind");
  }

  static SqlType affinity(int letter) {
    return switch (letter) {
      case 'A' -> SqlType.BLOB;
      case 'B' -> SqlType.TEXT;
      case 'D' -> SqlType.INTEGER;
      case 'E' -> SqlType.REAL;
      default -> SqlType.NUMBER;
    };
  }

  private Value call(FunctionCall call) {
    Value value =
        derive(call.op(), call.derivation(), call.arguments().filter(call::passesOn).toArray());
    value.type = call.result();
    value.lends.addAll(call.lends());
    return value;
  }

  private Value derive(Instruction op, Derivation derivation, int... registers) {
    Value value =
        value(SqlType.NONE, () -> IntStream.of(registers).mapToObj(it -> read(op, it)).toList());
    value.derivation = derivation;
    return value;
  }

  private Value constant(Instruction op, SqlType type) {
    Value value = value(type);
    value.constant = op;
    return value;
  }

  Value value(SqlType type) {
    return value(type, List::of);
  }

  private Value value(SqlType type, Supplier<List<Value>> sources) {
    program.spend(STEPS_PER_VALUE);
    Value value = new Value(type, sources);
    values.add(value);
    return value;
  }

  /** Widens the types of all values that have been asked for, until none changes. */
  void solve() {
    for (int i = 0; i < values.size(); i++) { // Finding sources adds values.
      program.spend(values.get(i).sources().size());
    }
    for (boolean changed = true; changed; ) {
      changed = false;
      for (int i = values.size() - 1; i >= 0; i--) {
        program.spend(1 + values.get(i).sources().size());
        changed |= values.get(i).widen();
      }
    }
  }

  List<Value> parameters(Value value) {
    return origins(value).stream().filter(Value::isParameter).toList();
  }

  /** The values of which this one may be a copy, and which are no copies themselves. */
  List<Value> origins(Value value) {
    List<Value> origins = new ArrayList<>();
    Set<Value> seen = new HashSet<>();
    for (Deque<Value> open = new ArrayDeque<>(List.of(value)); !open.isEmpty(); ) {
      Value next = open.remove();
      program.spend(1 + next.sources().size());
      if (next.derivation != Derivation.COPY || next.sources().isEmpty()) {
        origins.add(next);
      } else {
        next.sources().stream().filter(seen::add).forEach(open::add);
      }
    }
    return origins;
  }
}
