package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.ParquetValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/** Watches one call of {@code define}, and then looks its plan over. */
@InternalApi
public final class Review {

  static final String INSTEAD_OF_STATE = "use an aggregate, distinct or inOrder";

  /** A table or an output that nothing has used so far. */
  private record Unused(Object value, Site site) {}

  private final Object pipeline;
  private final UserClasses classes;
  private final ReachableCode define;
  private final StaticFields staticFields;
  private final JvmSettings settings = new JvmSettings();
  private final List<Unused> unused = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Begins before {@code define} does. */
  public Review(Object pipeline) {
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

  /** Whether such an object gives another value each time that it is asked. */
  static boolean isCounter(Class<?> type) {
    return Random.class.isAssignableFrom(type)
        || (Number.class.isAssignableFrom(type)
            && type.getPackageName().equals("java.util.concurrent.atomic"));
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

  /** The caller has made a join. */
  public void joined(JoinSpec join) {
    JoinKeys.warning(join, classes).ifPresent(warnings::add);
  }

  /** {@code define} has returned this; throws the user's mistake if it has dropped a result. */
  public void returned(Object output) {
    used(output);
    for (Unused one : unused) {
      String text =
          one.value instanceof Node
              ? "this table does not reach the output; each method returns a new table, and changes none"
              : "nothing is written here, since a pipeline has only the one output that define returns; return several with Output.all";
      if (isDiscarded(one.site)) {
        throw one.site.mistake(text);
      }
      warnings.add(one.site + ": " + text); // a parameter may choose among several
    }
  }

  /** Whether the line is a statement that makes a table or an output, and keeps it nowhere. */
  private boolean isDiscarded(Site site) {
    return define
        .uses()
        .anyMatch(
            use ->
                use.site().equals(site)
                    && use.step() instanceof MethodInsnNode call
                    && call.owner.startsWith(ReachableCode.API)
                    && call.getNext().getOpcode() == Opcodes.POP);
  }

  /** Throws the user's mistake, or returns the plan with its warnings. */
  public ReviewedPlan of(Plan plan, Parameters parameters) {
    TaskCode tasks = new TaskCode(plan, pipeline, classes, warnings::add);
    settings.check(define, tasks.code(), warnings::add);
    staticFields.check(tasks.code(), warnings::add);
    boolean needsMicroseconds =
        plan.results().stream().anyMatch(result -> writesMicroseconds(result, parameters))
            && !tasks.truncatesTimes();
    if (needsMicroseconds) {
      tasks
          .nanoseconds()
          .ifPresent(
              site -> warnings.add(site + ": a time here " + ParquetValues.NANOSECONDS_AHEAD));
    }
    return new ReviewedPlan(
        plan,
        pipeline.getClass().getName(),
        List.copyOf(warnings),
        needsMicroseconds,
        NewerCode.isIn(plan, pipeline));
  }

  private static boolean writesMicroseconds(Destination.Result result, Parameters parameters) {
    String kind = parameters.get(OutputKinds.KIND, result.kind().name().toLowerCase(Locale.ROOT));
    return (kind.equals("parquet") || kind.equals("delta"))
        && parameters.get(ParquetValues.TIMESTAMPS, "micros").equals("micros")
        && result.rows().hasTimes();
  }
}
