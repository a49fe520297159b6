package dev.troupe.raft.script;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;

/** A compiled function: LuaJ's bytecode, with constants as {@link Values}. It never changes. */
final class Code {
  final String chunk;
  final Prototype prototype;
  final Object[] constants;
  final Code[] children;
  private final Object[] localNames;
  private final Object[] upvalueNames;

  private Code(String chunk, Prototype prototype, Lexer lexer) {
    this.chunk = chunk;
    this.prototype = prototype;
    constants = new Object[prototype.k.length];
    Arrays.setAll(constants, i -> original(prototype.k[i], lexer));
    localNames = new Object[prototype.locvars.length];
    Arrays.setAll(localNames, i -> original(prototype.locvars[i].varname, lexer));
    upvalueNames = new Object[prototype.upvalues.length];
    Arrays.setAll(upvalueNames, i -> original(prototype.upvalues[i].name, lexer));
    children = new Code[prototype.p.length];
    for (int i = 0; i < children.length; i++) children[i] = new Code(chunk, prototype.p[i], lexer);
  }

  /** Compiles a chunk, or throws a {@link ScriptError} that names the line. */
  static Code compile(String source, String chunk, Budget budget) {
    budget.steps(200 + 2L * source.length());
    Lexer lexer = new Lexer(source, budget);
    try {
      var tokens = new ByteArrayInputStream(Values.bytes(lexer.rewrite()));
      return new Code(chunk, LuaC.instance.compile(tokens, "="), lexer);
    } catch (ScriptError e) {
      throw e.at(chunk + ":" + lexer.line() + ": ");
    } catch (LuaError e) {
      throw ScriptError.of(chunk + reworded(e.getMessage()));
    } catch (IOException | NullPointerException | IndexOutOfBoundsException e) {
      // LuaJ fails in this way while it words the error for too many locals or upvalues.
      throw ScriptError.ofLimit(chunk + ": too many local variables or upvalues");
    }
  }

  private static String reworded(String message) {
    return (message.startsWith(":") ? "" : ": ")
        + message
            .replaceFirst("(?s)(unexpected symbol).*", "$1")
            .replaceFirst("no visible label.*", "no loop to break")
            .replace("<eos>", "<eof>");
  }

  private static Object original(LuaValue value, Lexer lexer) {
    if (value.isnil()) return null;
    if (value.type() == LuaValue.TNUMBER) return value.todouble(); // The default step of a loop.
    return value.isboolean() ? (Object) value.toboolean() : lexer.original(value.tojstring());
  }

  /** What a register holds at an instruction, such as {@code local 'x'}, or null if not known. */
  String describe(int register, int pc, Budget budget) {
    budget.steps(localNames.length + pc / 4);
    String local = local(register, pc);
    if (local != null) return local;
    for (int at = pc - 1; at >= 0; at--) {
      int instruction = prototype.code[at];
      int op = Lua.GET_OPCODE(instruction);
      if (Lua.GETARG_A(instruction) != register || op > Lua.OP_VARARG || !Lua.testAMode(op))
        continue;
      int b = Lua.GETARG_B(instruction);
      int c = Lua.GETARG_C(instruction);
      return switch (op) {
        case Lua.OP_MOVE -> local(b, at);
        case Lua.OP_GETUPVAL -> upvalue(b);
        case Lua.OP_GETTABUP -> keyed(upvalueNames[b].equals("_ENV") ? "global" : "field", c);
        case Lua.OP_GETTABLE -> keyed("field", c);
        case Lua.OP_SELF -> keyed("method", c);
        default -> null;
      };
    }
    return null;
  }

  String upvalue(int index) {
    return "upvalue '" + upvalueNames[index] + "'";
  }

  private String keyed(String kind, int operand) {
    Object key = Lua.ISK(operand) ? constants[Lua.INDEXK(operand)] : null;
    return kind + " '" + (key instanceof String ? key : "?") + "'";
  }

  private String local(int register, int pc) {
    int active = 0;
    for (int i = 0; i < localNames.length; i++) {
      var local = prototype.locvars[i];
      if (local.startpc <= pc && pc < local.endpc && active++ == register)
        return "local '" + localNames[i] + "'";
    }
    return null;
  }
}
