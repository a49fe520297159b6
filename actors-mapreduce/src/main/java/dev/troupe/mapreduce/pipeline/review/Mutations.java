package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.lang.reflect.Field;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the calls that change a collection or a builder, and where that object has come from. */
final class Mutations {

  private static final Pattern CHANGING_METHOD =
      Pattern.compile(
          "(add|put|set|compute|merge|append|clear|remove|increment|decrement|getAnd|next).*"
              + "|(update|accumulate).*"
              + "|(offer|poll|push|pop|insert|delete|retainAll|compareAndSet)(First|Last|CharAt)?");

  private Mutations() {}

  static boolean isChanging(String method) {
    return CHANGING_METHOD.matcher(method).matches();
  }

  /** Whether it is one of the JDK's numbers that can change. */
  static boolean isCounter(Class<?> type) {
    return Number.class.isAssignableFrom(type)
        && type.getPackageName().equals("java.util.concurrent.atomic");
  }

  /**
   * The calls that add to a collection, and go on with what it had before, as in {@code if
   * (seen.add(id))}. Code that also clears one may be reusing it for each row.
   */
  static Stream<Use> askingWhileAdding(ReachableCode code) {
    boolean clears = code.uses().anyMatch(use -> use.calls(call -> call.name.equals("clear")));
    return code.uses()
        .filter(
            use ->
                !clears
                    && use.calls(
                        call ->
                            call.name.matches("add|merge")
                                && !call.desc.endsWith(")V")
                                && call.getNext().getOpcode() != Opcodes.POP));
  }

  /** Whether this changes the object in that field. */
  static boolean changes(Use use, Field field, UserClasses classes) {
    return origin(use) instanceof FieldInsnNode read && field.equals(classes.field(read));
  }

  /** The read of a field or parameter, or the call, whose value this changes; else null. */
  static AbstractInsnNode origin(Use use) {
    return use.step() instanceof MethodInsnNode call
            && call.owner.matches("java/util/.*|java/lang/StringBu.*")
            && isChanging(call.name)
        ? receiver(call)
        : null;
  }

  private static AbstractInsnNode receiver(MethodInsnNode call) {
    AbstractInsnNode step = call.getPrevious();
    int above = Type.getArgumentCount(call.desc);
    while (step != null && (above > 0 || step.getOpcode() < 0 || step instanceof JumpInsnNode)) {
      above -= growth(step);
      step = step.getPrevious();
    }
    return call.getOpcode() == Opcodes.INVOKESTATIC ? null : source(step);
  }

  /** Looks through casts, local variables, and the elements of collections. */
  private static AbstractInsnNode source(AbstractInsnNode step) {
    if (step instanceof VarInsnNode load) {
      for (AbstractInsnNode at = step; at != null; at = at.getPrevious()) {
        if (at.getOpcode() == Opcodes.ASTORE && ((VarInsnNode) at).var == load.var) {
          return source(at.getPrevious());
        }
      }
    } else if (step instanceof MethodInsnNode call
        && call.owner.startsWith("java/util/")
        && call.name.matches("get|computeIfAbsent")) {
      return receiver(call);
    }
    return step != null && step.getOpcode() == Opcodes.CHECKCAST
        ? source(step.getPrevious())
        : step;
  }

  /** How many values an instruction of an expression adds to the stack. */
  private static int growth(AbstractInsnNode step) {
    int code = step.getOpcode();
    if (step instanceof MethodInsnNode call) {
      return (call.desc.endsWith(")V") ? 0 : 1)
          - Type.getArgumentCount(call.desc)
          - (code == Opcodes.INVOKESTATIC ? 0 : 1);
    } else if (step instanceof InvokeDynamicInsnNode call) {
      return 1 - Type.getArgumentCount(call.desc);
    } else if ((code > Opcodes.NOP && code <= Opcodes.ALOAD)
        || code == Opcodes.GETSTATIC
        || code == Opcodes.NEW
        || code == Opcodes.DUP) {
      return 1;
    } else if (code >= Opcodes.IASTORE && code <= Opcodes.SASTORE) {
      return -3;
    } else if (code >= Opcodes.IF_ICMPEQ && code <= Opcodes.IF_ACMPNE) {
      return -2;
    }
    boolean isUnary =
        (code >= Opcodes.INEG && code <= Opcodes.DNEG)
            || (code >= Opcodes.IINC && code <= Opcodes.I2S);
    // A GOTO counts too, since only one branch of a conditional leaves its value.
    return step instanceof JumpInsnNode
            || (code >= Opcodes.IALOAD && code <= Opcodes.DCMPG && !isUnary)
        ? -1
        : 0;
  }
}
