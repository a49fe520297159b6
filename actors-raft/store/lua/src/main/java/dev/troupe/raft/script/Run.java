package dev.troupe.raft.script;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One execution of a script: its call stack, and all the state that it can change. */
final class Run {
  /** LuaJ's exceptions record the stack, and may unwind a deep parser. */
  static final int STEPS_PER_SYNTAX_ERROR = 50_000;

  private static final int JSON_DEPTH_OF_REDIS = 1000;

  private static final Logger LOG = LoggerFactory.getLogger(Run.class);

  final Budget budget;
  final Operators operators;
  final RedisLibrary redis;
  final JsonLibrary json = new JsonLibrary();

  /** The algorithm of this class is specified, so it is the same in each JVM. */
  final Random random;

  /** The active calls, null for a builtin. An error leaves them here until it is caught. */
  private final List<Frame> stack = new ArrayList<>();

  private final Map<Object, Integer> addresses = new HashMap<>();
  private Table globals;
  private int protectedCalls;

  /** The last of the {@link MissingNames} for which the script has got nil; else null. */
  private String missed;

  Run(Budget budget, long seed, ScriptEngine.Commands commands) {
    this.budget = budget;
    operators = new Operators(this);
    // Deep JSON then meets the limit of nesting, which no script can take for a syntax error.
    if (budget.collects()) json.decodeDepth.value = JSON_DEPTH_OF_REDIS;
    if (budget.raisesRefusals) json.encodeDepth.value = JSON_DEPTH_OF_REDIS;
    redis = new RedisLibrary(commands);
    random = new Random(MathLibrary.scramble(seed));
  }

  Table globals() {
    return globals;
  }

  byte[] reply(Script script, List<byte[]> keys, List<byte[]> args, int protocol) {
    try {
      budget.beginRun();
      globals = BaseLibrary.globals(list(keys), list(args), budget);
      try {
        Object result = callForOne(Closure.ofChunk(script.code(), globals));
        return ReplyWriter.reply(result, budget, protocol, redis.protocol());
      } catch (ScriptError e) {
        String message = message(caught(e, 0));
        if (missed != null) throw lackOfMissed(message);
        return failure(script, message);
      }
    } catch (Refusal e) {
      throw e.at(position(script));
    } catch (Budget.Exceeded e) {
      budget.noteExceeded();
      if (budget.raisesRefusals) throw Refusal.tooLarge(e.getMessage() + position(script));
      return failure(script, "ERR " + e.getMessage());
    } catch (RedisLibrary.CommandFailure e) {
      throw e.failure;
    } catch (RuntimeException e) {
      // Thrown on, it would stop every replica at each replay. Its text may differ between JVMs.
      LOG.error("The script engine failed in script {}", script.sha(), e);
      String why = "Internal error of the script engine";
      if (budget.raisesRefusals) throw Refusal.unsupported(why + position(script));
      return failure(script, "ERR " + why);
    }
  }

  /**
   * A table has no value for a key. A script may test for a missing name and do without it, so it
   * is refused only if it then uses a nil, or fails.
   */
  void onNil(Table table, Object key) {
    if (budget.raisesRefusals && table.isFrozen() && key instanceof String name) {
      String full = MissingNames.of(table, name, globals);
      missed = full == null ? missed : full;
    }
  }

  private Refusal lackOfMissed(String consequence) {
    return Refusal.unsupported("the store lacks " + missed + ": " + consequence);
  }

  /**
   * Gives garbage back to the budget, unless a builtin such as {@code gsub} holds unseen values.
   */
  void collect() {
    budget.scan(stack.size());
    if (Collections.frequency(stack, null) > protectedCalls) {
      budget.collected(Integer.MAX_VALUE);
      return;
    }
    LiveValues live = new LiveValues(budget);
    live.add(globals);
    stack.forEach(live::add);
    addresses.keySet().forEach(live::add);
    budget.collected(live.measure());
  }

  private Table list(List<byte[]> items) {
    budget.earn(items.stream().mapToLong(item -> item.length).sum());
    Table table = new Table(budget);
    for (byte[] item : items) {
      budget.allocateString(item.length);
      table.append(Values.text(item), budget);
    }
    return table;
  }

  private String message(Object error) {
    if (!(error instanceof Table table)) return "ERR " + display(error);
    return table.field("err") instanceof String text ? text : "ERR unknown error";
  }

  private byte[] failure(Script script, String message) {
    return ReplyWriter.error(message + position(script));
  }

  private String position(Script script) {
    for (int i = stack.size() - 1; i >= 0; i--) {
      Frame frame = stack.get(i);
      if (frame != null) return " script: " + script.sha() + ", on @" + frame.position() + ".";
    }
    return "";
  }

  Object callForOne(Object function, Object... args) {
    return Values.at(call(function, args), 0);
  }

  Object[] call(Object function, Object[] args) {
    budget.steps(3 + args.length / 2);
    if (!Values.isFunction(function)) {
      Object handler = Operators.metamethod(function, "__call");
      if (!Values.isFunction(handler)) throw typeError("call", function);
      return call(handler, prepend(function, args));
    }
    int depth = stack.size();
    Budget.checkDepth(depth + 1);
    stack.add(null);
    Object[] results;
    if (function instanceof Closure closure) {
      Frame frame = new Frame(this, closure, args);
      do {
        stack.set(depth, frame);
        results = frame.execute();
        frame = frame.tailCall();
      } while (frame != null);
    } else {
      results = ((Builtin) function).call(this, args);
    }
    stack.remove(depth);
    budget.steps(results.length / 2);
    return results;
  }

  /** Returns true and the results, or false and the error. */
  Object[] protectedCall(Object function, Object[] args) {
    int depth = stack.size();
    protectedCalls++;
    try {
      return prepend(true, call(function, args));
    } catch (ScriptError e) {
      Object error = caught(e, depth);
      stack.subList(depth, stack.size()).clear();
      return Values.several(false, error);
    } finally {
      protectedCalls--;
    }
  }

  private Object caught(ScriptError e, int depth) {
    budget.unwind(1 + stack.size() - depth);
    Object error = e.value(where(frame(0) == null && stack.size() > depth ? 1 : 0));
    if (error instanceof String text) budget.allocateString(text.length());
    return error;
  }

  /** The start of an error message for a level of the stack; level 0 is the running function. */
  String where(int level) {
    return frame(level) == null ? "" : frame(level).position() + ": ";
  }

  private Frame frame(int level) {
    return level < stack.size() ? stack.get(stack.size() - 1 - level) : null;
  }

  ScriptError typeError(String action, Object value) {
    if (value == null && missed != null)
      throw lackOfMissed("attempt to " + action + " a nil value");
    String variable = frame(0) == null ? null : frame(0).describe(value);
    String type = "a " + Values.type(value) + " value";
    return ScriptError.of(
        where(0)
            + "attempt to "
            + action
            + " "
            + (variable == null ? type : variable + " (" + type + ")"));
  }

  /** A value as text. Tables and functions are numbered in the order in which they are shown. */
  String display(Object value) {
    if (value == null) return "nil";
    if (value instanceof Boolean) return value.toString();
    if (value == Values.JSON_NULL) return "userdata: (nil)";
    String text = Values.asString(value, budget);
    if (text != null) return text;
    budget.allocate(256);
    addresses.putIfAbsent(value, addresses.size() + 1);
    return Values.type(value) + ": 0x" + HexFormat.of().toHexDigits(addresses.get(value));
  }

  private static Object[] prepend(Object first, Object[] rest) {
    Object[] all = new Object[rest.length + 1];
    all[0] = first;
    System.arraycopy(rest, 0, all, 1, rest.length);
    return all;
  }
}
