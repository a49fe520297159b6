package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the static fields that a function would see with one value in a local run, and with another
 * on a cluster, where no task runs {@code define}.
 */
final class StaticFields {

  private static final String ADVICE =
      "; a cluster's tasks do not see that. Leave out static, or use a local variable of define";

  /** A second run in this JVM may set the same value, and so change nothing. */
  private static final ClassValue<Set<String>> REFUSED =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          return ConcurrentHashMap.newKeySet();
        }
      };

  private final UserClasses classes;
  private final ReachableCode define;
  private final Map<Field, Long> before = new HashMap<>();

  /**
   * Notes the fields that {@code define} may share with its functions, before it runs. A look at
   * any other might initialize its class too early.
   */
  StaticFields(UserClasses classes, ReachableCode define) {
    this.classes = classes;
    this.define = define;
    List<Field> ofFunctions = staticFields(define.functions());
    staticFields(define).stream()
        .filter(
            field ->
                ofFunctions.contains(field)
                    || Type.getInternalName(field.getDeclaringClass()).equals(classes.pipeline()))
        .forEach(field -> before.put(field, ContentHash.of(value(field), classes)));
  }

  private static List<Field> staticFields(ReachableCode code) {
    return code.uses()
        .map(Use::field)
        .filter(field -> field != null && Modifier.isStatic(field.getModifiers()))
        .filter(field -> !field.isSynthetic())
        .distinct()
        .toList();
  }

  private static Object value(Field field) {
    try {
      return field.get(null);
    } catch (IllegalAccessException | LinkageError reportedWhereItIsNeeded) {
      return null;
    }
  }

  /** Throws the user's mistake, or warns. */
  void check(ReachableCode tasks, Consumer<String> warnings) {
    for (Field field : staticFields(tasks)) {
      Use read = tasks.uses(field).findFirst().orElseThrow();
      List<Use> ofDefine = define.uses(field).filter(use -> !tasks.has(use.method())).toList();
      Optional<Use> assignment = ofDefine.stream().filter(Use::assigns).findFirst();
      Optional<Use> writer =
          define
              .uses()
              .filter(use -> !tasks.has(use.method()) && writesInto(field, use, tasks))
              .findFirst();
      boolean configures = writer.filter(use -> isOnlyWriter(use, tasks)).isPresent();
      Use blamed = assignment.or(() -> writer).or(() -> ofDefine.stream().findFirst()).orElse(read);
      String what =
          "the static field %s, which a function uses at %s"
              .formatted(field.getName(), read.site());
      Set<String> refused = REFUSED.get(field.getDeclaringClass());
      boolean changed =
          before.containsKey(field) && before.get(field) != ContentHash.of(value(field), classes);
      if (!configures && changes(tasks, field)) { // a cache may be filled by both
        if (isCounter(field.getType()) || remembers(tasks, field)) {
          warnings.accept(
              "%s: a function changes the static field %s, so its value depends on which tasks share a JVM; %s"
                  .formatted(read.site(), field.getName(), Review.INSTEAD_OF_STATE));
        } else if (writer.isPresent() || (changed && !ofDefine.isEmpty())) {
          warnings.accept(blamed.site() + ": define changes " + what + ADVICE);
        }
      } else if ((changed && (configures || !ofDefine.isEmpty()))
          || refused.contains(field.getName())
          || (assignment.isPresent() && hasLostItsFirstValue(field, tasks))) {
        refused.add(field.getName());
        throw blamed.site().mistake("the pipeline sets " + what + ADVICE);
      } else if (changed
          || writer.isPresent()
          || assignment.isPresent()
          || hasLostItsFirstValue(field, tasks)) {
        warnings.accept(blamed.site() + ": code outside the tasks can set " + what + ADVICE);
      }
    }
  }

  /** Whether this seems to change what the field holds, as through a singleton's getter. */
  private boolean writesInto(Field field, Use use, ReachableCode tasks) {
    AbstractInsnNode origin = Mutations.origin(use);
    if (origin instanceof MethodInsnNode getter) {
      return classes.has(getter.owner)
          && tasks.uses(field).anyMatch(read -> read.method().name.equals(getter.name));
    }
    Field part =
        origin instanceof FieldInsnNode read
            ? classes.field(read)
            : use.assigns() ? use.field() : null;
    return part != null
        && !Modifier.isStatic(part.getModifiers())
        && !use.method().name.equals("<init>")
        && tasks.uses(part).findAny().isPresent()
        && ContentHash.holds(value(field), part.getDeclaringClass(), classes);
  }

  /** Whether tasks never assign this field, and define has no object of its own with it. */
  private boolean isOnlyWriter(Use use, ReachableCode tasks) {
    return use.step() instanceof FieldInsnNode part
        && tasks
            .uses(use.field())
            .noneMatch(own -> own.assigns() && !own.method().name.equals("<init>"))
        && define
            .uses()
            .filter(own -> !tasks.has(own.method()))
            .noneMatch(
                own ->
                    own.calls(call -> call.owner.equals(part.owner) && call.name.equals("<init>")));
  }

  /** Whether the code changes a collection in the field, other than as a cache is filled. */
  private boolean remembers(ReachableCode code, Field field) {
    return code.uses()
        .anyMatch(
            use ->
                Mutations.origin(use) instanceof FieldInsnNode read
                    && field.equals(classes.field(read))
                    && use.calls(call -> !call.name.equals("computeIfAbsent")));
  }

  /** Whether such a value is likely to count or to remember rows, and not to be a cache. */
  private static boolean isCounter(Class<?> type) {
    return (type.isPrimitive() && type != boolean.class)
        || Review.isCounter(type)
        || Set.class.isAssignableFrom(type);
  }

  /** Whether the code assigns the field, or seems to change the object in it. */
  private static boolean changes(ReachableCode code, Field field) {
    String type = Type.getInternalName(field.getType());
    List<Use> own = code.uses(field).toList();
    return code.uses()
        .anyMatch(
            use ->
                use.field() == null
                    ? use.calls(
                            call ->
                                (call.owner.equals(type) || field.getType() == ThreadLocal.class)
                                    && Mutations.isChanging(call.name))
                        && !type.startsWith("java/math/")
                        && own.stream().anyMatch(read -> read.method().equals(use.method()))
                    : use.assigns()
                        && (use.field().equals(field)
                            || (use.field().getDeclaringClass() == field.getType()
                                && !use.method().name.equals("<init>"))));
  }

  /** False unless the class files tell the value that the field has in a new JVM. */
  private boolean hasLostItsFirstValue(Field field, ReachableCode tasks) {
    if (Modifier.isFinal(field.getModifiers())) {
      return false;
    }
    ReachableCode initializers = new ReachableCode(classes, true);
    initializers.add(classes.pipeline(), method -> method.name.equals("<clinit>"));
    for (Field used : staticFields(tasks)) {
      initializers.add(
          Type.getInternalName(used.getDeclaringClass()), method -> method.name.equals("<clinit>"));
    }
    List<Use> assignments = initializers.uses(field).filter(Use::assigns).toList();
    if (assignments.isEmpty()) {
      return field.getType().isPrimitive() ? !isSame(0, value(field)) : value(field) != null;
    }
    AbstractInsnNode source = assignments.get(0).step().getPrevious();
    return assignments.size() == 1
        && constant(source).filter(first -> !isSame(first, value(field))).isPresent();
  }

  private static Optional<Object> constant(AbstractInsnNode step) {
    int code = step.getOpcode();
    if (code >= Opcodes.ICONST_M1 && code <= Opcodes.DCONST_1) {
      return Optional.of(
          List.of(-1, 0, 1, 2, 3, 4, 5, 0, 1, 0, 1, 2, 0, 1).get(code - Opcodes.ICONST_M1));
    } else if (step instanceof IntInsnNode push && code != Opcodes.NEWARRAY) {
      return Optional.of(push.operand);
    }
    return step instanceof LdcInsnNode load && !(load.cst instanceof Type)
        ? Optional.of(load.cst)
        : Optional.empty();
  }

  /** A class file has numbers for booleans and characters too. */
  private static boolean isSame(Object constant, Object value) {
    if (!(constant instanceof Number number)) {
      return constant.equals(value);
    } else if (value instanceof Boolean flag) {
      return flag == (number.intValue() != 0);
    }
    return value instanceof Number own
        ? Double.compare(own.doubleValue(), number.doubleValue()) == 0
        : Character.valueOf((char) number.intValue()).equals(value);
  }
}
