package dev.troupe.vmft.wasm;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites a method of Endive's for HotSpot. Endive makes a call of most instructions and counts on
 * inlining, which HotSpot gives up in methods as large as Go's. What is not recognized here stays
 * as it is.
 */
final class Optimizer implements Opcodes {
  private static final int MAX_CASES = 16;
  private static final int MAX_UNCHECKED = 100;
  private static final String CHECK = "checkInterruption";
  private static final Pattern ACCESS = Pattern.compile("memory(Read|Write)(Byte|Int|Long)");
  private static final Pattern COMPARISON = Pattern.compile("I(32|64)_(EQZ?|NE|[LG][TE]_S)");
  private static final Map<String, Integer> JUMPS =
      Map.of("EQ", IFEQ, "NE", IFNE, "LT", IFLT, "GE", IFGE, "GT", IFGT, "LE", IFLE);

  private final InsnList code;
  private final int spareLocal;

  private Optimizer(MethodNode method) {
    code = method.instructions;
    spareLocal = method.maxLocals;
  }

  static void optimize(MethodNode method) {
    Optimizer optimizer = new Optimizer(method);
    optimizer.shortenJumps();
    optimizer.checkOnEntry(method.name.startsWith("func_"));
    AbstractInsnNode[] all = method.instructions.toArray();
    // Backwards, so that a comparison finds the jump which the one after it has become.
    for (int i = all.length - 1; i >= 0; i--) {
      if (all[i] instanceof MethodInsnNode call) {
        optimizer.inline(call);
      } else if (all[i] instanceof TableSwitchInsnNode table) {
        var keys = IntStream.rangeClosed(table.min, table.max).boxed().toList();
        optimizer.split(table, keys, table.labels, table.dflt);
      } else if (all[i] instanceof LookupSwitchInsnNode lookup) {
        optimizer.split(lookup, lookup.keys, lookup.labels, lookup.dflt);
      }
    }
  }

  /**
   * Go jumps by storing a number and going back to a switch at the top. A jump forwards can go
   * straight to its end. Those backwards stay, so each loop keeps its one entry and its check.
   */
  private void shortenJumps() {
    Set<LabelNode> passed = new HashSet<>();
    for (AbstractInsnNode at : code.toArray()) {
      if (at instanceof LabelNode label) {
        passed.add(label);
      } else if (at instanceof JumpInsnNode jump
          && jump.getOpcode() == GOTO
          && isCheck(jump.getPrevious())
          && jump.getPrevious().getPrevious() instanceof VarInsnNode store
          && constant(store.getPrevious()) instanceof Integer key
          && store.getOpcode() == ISTORE
          && jump.label.getNext() instanceof VarInsnNode load
          && load.getOpcode() == ILOAD
          && load.var == store.var
          && load.getNext() instanceof TableSwitchInsnNode table
          && key >= table.min
          && key <= table.max
          && !passed.contains(table.labels.get(key - table.min))) {
        jump.label = table.labels.get(key - table.min);
        code.remove(jump.getPrevious());
      }
    }
  }

  /**
   * Endive looks for the watchdog's interrupt before each call. Once in each function is enough,
   * and a short one that calls nothing needs no look: its callers run out before long.
   */
  private void checkOnEntry(boolean isFunction) {
    AbstractInsnNode check = null;
    for (AbstractInsnNode at : code.toArray()) {
      if (isCheck(at) && at.getNext().getOpcode() == ALOAD) {
        code.remove(at);
        check = at;
      }
    }
    if (check != null) {
      code.insert(check);
    } else if (isFunction && code.size() > MAX_UNCHECKED) {
      code.insert(new MethodInsnNode(INVOKESTATIC, GuestClasses.MEMORY, CHECK, "()V"));
    }
  }

  private static boolean isCheck(AbstractInsnNode at) {
    return at instanceof MethodInsnNode call && call.name.equals(CHECK);
  }

  /** HotSpot's first compiler tries a switch's cases one by one, and Go's have thousands. */
  private void split(
      AbstractInsnNode whole, List<Integer> keys, List<LabelNode> cases, LabelNode otherwise) {
    int size = keys.size();
    if (size > MAX_CASES
        && whole.getPrevious() instanceof VarInsnNode key
        && key.getOpcode() == ILOAD) {
      LabelNode upper = new LabelNode();
      int half = size / 2;
      AbstractInsnNode low = switchOf(keys.subList(0, half), cases.subList(0, half), otherwise);
      AbstractInsnNode high =
          switchOf(keys.subList(half, size), cases.subList(half, size), otherwise);
      replace(
          whole,
          push(keys.get(half)),
          new JumpInsnNode(IF_ICMPGE, upper),
          key.clone(Map.of()),
          low,
          upper,
          key.clone(Map.of()),
          high);
      split(low, keys.subList(0, half), cases.subList(0, half), otherwise);
      split(high, keys.subList(half, size), cases.subList(half, size), otherwise);
    }
  }

  private static AbstractInsnNode switchOf(
      List<Integer> keys, List<LabelNode> cases, LabelNode otherwise) {
    int first = keys.get(0);
    int last = keys.get(keys.size() - 1);
    LabelNode[] labels = cases.toArray(LabelNode[]::new);
    return last - first == keys.size() - 1
        ? new TableSwitchInsnNode(first, last, otherwise, labels)
        : new LookupSwitchInsnNode(otherwise, keys.stream().mapToInt(it -> it).toArray(), labels);
  }

  private void inline(MethodInsnNode call) {
    int next = call.getNext().getOpcode();
    if (call.name.equals("readGlobal") || call.name.equals("writeGlobal")) {
      accessGlobal(call);
    } else if (call.name.equals("I64_EXTEND_I32_U")) {
      widen(call);
    } else if (ACCESS.matcher(call.name).matches()) {
      call.owner = GuestClasses.MEMORY;
      call.desc = GuestClasses.withOurMemory(call.desc);
    } else if ((next == IFEQ || next == IFNE) && COMPARISON.matcher(call.name).matches()) {
      compare(call, (JumpInsnNode) call.getNext());
    }
  }

  /** The last two arguments are the global's number and the instance, whose local follows ours. */
  private void accessGlobal(MethodInsnNode call) {
    VarInsnNode memory = (VarInsnNode) call.getPrevious();
    AbstractInsnNode number = memory.getPrevious();
    AbstractInsnNode globals = new FieldInsnNode(GETFIELD, GuestClasses.MEMORY, "globals", "[J");
    memory.var--;
    if (call.name.equals("readGlobal")) {
      code.remove(number);
      replace(call, globals, number, new InsnNode(LALOAD));
    } else {
      replace(number, new VarInsnNode(LSTORE, spareLocal));
      replace(call, globals, number, new VarInsnNode(LLOAD, spareLocal), new InsnNode(LASTORE));
    }
  }

  /** Go widens an address to add a constant, and narrows it again. */
  private void widen(MethodInsnNode call) {
    AbstractInsnNode next = call.getNext();
    if (constant(next) instanceof Long added
        && next.getNext().getOpcode() == LADD
        && next.getNext().getNext().getOpcode() == L2I) {
      code.remove(next.getNext().getNext());
      code.remove(next.getNext());
      code.remove(next);
      replace(call, push(added.intValue()), new InsnNode(IADD));
    } else if (next.getOpcode() == L2I) {
      code.remove(next);
      code.remove(call);
    } else {
      replace(call, new InsnNode(I2L), new LdcInsnNode(0xffff_ffffL), new InsnNode(LAND));
    }
  }

  private void compare(MethodInsnNode call, JumpInsnNode jump) {
    int condition = JUMPS.get(call.name.substring(4, 6));
    if (jump.getOpcode() == IFEQ) {
      condition += (condition - IFEQ) % 2 == 0 ? 1 : -1; // opposites are neighbours
    }
    if (call.name.equals("I64_EQZ")) {
      replace(call, new InsnNode(LCONST_0), new InsnNode(LCMP));
    } else if (call.name.startsWith("I64")) {
      replace(call, new InsnNode(LCMP));
    } else {
      code.remove(call);
      condition += call.name.equals("I32_EQZ") ? 0 : IF_ICMPEQ - IFEQ;
    }
    jump.setOpcode(condition);
  }

  /** What the instruction pushes, or null if that is no constant. */
  private static Object constant(AbstractInsnNode at) {
    int op = at == null ? NOP : at.getOpcode();
    if (op >= ICONST_M1 && op <= ICONST_5) {
      return op - ICONST_0;
    } else if (op == BIPUSH || op == SIPUSH) {
      return ((IntInsnNode) at).operand;
    }
    return at instanceof LdcInsnNode ldc ? ldc.cst : null;
  }

  private static AbstractInsnNode push(int value) {
    return value == (short) value ? new IntInsnNode(SIPUSH, value) : new LdcInsnNode(value);
  }

  private void replace(AbstractInsnNode old, AbstractInsnNode... others) {
    for (AbstractInsnNode other : others) {
      code.insertBefore(old, other);
    }
    code.remove(old);
  }
}
