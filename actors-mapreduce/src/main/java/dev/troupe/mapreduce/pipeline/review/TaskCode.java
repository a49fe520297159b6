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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnNode;

/** The code that a plan's tasks may run, and the values that they get with it. */
final class TaskCode {

  /** A value of a function that may carry something from row to row. */
  private record State(Object value, Site site, Predicate<Use> changedBy) {}

  private final List<State> states = new ArrayList<>();
  private final ReachableCode code;
  private final Consumer<String> warnings;

  /** Whose values the plan's serialization is at; null between functions. */
  private UserFunction function;

  private Site nanoseconds;

  /** Throws the user's mistake if a function needs a field that tasks cannot get. */
  TaskCode(Plan plan, Object pipeline, UserClasses classes, Consumer<String> warnings) {
    this.warnings = warnings;
    code = new ReachableCode(classes, true);
    List<Field> leftOut = plan.write(OutputStream.nullOutputStream(), this::see);
    code.uses()
        .filter(use -> use.field() != null && !Modifier.isStatic(use.field().getModifiers()))
        .filter(use -> use.field().getDeclaringClass().isInstance(pipeline))
        .forEach(use -> checkField(use, pipeline, leftOut));
    states.forEach(this::warnOf);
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
      IntStream.range(0, lambda.getCapturedArgCount())
          .mapToObj(lambda::getCapturedArg)
          .forEach(this::checkCaptured);
    } else if (object instanceof Target target) {
      code.addCall(target.owner(), target.name(), target.descriptor());
    } else if (object instanceof RowType type && type.raw().isRecord()) {
      String name = Type.getInternalName(type.raw());
      code.add(name, method -> method.name.equals("<init>"));
      for (RecordComponent component : type.raw().getRecordComponents()) {
        code.addCall(name, component.getName(), Type.getMethodDescriptor(component.getAccessor()));
      }
    } else {
      code.addObject(Type.getInternalName(object.getClass()));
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
    } else if (value instanceof Set<?> set && set.isEmpty()) {
      states.add(new State(value, site, TaskCode::testsAndAdds));
    } else if ((value instanceof int[] || value instanceof long[] || value instanceof double[])
        && Array.getLength(value) == 1) {
      states.add(new State(value, site, use -> use.step() instanceof InsnNode));
    } else if (mayBeWritten && ParquetValues.hasNanoseconds(value)) {
      nanoseconds = site;
    }
  }

  private static boolean testsAndAdds(Use use) {
    return use.calls(
        call ->
            call.owner.endsWith("Set")
                && call.name.equals("add")
                && call.getNext().getOpcode() != Opcodes.POP);
  }

  private void warnOf(State state) {
    if (code.uses().anyMatch(state.changedBy)) {
      warnings.accept(
          "%s: each task changes its own copy of the function's %s, so the result depends on the number of tasks; %s"
              .formatted(
                  state.site, state.value.getClass().getSimpleName(), Review.INSTEAD_OF_STATE));
    }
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
    try {
      checkValue(field.get(pipeline), use.site(), true);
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
