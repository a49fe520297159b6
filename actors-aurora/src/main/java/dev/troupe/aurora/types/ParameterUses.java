package dev.troupe.aurora.types;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Gives each parameter the type that its uses in a program call for. */
final class ParameterUses {
  /** The first role in which a parameter meets a type decides. */
  private enum Role {
    /** It is stored in a column, or compared. */
    PEER,
    OPERAND,
    /** As in CASE, coalesce and UNION. */
    ALTERNATIVE,
    CONDITION,
    /** It meets a value that has no type either. */
    UNTYPED
  }

  private record Use(Value value, Role role, Value model) {}

  private final DataFlow flow;
  private final Lookups lookups;
  private final List<Use> uses = new ArrayList<>();
  private final Map<Integer, Map<Role, Set<SqlType>>> met = new HashMap<>();
  private final Set<Integer> meetUtc = new HashSet<>();
  private final Set<Integer> divide = new HashSet<>();

  ParameterUses(DataFlow flow) {
    this.flow = flow;
    this.lookups = new Lookups(flow);
  }

  /** Also sets the parameters' types in the data flow, as results may depend on them. */
  List<Signature.Parameter> infer(int count) {
    flow.program.instructions.forEach(this::visit);
    flow.solve();
    flow.values.forEach(this::visit);
    uses.forEach(this::note);
    for (Value value : flow.values) {
      value.type = value.isParameter() ? inResults(value.constant.p1()) : value.type;
    }
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            it ->
                new Signature.Parameter(
                    type(it), lookups.of(it), meetUtc.contains(it), divide.contains(it)))
        .toList();
  }

  private void visit(Instruction op) {
    if (op.compares()) {
      compare(flow.read(op, op.p3()), flow.read(op, op.p1()));
    } else if (op.seeks()) {
      seek(op);
    }
    switch (op.opcode()) {
      case "Insert", "IdxInsert" -> store(op);
      case "MustBeInt", "BitNot" -> expect(op, Role.OPERAND, SqlType.INTEGER, op.p1());
      case "BitAnd", "BitOr", "ShiftLeft", "ShiftRight" ->
          expect(op, Role.OPERAND, SqlType.INTEGER, op.p1(), op.p2());
      case "Divide" ->
          IntStream.of(op.p1(), op.p2())
              .forEach(it -> divide.addAll(parameters(flow.read(op, it))));
      case "Concat" -> expect(op, Role.OPERAND, SqlType.TEXT, op.p1(), op.p2());
      case "Cast" -> expect(op, Role.OPERAND, DataFlow.affinity(op.p2()), op.p1());
      case "If", "IfNot", "Not", "IsTrue" -> expect(op, Role.CONDITION, SqlType.BOOLEAN, op.p1());
      case "And", "Or" -> expect(op, Role.CONDITION, SqlType.BOOLEAN, op.p1(), op.p2());
      case "Function", "PureFunc", "AggStep" -> call(new FunctionCall(op));
      default -> {}
    }
  }

  private void visit(Value value) {
    if (value.derivation == Value.Derivation.CALCULATION) {
      value.sources().forEach(it -> uses.add(new Use(it, Role.OPERAND, value)));
    } else if (value.sources().size() > 1) {
      uses.add(new Use(value, Role.ALTERNATIVE, value));
    }
  }

  private void call(FunctionCall call) {
    Instruction op = call.op();
    call.arguments().forEach(it -> expect(op, Role.OPERAND, call.argument(it), it));
    if (op.p4().equals("instr(2)")) { // two texts or two blobs
      uses.add(new Use(flow.read(op, op.p2() + 1), Role.OPERAND, flow.read(op, op.p2())));
    }
  }

  /** P4 counts the registers of the key, unless that is a rowid. */
  private void seek(Instruction op) {
    if (op.p4().isEmpty() || op.is("NotExists")) {
      expect(op, Role.PEER, SqlType.INTEGER, op.p3());
      return;
    }
    List<Value> key = new ArrayList<>();
    List<Schema.Column> columns = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(op.p4()); i++) {
      Value field = flow.field(flow.cursor(op), i);
      key.add(flow.read(op, op.p3() + i));
      columns.add(field.column);
      compare(key.get(i), field);
    }
    lookups.sought(key, columns, op.is("NoConflict"));
  }

  private void store(Instruction op) {
    Value table = flow.cursor(op);
    for (Instruction made : flow.program.definitions(op, op.p2())) {
      for (int i = 0; table.fields != null && made.is("MakeRecord") && i < made.p2(); i++) {
        Value value = flow.read(made, made.p1() + i);
        uses.add(new Use(value, Role.PEER, flow.field(table, i)));
        lookups.stored(value);
      }
    }
  }

  private void compare(Value one, Value other) {
    uses.add(new Use(one, Role.PEER, other));
    uses.add(new Use(other, Role.PEER, one));
    lookups.compared(one, other);
    lookups.compared(other, one);
    noteUtc(one, other);
    noteUtc(other, one);
  }

  private void noteUtc(Value value, Value other) {
    if (flow.origins(other).stream()
        .anyMatch(it -> it.column != null && it.column.defaultsToUtc())) {
      meetUtc.addAll(parameters(value));
    }
  }

  private List<Integer> parameters(Value value) {
    return flow.parameters(value).stream().map(it -> it.constant.p1()).toList();
  }

  private void expect(Instruction op, Role role, SqlType type, int... registers) {
    for (int register : registers) {
      uses.add(new Use(flow.read(op, register), role, flow.value(type)));
    }
  }

  private void note(Use use) {
    SqlType type = use.model().type;
    Role role = type == SqlType.ANY ? Role.UNTYPED : use.role();
    for (Value origin : flow.origins(use.value())) {
      if (origin.isParameter() && type != SqlType.NONE) {
        met.computeIfAbsent(origin.constant.p1(), it -> new EnumMap<>(Role.class))
            .computeIfAbsent(role, it -> EnumSet.noneOf(SqlType.class))
            .add(type);
      }
    }
  }

  /** In {@code quantity * ?} a client may well send a fraction. */
  private SqlType inResults(int parameter) {
    SqlType type = type(parameter);
    return type == SqlType.INTEGER && !met.get(parameter).containsKey(Role.PEER)
        ? SqlType.NUMBER
        : type;
  }

  private SqlType type(int parameter) {
    return met.getOrDefault(parameter, Map.of()).values().stream()
        .findFirst()
        .map(ParameterUses::agreed)
        .orElse(SqlType.NONE);
  }

  /** Text yields to a more special type, as in a date's {@code CHECK (day > '2000')}. */
  private static SqlType agreed(Set<SqlType> types) {
    boolean special = types.size() > 1 && types.stream().noneMatch(SqlType::isNumber);
    SqlType all =
        types.stream()
            .filter(it -> !special || it != SqlType.TEXT)
            .reduce(SqlType.NONE, SqlType::join);
    if (all == SqlType.ANY && types.size() > 1) {
      return SqlType.NONE;
    }
    return all == SqlType.BIT ? SqlType.INTEGER : all;
  }
}
