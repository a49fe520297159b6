package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.join.JoinSide;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.type.RowType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Refuses a join whose keys have the same names in another order. */
final class JoinKeys {

  private static final String PARAMETER = "job.join-keys";
  private static final String BY_POSITION = "by-position";

  private JoinKeys() {}

  /**
   * Throws the user's mistake.
   *
   * @param shareInput whether both tables come of one input, as trips and their ways back may
   */
  static void check(JoinSpec join, boolean shareInput, UserClasses classes, Parameters parameters) {
    if (parameters.choice(PARAMETER, "checked", BY_POSITION).equals(BY_POSITION)) {
      return;
    }
    List<String> left = names(join.left().key().result(), "");
    List<String> right = names(join.right().key().result(), "");
    check(join, left, right);
    if (!shareInput || !join.left().rows().equals(join.right().rows())) {
      check(join, columns(join.left(), left, classes), columns(join.right(), right, classes));
    }
  }

  /** Two tables' {@code id} is mostly not the same thing. */
  private static void check(JoinSpec join, List<String> left, List<String> right) {
    if (left.size() == right.size()
        && IntStream.range(0, left.size())
            .filter(i -> !left.get(i).equals("id"))
            .anyMatch(i -> !left.get(i).equals(right.get(i)) && right.contains(left.get(i)))) {
      throw join.left()
          .key()
          .site()
          .mistake(
              "the join matches its keys by position, so it would compare %s with %s; give them one order. If you mean that, say -D %s=%s"
                  .formatted(left, right, PARAMETER, BY_POSITION));
    }
  }

  /** The names of the parts that are compared. */
  private static List<String> names(RowType type, String name) {
    if (type.isOptional()) {
      return names(type.element(), name);
    } else if (!type.raw().isRecord()) {
      return List.of(name);
    }
    RecordComponent[] components = type.raw().getRecordComponents();
    return IntStream.range(0, components.length)
        .mapToObj(i -> names(type.components().get(i), components[i].getName()))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * The row's components that a function such as {@code s -> new Key(s.shop, s.day)} takes, or
   * joins into one string; else the key's own names.
   */
  private static List<String> columns(JoinSide side, List<String> own, UserClasses classes) {
    List<String> columns =
        side.key().target().stream()
            .flatMap(
                target ->
                    classes.find(target.owner()).stream()
                        .flatMap(type -> type.methods.stream())
                        .filter(
                            it ->
                                it.name.equals(target.name())
                                    && it.desc.equals(target.descriptor())))
            .flatMap(body -> taken(body, Type.getInternalName(side.rows().raw())).stream())
            .toList();
    return columns.size() == own.size() || side.key().result().raw() == String.class
        ? columns
        : own;
  }

  private static List<String> taken(MethodNode body, String row) {
    List<String> names = new ArrayList<>();
    for (AbstractInsnNode step : body.instructions) {
      boolean stores = step.getOpcode() >= Opcodes.ISTORE && step.getOpcode() <= Opcodes.ASTORE;
      if (stores || step instanceof JumpInsnNode) {
        return List.of(); // the order of its reads tells nothing then
      } else if (step instanceof MethodInsnNode call
          && call.owner.equals(row)
          && !call.name.equals("<init>")) {
        names.add(call.name);
      } else if (step instanceof FieldInsnNode field && field.owner.equals(row)) {
        names.add(field.name);
      }
    }
    return names;
  }
}
