package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.join.JoinSide;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.type.RowType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds a join whose keys have the same names in another order. Only a warning fits, as a join of
 * trips with their ways back has such keys too.
 */
final class JoinKeys {

  private JoinKeys() {}

  static Optional<String> warning(JoinSpec join, UserClasses classes) {
    return warning(
            join, names(join.left().key().result(), ""), names(join.right().key().result(), ""))
        .or(
            () ->
                join.left().rows().equals(join.right().rows())
                    ? Optional.empty()
                    : warning(join, columns(join.left(), classes), columns(join.right(), classes)));
  }

  private static Optional<String> warning(JoinSpec join, List<String> left, List<String> right) {
    boolean crossed =
        left.size() == right.size()
            && IntStream.range(0, left.size())
                .anyMatch(i -> !left.get(i).equals(right.get(i)) && right.contains(left.get(i)));
    return crossed
        ? Optional.of(
            "%s: the join matches its keys by position, so it compares %s with %s; give them one order, or other names if you mean that"
                .formatted(join.left().key().site(), left, right))
        : Optional.empty();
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

  /** The row's components that a function such as {@code s -> new Key(s.shop, s.day)} takes. */
  private static List<String> columns(JoinSide side, UserClasses classes) {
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
    return columns.size() == names(side.key().result(), "").size() ? columns : List.of();
  }

  private static List<String> taken(MethodNode body, String row) {
    List<String> names = new ArrayList<>();
    for (AbstractInsnNode step : body.instructions) {
      boolean stores = step.getOpcode() >= Opcodes.ISTORE && step.getOpcode() <= Opcodes.ASTORE;
      if (stores || step instanceof JumpInsnNode) {
        return List.of(); // the order of its reads tells nothing then
      } else if (step instanceof MethodInsnNode call && call.owner.equals(row)) {
        names.add(call.name);
      } else if (step instanceof FieldInsnNode field && field.owner.equals(row)) {
        names.add(field.name);
      }
    }
    return names;
  }
}
