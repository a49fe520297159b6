package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells a table or an output that no run can use from one that a parameter has not chosen. */
final class DroppedTables {

  private DroppedTables() {}

  /** Whether this call makes one, and no way through the code leads to its use. */
  static boolean isDropped(Use use, ReachableCode define) {
    return isDropped(use, define, new HashSet<>());
  }

  private static boolean isDropped(Use use, ReachableCode define, Set<MethodNode> followed) {
    if (!use.calls(
        call -> Type.getReturnType(call.desc).getInternalName().startsWith(ReachableCode.API))) {
      return false;
    }
    AbstractInsnNode next = use.step().getNext();
    while (next.getOpcode() < 0) {
      next = next.getNext();
    }
    MethodNode method = use.method();
    if (next.getOpcode() == Opcodes.ARETURN && followed.add(method)) {
      return define
          .uses()
          .filter(it -> it.calls(call -> (call.name + call.desc).equals(method.name + method.desc)))
          .anyMatch(caller -> isDropped(caller, define, followed));
    }
    return next.getOpcode() == Opcodes.POP
        || (next.getOpcode() == Opcodes.ASTORE && !isRead((VarInsnNode) next, method));
  }

  /** Whether a load of the variable can follow this store before another store does. */
  private static boolean isRead(VarInsnNode store, MethodNode method) {
    Deque<AbstractInsnNode> open = new ArrayDeque<>(List.of(store.getNext()));
    method.tryCatchBlocks.forEach(block -> open.add(block.handler));
    Set<AbstractInsnNode> seen = new HashSet<>();
    while (!open.isEmpty()) {
      AbstractInsnNode step = open.remove();
      int code = step.getOpcode();
      boolean isOwn = step instanceof VarInsnNode own && own.var == store.var;
      if ((isOwn && code == Opcodes.ALOAD)
          || step instanceof TableSwitchInsnNode // any case may choose it
          || step instanceof LookupSwitchInsnNode) {
        return true;
      } else if (isOwn || !seen.add(step) || (code >= Opcodes.IRETURN && code <= Opcodes.RETURN)) {
        continue;
      } else if (step instanceof JumpInsnNode jump) {
        open.add(jump.label);
      }
      if (code != Opcodes.GOTO && step.getNext() != null) {
        open.add(step.getNext());
      }
    }
    return false;
  }
}
