package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import dev.troupe.mapreduce.pipeline.type.FunctionStream;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Target;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The code that tasks may run for a plan or a part of one, and the values that they get with it.
 */
final class TaskCode {

  /**
   * A value that a lambda has captured, the name of the lambda's method, and its variable there.
   */
  private record Captured(Object value, String method, int variable) {}

  private final List<Captured> captured = new ArrayList<>();
  private final List<RandomGenerator> generators = new ArrayList<>();

  /** The objects of the user's classes that tasks get. */
  private final List<Object> objects = new ArrayList<>();

  private final UserClasses classes;
  private final ReachableCode code;
  private int bytes;

  private TaskCode(Object pipeline, UserClasses classes) {
    this.classes = classes;
    objects.add(pipeline);
    code = new ReachableCode(classes, true);
  }

  /** Throws the user's mistake if a function needs a field that tasks cannot get. */
  static TaskCode of(Plan plan, Object pipeline, UserClasses classes) {
    TaskCode tasks = new TaskCode(pipeline, classes);
    List<Field> leftOut = plan.write(OutputStream.nullOutputStream(), tasks::seeWithRecords);
    tasks
        .code
        .uses()
        .filter(use -> use.field() != null && !Modifier.isStatic(use.field().getModifiers()))
        .filter(use -> use.field().getDeclaringClass().isInstance(pipeline))
        .forEach(use -> checkField(use, pipeline, leftOut));
    return tasks;
  }

  /** That of the functions in a part of a plan, which is known to be serializable. */
  static TaskCode ofPart(Object part, Object pipeline, UserClasses classes) {
    TaskCode tasks = new TaskCode(pipeline, classes);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Uncheck.run(() -> FunctionStream.write(part, out, tasks::see));
    tasks.bytes = out.size();
    return tasks;
  }

  ReachableCode code() {
    return code;
  }

  List<RandomGenerator> generators() {
    return generators;
  }

  /** Whether a task cannot try copies of this part. */
  boolean isLarge() {
    return bytes > UserFunction.MAX_COPIED_BYTES;
  }

  private void seeWithRecords(Object object) {
    see(object);
    if (object instanceof RowType type && type.raw().isRecord()) {
      String name = Type.getInternalName(type.raw());
      code.add(name, method -> method.name.equals("<init>"));
      for (RecordComponent component : type.raw().getRecordComponents()) {
        code.addCall(name, component.getName(), Type.getMethodDescriptor(component.getAccessor()));
      }
    }
  }

  private void see(Object object) {
    if (object instanceof SerializedLambda lambda) {
      see(Target.of(lambda));
      capture(lambda);
    } else if (object instanceof Target target) {
      code.addCall(target.owner(), target.name(), target.descriptor());
    } else if (object instanceof RandomGenerator generator) {
      generators.add(generator);
    } else if (classes.has(Type.getInternalName(object.getClass()))) {
      code.addObject(Type.getInternalName(object.getClass()));
      objects.add(object);
    }
  }

  /** The stream shows only a stand-in for an adder, so the values come from the lambda. */
  private void capture(SerializedLambda lambda) {
    List<Type> types =
        new ArrayList<>(List.of(Type.getArgumentTypes(lambda.getImplMethodSignature())));
    if (lambda.getImplMethodKind() != MethodHandleInfo.REF_invokeStatic) {
      types.add(0, Type.getObjectType(lambda.getImplClass()));
    }
    for (int i = 0, variable = 0; i < lambda.getCapturedArgCount(); i++) {
      captured.add(new Captured(lambda.getCapturedArg(i), lambda.getImplMethodName(), variable));
      variable += types.get(i).getSize();
    }
  }

  /** The captured values, and those of the fields that the code uses, by identity. */
  Set<Object> held() {
    return byIdentity(
        Stream.concat(
            captured.stream().map(Captured::value),
            code.uses().map(Use::field).distinct().flatMap(this::values)));
  }

  /** Those that the code seems to change, and the objects whose fields it assigns. */
  Set<Object> changed() {
    Stream<Object> referenced = // as in seen::add
        captured.stream().filter(one -> Mutations.isChanging(one.method)).map(Captured::value);
    return byIdentity(Stream.concat(referenced, code.uses().flatMap(this::changedBy)));
  }

  private static Set<Object> byIdentity(Stream<Object> values) {
    Set<Object> all = Collections.newSetFromMap(new IdentityHashMap<>());
    values.filter(Objects::nonNull).forEach(all::add);
    return all;
  }

  Stream<Object> changedBy(Use use) {
    AbstractInsnNode origin = Mutations.origin(use);
    if (origin instanceof VarInsnNode load) {
      return captured.stream()
          .filter(
              one ->
                  one.method.equals(use.method().name)
                      ? one.variable == load.var
                      : use.calls(call -> mayBePassedTo(call.owner, one.value)))
          .map(Captured::value);
    } else if (origin instanceof FieldInsnNode read) {
      return values(classes.field(read));
    } else if (use.step() instanceof InsnNode) { // it sets a number in an array
      return held().stream().filter(TaskCode::isCell);
    }
    return use.assigns() && !use.method().name.equals("<init>")
        ? holders(use.field())
        : Stream.empty();
  }

  /** Whether it is an array for one number, by which a lambda gets a variable that it can set. */
  static boolean isCell(Object value) {
    return (value instanceof int[] || value instanceof long[] || value instanceof double[])
        && Array.getLength(value) == 1;
  }

  /** An empty collection is there to be filled, so it may be the parameter of any method. */
  private static boolean mayBePassedTo(String owner, Object value) {
    return (value instanceof Collection<?> elements
            && elements.isEmpty()
            && owner.matches(".*(Collection|List|Set|Queue|Deque)"))
        || (value instanceof Map<?, ?> map && map.isEmpty() && owner.endsWith("Map"))
        || (value instanceof Number && owner.equals(Type.getInternalName(value.getClass())));
  }

  private Stream<Object> holders(Field field) {
    return field == null || Modifier.isStatic(field.getModifiers())
        ? Stream.empty()
        : objects.stream().filter(field.getDeclaringClass()::isInstance);
  }

  private Stream<Object> values(Field field) {
    return holders(field).map(holder -> value(field, holder)).filter(Objects::nonNull);
  }

  private static void checkField(Use use, Object pipeline, List<Field> leftOut) {
    Field field = use.field();
    if (leftOut.contains(field)) {
      throw use.site()
          .mistake(
              "a function uses the field %s, whose value cannot be serialized for the tasks; %s"
                  .formatted(field.getName(), UserFunction.ADVICE));
    } else if (use.assigns()
        && field.getType().isPrimitive()
        && !(pipeline instanceof Serializable)) { // else its author has chosen to have it copied
      throw use.site()
          .mistake(
              "a function changes the field %s, but each task has its own copy of the pipeline; %s"
                  .formatted(field.getName(), TaskState.INSTEAD));
    }
  }

  private static Object value(Field field, Object holder) {
    try {
      return field.get(holder);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("UserClasses has opened " + field, e);
    }
  }
}
