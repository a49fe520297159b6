package dev.troupe.raft.script;

import dev.troupe.raft.script.Closure.Upvalue;
import java.util.Objects;
import java.util.stream.IntStream;
import org.luaj.vm2.Lua;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Upvaldesc;

/** One call of a Lua function. It executes LuaJ's instructions, which are those of Lua 5.2. */
final class Frame implements LiveValues.Holder {
  private final Run run;
  private final Budget budget;
  private final Operators operators;
  private final Code code;
  private final int[] instructions;
  private final Upvalue[] upvalues;
  private final Object[] registers;
  private final Object[] varargs;
  private Upvalue[] captured;
  private int pc;
  private Frame tailCall;

  // Results whose number the compiler does not know, and the register where they would start.
  private Object[] openResults;
  private int openStart;

  Frame(Run run, Closure closure, Object[] args) {
    this.run = run;
    budget = run.budget;
    operators = run.operators;
    code = closure.code;
    upvalues = closure.upvalues;
    Prototype prototype = code.prototype;
    instructions = prototype.code;
    budget.steps(2 + (prototype.maxstacksize + args.length) / 8);
    registers = new Object[prototype.maxstacksize];
    int named = Math.min(args.length, prototype.numparams);
    System.arraycopy(args, 0, registers, 0, named);
    varargs = prototype.is_vararg == 0 ? Values.NONE : slice(args, named, args.length - named);
  }

  /** The call that takes the place of this one, or null. */
  Frame tailCall() {
    return tailCall;
  }

  String position() {
    return code.chunk + ":" + code.prototype.lineinfo[Math.max(pc - 1, 0)];
  }

  Object[] execute() {
    Object[] results = null;
    while (results == null) {
      budget.steps(1);
      if (budget.wantsCollection()) run.collect();
      results = step(instructions[pc++]);
    }
    return results;
  }

  /** Returns the function's results, or null if it goes on. */
  private Object[] step(int instruction) {
    int op = Lua.GET_OPCODE(instruction);
    int a = Lua.GETARG_A(instruction);
    int b = Lua.GETARG_B(instruction);
    int c = Lua.GETARG_C(instruction);
    Object[] r = registers;
    switch (op) {
      case Lua.OP_MOVE -> r[a] = r[b];
      case Lua.OP_LOADK -> r[a] = code.constants[Lua.GETARG_Bx(instruction)];
      case Lua.OP_LOADBOOL -> {
        r[a] = b != 0;
        skipIf(c != 0);
      }
      case Lua.OP_LOADNIL -> store(Values.NONE, a, b + 1);
      case Lua.OP_GETUPVAL -> r[a] = upvalues[b].get();
      case Lua.OP_SETUPVAL -> upvalues[b].set(r[a]);
      case Lua.OP_GETTABUP -> r[a] = operators.index(upvalues[b].get(), operand(c));
      case Lua.OP_GETTABLE -> r[a] = operators.index(r[b], operand(c));
      case Lua.OP_SETTABUP -> operators.assign(upvalues[a].get(), operand(b), operand(c));
      case Lua.OP_SETTABLE -> operators.assign(r[a], operand(b), operand(c));
      case Lua.OP_NEWTABLE -> r[a] = new Table(budget);
      case Lua.OP_SELF -> {
        r[a + 1] = r[b];
        r[a] = operators.index(r[b], operand(c));
      }
      case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW ->
          r[a] = operators.arithmetic(op, operand(b), operand(c));
      case Lua.OP_UNM -> r[a] = operators.arithmetic(op, r[b], r[b]);
      case Lua.OP_NOT -> r[a] = !Values.isTrue(r[b]);
      case Lua.OP_LEN -> r[a] = operators.length(r[b]);
      case Lua.OP_CONCAT -> r[a] = operators.concat(r, b, c);
      case Lua.OP_JMP -> {
        if (a > 0) closeFrom(a - 1);
        pc += Lua.GETARG_sBx(instruction);
      }
      case Lua.OP_EQ -> skipIf(operators.equal(operand(b), operand(c)) != (a != 0));
      case Lua.OP_LT -> skipIf(operators.less(operand(b), operand(c), false) != (a != 0));
      case Lua.OP_LE -> skipIf(operators.less(operand(b), operand(c), true) != (a != 0));
      case Lua.OP_TEST -> skipIf(Values.isTrue(r[a]) != (c != 0));
      case Lua.OP_TESTSET -> {
        if (Values.isTrue(r[b]) == (c != 0)) r[a] = r[b];
        else pc++;
      }
      case Lua.OP_CALL -> store(run.call(r[a], load(a + 1, b - 1)), a, c - 1);
      case Lua.OP_TAILCALL -> {
        if (!(r[a] instanceof Closure next)) return run.call(r[a], load(a + 1, b - 1));
        tailCall = new Frame(run, next, load(a + 1, b - 1));
        return Values.NONE;
      }
      case Lua.OP_RETURN -> {
        return load(a, b - 1);
      }
      case Lua.OP_FORPREP -> startLoop(a, Lua.GETARG_sBx(instruction));
      case Lua.OP_FORLOOP -> continueLoop(a, Lua.GETARG_sBx(instruction));
      case Lua.OP_TFORCALL -> store(run.call(r[a], load(a + 1, 2)), a + 3, c);
      case Lua.OP_TFORLOOP -> {
        r[a] = r[a + 1];
        if (r[a] != null) pc += Lua.GETARG_sBx(instruction);
      }
      case Lua.OP_SETLIST -> {
        int batch = c == 0 ? instructions[pc++] : c;
        ((Table) r[a])
            .setList((batch - 1) * Lua.LFIELDS_PER_FLUSH, load(a + 1, b == 0 ? -1 : b), budget);
      }
      case Lua.OP_CLOSURE -> r[a] = closure(code.children[Lua.GETARG_Bx(instruction)]);
      case Lua.OP_VARARG -> store(varargs, a, b - 1);
      default -> throw new IllegalStateException("LuaJ does not emit opcode " + op);
    }
    return null;
  }

  private Object operand(int index) {
    return Lua.ISK(index) ? code.constants[Lua.INDEXK(index)] : registers[index];
  }

  private void skipIf(boolean condition) {
    if (condition) pc++;
  }

  /** So many registers; for -1, all up to the end of the open results. */
  private Object[] load(int from, int count) {
    if (count >= 0) return slice(registers, from, count);
    int fixed = openStart - from;
    budget.scan(openResults.length);
    Object[] values = new Object[fixed + openResults.length];
    System.arraycopy(registers, from, values, 0, fixed);
    System.arraycopy(openResults, 0, values, fixed, openResults.length);
    return values;
  }

  private static Object[] slice(Object[] values, int from, int count) {
    if (count == 0) return Values.NONE;
    Object[] slice = new Object[count];
    System.arraycopy(values, from, slice, 0, count);
    return slice;
  }

  /** Fills so many registers; for -1, keeps the values as the open results. */
  private void store(Object[] values, int from, int count) {
    if (count < 0) {
      openResults = values;
      openStart = from;
      return;
    }
    budget.steps(count / 4);
    for (int i = 0; i < count; i++) registers[from + i] = Values.at(values, i);
  }

  private void startLoop(int base, int jump) {
    double start = loopNumber(base, "initial value");
    loopNumber(base + 1, "limit");
    registers[base] = start - loopNumber(base + 2, "step");
    pc += jump;
  }

  private double loopNumber(int register, String what) {
    Double number = Values.asNumber(registers[register], budget);
    if (number == null) throw new ScriptError("'for' " + what + " must be a number");
    registers[register] = number;
    return number;
  }

  private void continueLoop(int base, int jump) {
    double step = (Double) registers[base + 2];
    double limit = (Double) registers[base + 1];
    double next = (Double) registers[base] + step;
    if (step > 0 ? next <= limit : next >= limit) {
      registers[base + 3] = registers[base] = next;
      pc += jump;
    }
  }

  private Closure closure(Code child) {
    Upvaldesc[] wanted = child.prototype.upvalues;
    budget.allocate(48 + 64L * wanted.length);
    Upvalue[] found = new Upvalue[wanted.length];
    for (int i = 0; i < found.length; i++)
      found[i] = wanted[i].instack ? capture(wanted[i].idx) : upvalues[wanted[i].idx];
    return new Closure(child, found);
  }

  private Upvalue capture(int register) {
    if (captured == null) {
      budget.allocate(24L * registers.length); // The closure keeps the registers alive.
      captured = new Upvalue[registers.length];
    }
    if (captured[register] == null) captured[register] = new Upvalue(registers, register);
    return captured[register];
  }

  private void closeFrom(int register) {
    if (captured == null) return;
    budget.scan(captured.length);
    for (int i = register; i < captured.length; i++) {
      if (captured[i] != null) captured[i].close();
      captured[i] = null;
    }
  }

  /** The variable from which the current instruction took a value that it cannot use, or null. */
  String describe(Object value) {
    int instruction = instructions[pc - 1];
    int a = Lua.GETARG_A(instruction);
    int b = Lua.GETARG_B(instruction);
    int c = Lua.GETARG_C(instruction);
    return switch (Lua.GET_OPCODE(instruction)) {
      case Lua.OP_GETTABUP -> Objects.equals(upvalues[b].get(), value) ? code.upvalue(b) : null;
      case Lua.OP_SETTABUP -> Objects.equals(upvalues[a].get(), value) ? code.upvalue(a) : null;
      case Lua.OP_SETTABLE, Lua.OP_CALL, Lua.OP_TAILCALL -> describeAmong(value, a);
      case Lua.OP_GETTABLE, Lua.OP_SELF, Lua.OP_UNM, Lua.OP_LEN -> describeAmong(value, b);
      case Lua.OP_CONCAT -> describeAmong(value, IntStream.rangeClosed(b, c).toArray());
      case Lua.OP_TFORCALL -> null;
      default -> describeAmong(value, b, c);
    };
  }

  private String describeAmong(Object value, int... operands) {
    if (value instanceof String text) budget.scan(text.length());
    for (int operand : operands) {
      if (operand < registers.length && Objects.equals(registers[operand], value))
        return code.describe(operand, pc - 1, budget);
    }
    return null;
  }

  @Override
  public void showTo(LiveValues live) {
    live.addRegisters(registers);
    live.addAll(varargs);
    live.addAll(upvalues);
    if (openResults != null) live.addAll(openResults);
  }
}
