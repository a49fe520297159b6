package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.migration.StageParameters;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.plan.Chance;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Watches one call of {@code define}, and then looks its plan over. */
public final class Review {

  /** A table or an output that nothing has used so far. */
  private record Unused(Object value, Site site) {}

  private final Object pipeline;
  private final Parameters parameters;
  private final UserClasses classes;
  private final ReachableCode define;
  private final StaticFields staticFields;
  private final JvmSettings settings = new JvmSettings();
  private final List<Unused> unused = new ArrayList<>();

  private boolean unitesInputs;

  /** Begins before {@code define} does. */
  public Review(Object pipeline, Parameters parameters) {
    this.parameters = parameters;
    this.pipeline = pipeline;
    classes = new UserClasses(pipeline.getClass());
    define = new ReachableCode(classes, false);
    define.add(
        classes.pipeline(),
        method ->
            method.desc.endsWith(")L" + ReachableCode.API + "Output;")
                || (method.name.equals("<init>") && !pipeline.getClass().isHidden()));
    define.addObject(classes.pipeline());
    staticFields = new StaticFields(classes, define);
  }

  /** The caller has made a table's node or an output of these nodes or outputs. */
  public void made(Object value, List<?> from) {
    from.forEach(this::used);
    unused.add(new Unused(value, Site.ofCaller()));
  }

  @SuppressWarnings("ReferenceEquality") // Nodes are told apart by identity.
  private void used(Object value) {
    unused.removeIf(one -> one.value == value);
  }

  /** The caller has made a join of these tables; throws the user's mistake for crossed keys. */
  public void joined(JoinSpec join, Node left, Node right) {
    JoinKeys.check(join, !Collections.disjoint(inputs(left), inputs(right)), classes, parameters);
  }

  private static Set<Integer> inputs(Node table) {
    Set<Integer> inputs = new HashSet<>();
    Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Deque<Node> open = new ArrayDeque<>(List.of(table)); !open.isEmpty(); ) {
      Node node = open.remove();
      node.sources().stream().filter(seen::add).forEach(open::add);
      if (node instanceof Node.Source source) {
        inputs.add(source.position());
      }
    }
    return inputs;
  }

  /** {@code define} has returned this; throws the user's mistake if it has dropped a result. */
  public void returned(Object output) {
    used(output);
    for (Unused one : unused) {
      if (define
          .uses()
          .anyMatch(use -> use.site().equals(one.site) && DroppedTables.isDropped(use, define))) {
        throw one.site.mistake(
            one.value instanceof Node
                ? "this table does not reach the output; each method returns a new table, and changes none"
                : "nothing is written here, since a pipeline has only the one output that define returns; return several with Output.all");
      }
    }
  }

  /**
   * Throws the user's mistake, or returns the plan.
   *
   * @param planner makes one for what is known of the chance in each of its parts
   */
  public ReviewedPlan of(Function<Function<Object, Chance>, Plan> planner) {
    Plan plan = planner.apply(part -> Chance.NONE);
    TaskCode tasks = TaskCode.of(plan, pipeline, classes);
    boolean waived = TaskState.isWaived(parameters);
    for (Field field : tasks.code().staticFields()) {
      staticFields.check(field, tasks.code(), waived);
      if (!waived) {
        new StaticValues(classes, tasks.code()).check(field);
      }
    }
    if (Draws.of(tasks) != Chance.NONE) {
      Function<Object, Chance> chance = part -> Draws.of(codeOf(part));
      plan = planner.apply(chance);
      plan.stages().forEach(stage -> Draws.checkKeys(stage, chance));
    }
    if (!waived) {
      settings.check(define, tasks.code());
      if (!tasks.changed().isEmpty() || !staticFields.changed(tasks.code()).isEmpty()) {
        plan = plan.watching(TaskState.check(plan, this::codeOf, staticFields, parameters));
      }
    }
    return new ReviewedPlan(
        plan, pipeline.getClass().getName(), StageParameters.of(plan, pipeline), unitesInputs);
  }

  /** Notes that the pipeline reads all its inputs as one table. */
  public void unitedInputs() {
    unitesInputs = true;
  }

  private TaskCode codeOf(Object part) {
    return TaskCode.ofPart(part, pipeline, classes);
  }
}
