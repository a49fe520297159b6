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
import java.util.random.RandomGenerator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the static fields that a function would see with one value in a local run, and with another
 * on a cluster, where no task runs {@code define}.
 */
final class StaticFields {

  private static final String ADVICE =
      ", but a cluster's tasks do not see that; leave out static, or use a local variable of define";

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
    List<Field> ofFunctions = define.functions().staticFields();
    define.staticFields().stream()
        .filter(
            field ->
                ofFunctions.contains(field)
                    || Type.getInternalName(field.getDeclaringClass()).equals(classes.pipeline()))
        .forEach(field -> before.put(field, ContentHash.of(value(field), classes)));
  }

  private static Object value(Field field) {
    try {
      return field.get(null);
    } catch (IllegalAccessException | LinkageError reportedWhereItIsNeeded) {
      return null;
    }
  }

  /** Throws the user's mistake if the pipeline has set a field that the tasks use. */
  void check(Field field, ReachableCode tasks, boolean waived) {
    Use read = tasks.uses(field).findFirst().orElseThrow();
    List<Use> outside = define.uses().filter(use -> !tasks.has(use.method())).toList();
    List<Use> ofDefine = outside.stream().filter(use -> field.equals(use.field())).toList();
    Optional<Use> assignment = ofDefine.stream().filter(Use::assigns).findFirst();
    Optional<Use> writer =
        outside.stream().filter(use -> writesInto(field, use, tasks)).findFirst();
    Use blamed = assignment.or(() -> writer).or(() -> ofDefine.stream().findFirst()).orElse(read);
    String what =
        "the static field %s, which a function uses at %s%s"
            .formatted(field.getName(), read.site(), ADVICE);
    Set<String> refused = REFUSED.get(field.getDeclaringClass());
    boolean changed =
        before.containsKey(field) && before.get(field) != ContentHash.of(value(field), classes);
    boolean isCache = changes(tasks, field); // both may fill it
    boolean sets =
        writer.isPresent()
            || (isCache
                ? assignment.isPresent() || outside.stream().anyMatch(use -> fills(field, use))
                : !ofDefine.isEmpty());
    boolean lost = !isCache && hasLostItsFirstValue(field, tasks);
    if ((changed && sets)
        || (lost && assignment.isPresent())
        || refused.contains(field.getName())) {
      refused.add(field.getName());
      if (!waived || !isCache) {
        throw blamed.site().mistake("the pipeline sets " + what);
      }
    } else if (!waived && (lost || (writer.isPresent() && !before.containsKey(field)))) {
      throw TaskState.mistake(blamed.site(), "code outside the tasks has set " + what);
    }
  }

  /** The fields that this code of the tasks seems to change, but for generators and counters. */
  List<Field> changed(ReachableCode code) {
    boolean setsElement = code.uses().anyMatch(use -> use.step() instanceof InsnNode);
    return code.staticFields().stream()
        .filter(field -> !RandomGenerator.class.isAssignableFrom(field.getType()))
        .filter(field -> !Mutations.isCounter(field.getType()))
        .filter(
            field ->
                code.uses().anyMatch(use -> Mutations.changes(use, field, classes))
                    || (TaskState.isCollection(field.getType())
                        ? code.uses(field).anyMatch(Use::assigns)
                        : changes(code, field) || (setsElement && field.getType().isArray())))
        .toList();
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

  /** Whether this changes a collection in the field, other than as a cache is filled. */
  private boolean fills(Field field, Use use) {
    return Mutations.changes(use, field, classes)
        && use.calls(call -> !call.name.equals("computeIfAbsent"));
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
    for (Field used : tasks.staticFields()) {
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
