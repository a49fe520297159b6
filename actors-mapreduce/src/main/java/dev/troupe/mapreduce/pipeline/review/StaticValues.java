package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Refuses a static field whose values in the tasks depend on which of them share a JVM. */
record StaticValues(UserClasses classes, ReachableCode tasks) {

  private static final String PLAIN_VALUE =
      "long|int|double|java\\.(lang\\.(String|Long|Integer|Double)|util\\.(UUID|Date)|time\\..*)";

  /** Throws the user's mistake. */
  void check(Field field) {
    String what = "the static field " + field.getName();
    ReachableCode initializer = initializer(field);
    boolean drawn = initializer.calls(Draws.UNREPEATABLE);
    if (drawn
        ? field.getType().getName().matches(PLAIN_VALUE)
        : RandomGenerator.class.isAssignableFrom(field.getType())
            && initializer.calls(Draws.SEEDING)) {
      throw TaskState.mistake(
          tasks.uses(field).findFirst().orElseThrow().site(),
          "each JVM of the tasks would draw %s %s; leave out static"
              .formatted(drawn ? "another value for" : "the same numbers from", what));
    }
    Optional<Use> memory = memory(field);
    if (memory.isPresent()) {
      throw TaskState.remembers(memory.get().site(), what);
    }
  }

  /** A use of the field that no cache or buffer has. */
  private Optional<Use> memory(Field field) {
    Predicate<Use> changing = use -> Mutations.changes(use, field, classes);
    List<Use> changes = tasks.uses().filter(changing).toList();
    List<Use> counting =
        Mutations.isCounter(field.getType())
            ? changes
            : tasks.uses(field).filter(StaticValues::counts).toList();
    // A count that no task looks at cannot reach a row.
    boolean isRead =
        tasks.uses(field).filter(use -> !use.assigns()).count()
            > counting.stream().filter(StaticValues::isStatement).count();
    return Stream.of(
            counting.stream().filter(use -> isRead),
            tasks.uses(field).filter(use -> !changes.isEmpty() && numbers(use)),
            Mutations.askingWhileAdding(tasks).filter(changing),
            changes.stream().filter(this::draws))
        .flatMap(uses -> uses)
        .findFirst();
  }

  /** The calls between the field's first assignment and that of the field before it. */
  private ReachableCode initializer(Field field) {
    ReachableCode all = new ReachableCode(classes, true);
    all.add(Type.getInternalName(field.getDeclaringClass()), it -> it.name.equals("<clinit>"));
    Optional<Use> first = all.uses(field).filter(Use::assigns).findFirst();
    ReachableCode own = new ReachableCode(classes, true);
    for (AbstractInsnNode step = first.map(it -> it.step().getPrevious()).orElse(null);
        step != null && step.getOpcode() != Opcodes.PUTSTATIC;
        step = step.getPrevious()) {
      if (step instanceof MethodInsnNode call) {
        own.addCall(call.owner, call.name, call.desc);
      }
    }
    return own;
  }

  /** As in {@code rows++} or {@code total += amount}. */
  private static boolean counts(Use use) {
    if (!use.assigns()) {
      return false;
    }
    AbstractInsnNode before = use.step().getPrevious();
    int code = (isCopy(before) ? before.getPrevious() : before).getOpcode();
    return code >= Opcodes.IADD && code <= Opcodes.DSUB;
  }

  private static boolean isCopy(AbstractInsnNode step) {
    return step.getOpcode() == Opcodes.DUP || step.getOpcode() == Opcodes.DUP2;
  }

  /** Whether the count's value goes nowhere else. */
  private static boolean isStatement(Use use) {
    AbstractInsnNode step = use.step();
    if (step instanceof MethodInsnNode call) {
      int next = call.getNext().getOpcode();
      return call.desc.endsWith(")V") || next == Opcodes.POP || next == Opcodes.POP2;
    }
    while (step != null && step.getOpcode() != Opcodes.GETSTATIC && !isCopy(step)) {
      step = step.getPrevious();
    }
    return step != null && !isCopy(step);
  }

  /** As in {@code id = IDS.size()}; a cache only compares its size with a limit. */
  private static boolean numbers(Use use) {
    return use.step().getNext() instanceof MethodInsnNode call
        && call.name.equals("size")
        && !(call.getNext() instanceof JumpInsnNode
            || call.getNext().getNext() instanceof JumpInsnNode);
  }

  /** As in {@code computeIfAbsent(user, key -> UUID.randomUUID())}. */
  private boolean draws(Use use) {
    ReachableCode filler = new ReachableCode(classes, true);
    if (use.step().getPrevious() instanceof InvokeDynamicInsnNode lambda
        && lambda.bsmArgs.length > 1
        && lambda.bsmArgs[1] instanceof Handle body) {
      filler.addCall(body.getOwner(), body.getName(), body.getDesc());
    }
    return filler.calls(Draws.RANDOM);
  }
}
