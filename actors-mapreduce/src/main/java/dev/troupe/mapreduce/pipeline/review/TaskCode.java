package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.pipeline.operator.ValueSet;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.review.ReachableCode.Use;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.Target;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.table.ParquetValues;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The code that a plan's tasks may run, and the values that they get with it. */
final class TaskCode {

  /** A value of a function that may carry something from row to row. */
  private record State(Object value, Site site, Predicate<Use> changedBy) {}

  /** A value that a lambda has captured, and the name of the lambda's method. */
  private record Captured(Object value, String method) {}

  private static final List<Class<?>> CONTAINERS =
      List.of(
          Collection.class,
          Map.class,
          Appendable.class,
          BitSet.class,
          StringJoiner.class,
          AtomicBoolean.class,
          AtomicReference.class);

  private final List<State> states = new ArrayList<>();
  private final List<Captured> captured = new ArrayList<>();

  /** The objects of the user's classes that tasks get. */
  private final List<Object> objects = new ArrayList<>();

  private final UserClasses classes;
  private final ReachableCode code;
  private final Consumer<String> warnings;

  /** Whose values the plan's serialization is at; null between functions. */
  private UserFunction function;

  private Site nanoseconds;

  /** Throws the user's mistake if a function needs a field that tasks cannot get. */
  TaskCode(Plan plan, Object pipeline, UserClasses classes, Consumer<String> warnings) {
    this.warnings = warnings;
    this.classes = classes;
    objects.add(pipeline);
    code = new ReachableCode(classes, true);
    List<Field> leftOut = plan.write(OutputStream.nullOutputStream(), this::see);
    code.uses()
        .filter(use -> use.field() != null && !Modifier.isStatic(use.field().getModifiers()))
        .filter(use -> use.field().getDeclaringClass().isInstance(pipeline))
        .forEach(use -> checkField(use, pipeline, leftOut));
    states.forEach(this::warnOf);
    code.uses().forEach(use -> checkChange(use, pipeline));
  }

  ReachableCode code() {
    return code;
  }

  private void see(Object object) {
    if (object instanceof UserFunction next) {
      function = next;
    } else if (object instanceof ValueSet || object instanceof Field) {
      function = null;
    } else if (object instanceof SerializedLambda lambda) {
      see(Target.of(lambda));
      // The stream shows only a stand-in for a time or an adder.
      for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
        Object value = lambda.getCapturedArg(i);
        checkCaptured(value);
        captured.add(new Captured(value, lambda.getImplMethodName()));
        if (function != null && Mutations.isChanging(lambda.getImplMethodName())) {
          warnOfContainer(value, function.site()); // as in seen::add
        }
      }
    } else if (object instanceof Target target) {
      code.addCall(target.owner(), target.name(), target.descriptor());
    } else if (object instanceof RowType type && type.raw().isRecord()) {
      String name = Type.getInternalName(type.raw());
      code.add(name, method -> method.name.equals("<init>"));
      for (RecordComponent component : type.raw().getRecordComponents()) {
        code.addCall(name, component.getName(), Type.getMethodDescriptor(component.getAccessor()));
      }
    } else {
      String type = Type.getInternalName(object.getClass());
      code.addObject(type);
      if (classes.has(type)) {
        objects.add(object);
      }
      checkCaptured(object);
    }
  }

  private void checkCaptured(Object value) {
    if (function != null) {
      RowType result = function.result();
      checkValue(value, function.site(), !result.hasCodec() || result.hasTimes());
    }
  }

  private void checkValue(Object value, Site site, boolean mayBeWritten) {
    if (value != null && Review.isCounter(value.getClass())) {
      states.add(new State(value, site, use -> true));
    } else if ((value instanceof int[] || value instanceof long[] || value instanceof double[])
        && Array.getLength(value) == 1) {
      states.add(new State(value, site, use -> use.step() instanceof InsnNode));
    } else if (mayBeWritten && ParquetValues.hasNanoseconds(value)) {
      nanoseconds = site;
    }
  }

  /** Warns if this changes a collection, a builder or a number that came with a function. */
  private void checkChange(Use use, Object pipeline) {
    AbstractInsnNode origin = Mutations.origin(use);
    if (origin instanceof VarInsnNode) {
      // An empty one is there to be filled, so it may be the parameter of any method.
      captured.stream()
          .filter(one -> one.method.equals(use.method().name) || isEmpty(one.value))
          .forEach(one -> warnOfContainer(one.value, use.site()));
    } else if (origin instanceof FieldInsnNode read) {
      holders(classes.field(read))
          .forEach(holder -> warnOfContainer(value(classes.field(read), holder), use.site()));
    } else if (use.assigns() && !use.method().name.equals("<init>")) {
      holders(use.field())
          .filter(
              holder ->
                  use.field().getType().isPrimitive() && !pipeline.getClass().isInstance(holder))
          .findAny()
          .ifPresent(holder -> warn(use.site(), "field " + use.field().getName()));
    }
  }

  private Stream<Object> holders(Field field) {
    return field == null || Modifier.isStatic(field.getModifiers())
        ? Stream.empty()
        : objects.stream().filter(field.getDeclaringClass()::isInstance);
  }

  private static boolean isEmpty(Object value) {
    return (value instanceof Collection<?> elements && elements.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty())
        || (value instanceof StringBuilder text && text.isEmpty());
  }

  private void warnOfContainer(Object value, Site site) {
    if (CONTAINERS.stream().anyMatch(type -> type.isInstance(value))) {
      warn(site, value.getClass().getSimpleName());
    }
  }

  private void warnOf(State state) {
    if (code.uses().anyMatch(state.changedBy)) {
      warn(state.site, state.value.getClass().getSimpleName());
    }
  }

  private void warn(Site site, String what) {
    warnings.accept(
        "%s: each task changes its own copy of the function's %s, so the result depends on the number of tasks, unless that is only a cache; %s"
            .formatted(site, what, Review.INSTEAD_OF_STATE));
  }

  private void checkField(Use use, Object pipeline, List<Field> leftOut) {
    Field field = use.field();
    if (leftOut.contains(field)) {
      throw use.site()
          .mistake(
              "a function uses the field %s, whose value cannot be serialized for the tasks; %s"
                  .formatted(field.getName(), UserFunction.ADVICE));
    } else if (use.assigns() && field.getType().isPrimitive()) {
      String text =
          "a function changes the field %s, but each task has its own copy of the pipeline; %s"
              .formatted(field.getName(), Review.INSTEAD_OF_STATE);
      if (!(pipeline instanceof Serializable)) {
        throw use.site().mistake(text);
      }
      warnings.accept(use.site() + ": " + text); // a release has run such pipelines
    }
    checkValue(value(field, pipeline), use.site(), true);
  }

  private static Object value(Field field, Object holder) {
    try {
      return field.get(holder);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("UserClasses has opened " + field, e);
    }
  }

  /** Whether the code may round times itself. */
  boolean truncatesTimes() {
    return code.uses()
        .anyMatch(use -> use.calls(call -> call.name.matches("truncatedTo|withNano")));
  }

  /** A line that brings in a time with nanoseconds, as the clock of Linux has them. */
  Optional<Site> nanoseconds() {
    return Optional.ofNullable(nanoseconds)
        .or(
            () ->
                code.uses()
                    .filter(
                        use ->
                            use.calls(
                                call ->
                                    (call.owner + "." + call.name)
                                        .matches("java/time/(Instant|LocalDateTime)\\.now")))
                    .map(Use::site)
                    .findFirst());
  }
}
