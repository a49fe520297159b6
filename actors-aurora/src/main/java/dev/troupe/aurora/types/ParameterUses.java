package dev.troupe.aurora.types;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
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
    /** Its type shows, but nothing gives it one. */
    UNTYPED,
    /** It is only returned or tested for NULL, or its reader converts it. */
    INDIFFERENT
  }

  private record Use(Value value, Role role, Value model, List<Trait> traits) {}

  private static final Trait[] ORDERED = {Trait.COMPARED, Trait.FRACTION};

  private final DataFlow flow;
  private final Lookups lookups;
  private final List<Use> uses = new ArrayList<>();
  private final Map<Integer, Map<Role, Set<SqlType>>> met = new HashMap<>();
  private final Map<Integer, Set<Trait>> traits = new HashMap<>();
  private final Map<Integer, Set<String>> schemaTexts = new HashMap<>();
  private final Map<Integer, Integer> keyFields = new HashMap<>();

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
                    type(it), lookups.of(it), traits(it), schemaTexts.getOrDefault(it, Set.of())))
        .toList();
  }

  private void visit(Instruction op) {
    if (op.compares()) {
      compare(op, flow.read(op, op.p3()), flow.read(op, op.p1()));
    } else if (op.seeks()) {
      seek(op);
    } else if (op.keyFields() > 0) {
      keyFields.put(op.p1(), op.keyFields());
    }
    switch (op.opcode()) {
      case "Variable" -> met.computeIfAbsent(op.p1(), it -> new EnumMap<>(Role.class));
      case "Insert", "IdxInsert", "SorterInsert" -> store(op);
      case "IsNull", "NotNull" -> indifferent(op, op.p1(), 1);
      case "ResultRow" -> indifferent(op, op.p1(), op.p2());
      case "VUpdate" -> indifferent(op, op.p3(), op.p2());
      case "VFilter" -> indifferent(op, op.p3() + 2, constant(flow.read(op, op.p3() + 1)));
      case "MustBeInt", "BitNot" -> expect(op, Role.OPERAND, SqlType.INTEGER, op.p1());
      case "BitAnd", "BitOr", "ShiftLeft", "ShiftRight" -> {
        if (op.p1() != op.p2() && op.p1() != op.p3()) { // or else IN looks for a NULL
          expect(op, Role.OPERAND, SqlType.INTEGER, op.p1(), op.p2());
        }
      }
      case "Divide" ->
          IntStream.of(op.p1(), op.p2()).forEach(it -> mark(flow.read(op, it), Trait.DIVIDES));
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
      value.sources().forEach(it -> use(it, Role.OPERAND, value, Trait.FRACTION));
    } else if (value.sources().size() > 1) {
      use(value, Role.ALTERNATIVE, value);
    }
  }

  private void call(FunctionCall call) {
    Instruction op = call.op();
    for (int register : call.arguments().toArray()) {
      if (call.argument(register) != SqlType.NONE) {
        expect(op, Role.OPERAND, call.argument(register), register);
      } else {
        expect(
            op,
            call.ignoresType(register) ? Role.INDIFFERENT : Role.UNTYPED,
            SqlType.NONE,
            register);
      }
      if (call.readsTime(register)) {
        mark(flow.read(op, register), Trait.MOMENT);
      }
    }
    if (op.p4().equals("instr(2)")) { // two texts or two blobs
      use(flow.read(op, op.p2() + 1), Role.ALTERNATIVE, flow.read(op, op.p2()));
    } else if (!op.is("AggStep") && op.p4().matches("(nullif|min|max)\\(.*")) {
      Value first = flow.read(op, op.p2());
      Value second = flow.read(op, op.p2() + 1);
      use(first, Role.ALTERNATIVE, second, Trait.COMPARED);
      use(second, Role.ALTERNATIVE, first, Trait.COMPARED);
    }
  }

  /** P4 counts the registers of the key, unless that is a rowid. */
  private void seek(Instruction op) {
    if (op.p4().isEmpty() || op.is("NotExists")) {
      compare(op, flow.read(op, op.p3()), flow.value(SqlType.INTEGER));
      return;
    }
    List<Value> key = new ArrayList<>();
    List<Schema.Column> columns = new ArrayList<>();
    for (int i = 0; i < Integer.parseInt(op.p4()); i++) {
      Value field = flow.field(flow.cursor(op), i);
      key.add(flow.read(op, op.p3() + i));
      columns.add(field.column);
      compare(op, key.get(i), field);
    }
    lookups.sought(key, columns, op.is("NoConflict"));
  }

  private void store(Instruction op) {
    Value table = flow.cursor(op);
    int keys = keyFields.getOrDefault(op.p1(), 0);
    for (Instruction made : flow.program.definitions(op, op.p2())) {
      for (int i = 0; made.is("MakeRecord") && i < made.p2(); i++) {
        if (table.fields != null) {
          Value value = flow.read(made, made.p1() + i);
          Value field = flow.field(table, i);
          boolean converts =
              field.type == SqlType.ANY && field.column != null && field.column.converts();
          use(value, converts ? Role.INDIFFERENT : Role.PEER, field, Trait.STORED);
          lookups.stored(value);
        } else if (i < keys) {
          expect(made, Role.UNTYPED, SqlType.NONE, made.p1() + i);
        }
      }
    }
  }

  private void compare(Instruction op, Value one, Value other) {
    if (op.compares() && op.hasNumericAffinity() && (isString(one) || isString(other))) {
      return; // as in the check of a window's RANGE
    }
    Trait[] all = op.orders() && !seeksEqualKey(op) ? ORDERED : new Trait[] {Trait.COMPARED};
    use(one, Role.PEER, other, all);
    use(other, Role.PEER, one, all);
    lookups.compared(one, other);
    lookups.compared(other, one);
  }

  /** Equal keys lie between a seek and a test of the same registers. */
  private boolean seeksEqualKey(Instruction op) {
    List<Instruction> all = flow.program.instructions;
    Instruction other = all.get(op.address() + (op.opcode().startsWith("Seek") ? 1 : -1));
    return op.seeks() && other.seeks() && other.p3() == op.p3() && other.p4().equals(op.p4());
  }

  private static boolean isString(Value value) {
    return value.constant != null && value.constant.is("String8");
  }

  private static int constant(Value value) {
    return value.constant == null ? 0 : value.constant.p1();
  }

  private void indifferent(Instruction op, int first, int count) {
    expect(op, Role.INDIFFERENT, SqlType.NONE, IntStream.range(first, first + count).toArray());
  }

  private void expect(Instruction op, Role role, SqlType type, int... registers) {
    for (int register : registers) {
      use(flow.read(op, register), role, flow.value(type));
    }
  }

  private void use(Value value, Role role, Value model, Trait... given) {
    uses.add(new Use(value, role, model, List.of(given)));
  }

  private void mark(Value value, Trait trait) {
    flow.parameters(value).forEach(it -> traits(it.constant.p1()).add(trait));
  }

  private Set<Trait> traits(int parameter) {
    return traits.computeIfAbsent(parameter, it -> EnumSet.noneOf(Trait.class));
  }

  private void note(Use use) {
    SqlType type = use.model().type;
    Role role = use.role();
    if (type == SqlType.NONE && role == Role.ALTERNATIVE) {
      return;
    } else if (type == SqlType.NONE && role == Role.OPERAND) {
      type = SqlType.NUMBER; // as in ? + ?
    } else if (role == Role.INDIFFERENT) {
      type = SqlType.NONE;
    } else if (type == SqlType.NONE || type == SqlType.ANY) {
      role = Role.UNTYPED;
      type = SqlType.ANY;
    }
    for (Value origin : flow.parameters(use.value())) {
      int parameter = origin.constant.p1();
      met.get(parameter).computeIfAbsent(role, it -> EnumSet.noneOf(SqlType.class)).add(type);
      noteTraits(use, type, traits(parameter));
      Schema.Column column = use.model().column;
      if (column != null
          && use.traits().contains(Trait.STORED)
          && !column.schemaTexts().isEmpty()) {
        schemaTexts.put(parameter, column.schemaTexts());
      }
    }
  }

  private static void noteTraits(Use use, SqlType type, Set<Trait> all) {
    boolean compared = use.traits().contains(Trait.COMPARED);
    all.addAll(use.traits());
    use.model().lends.stream().filter(it -> compared || it != Trait.MEETS_UTC).forEach(all::add);
    if (compared && type == SqlType.ANY) {
      all.add(Trait.MEETS_UNTYPED);
    } else if (type == SqlType.TEXT) {
      all.add(Trait.MAY_BE_TEXT);
    }
  }

  /** In {@code quantity * ?} a client may well send a fraction. */
  private SqlType inResults(int parameter) {
    SqlType type = type(parameter);
    return type == SqlType.INTEGER && !met.get(parameter).containsKey(Role.PEER)
        ? SqlType.NUMBER
        : type;
  }

  /** A use that this class does not know may show the type, so it leaves the parameter open. */
  private SqlType type(int parameter) {
    Map<Role, Set<SqlType>> roles = met.get(parameter);
    if (roles == null || roles.isEmpty()) {
      return roles == null ? SqlType.NONE : SqlType.ANY;
    }
    Role first = roles.keySet().iterator().next();
    SqlType type = agreed(roles.get(first));
    Set<SqlType> own = Set.of(type);
    if ((type == SqlType.DATE || type == SqlType.TIMESTAMP)
        && (roles.containsKey(Role.UNTYPED)
            || !roles.getOrDefault(Role.ALTERNATIVE, own).equals(own))) {
      traits(parameter).add(Trait.KEEPS_HOUR);
    }
    boolean storedAsItIs =
        roles.containsKey(Role.UNTYPED) && traits(parameter).contains(Trait.STORED);
    if (first == Role.OPERAND && type == SqlType.TEXT && storedAsItIs) {
      return SqlType.ANY; // A function of text, as in RETURNING or CHECK, also takes a number.
    } else if (first == Role.ALTERNATIVE) {
      traits(parameter).addAll(List.of(Trait.MAY_BE_TEXT, Trait.FRACTION));
    } else if (type == SqlType.NONE && first != Role.INDIFFERENT) {
      traits(parameter).add(Trait.MEETS_UNTYPED); // Each comparison decides for itself.
    }
    return type;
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
