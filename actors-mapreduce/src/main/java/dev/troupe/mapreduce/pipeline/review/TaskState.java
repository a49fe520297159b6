package dev.troupe.mapreduce.pipeline.review;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.operator.Shuffle.Partitioning;
import dev.troupe.mapreduce.pipeline.plan.Chance;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Refuses functions that count or remember rows, as far as their code shows it. What may as well be
 * a cache or a buffer is left to the tasks, which try it on rows.
 */
public final class TaskState {

  /** Set to true by a user whose result does not depend on what each task or JVM keeps. */
  private static final String WAIVER = "job.task-state";

  static final String INSTEAD = "use an aggregate, distinct, rowNumber or inOrder";

  /** A function, and the values and static fields that it holds and changes. */
  private record Part(
      UserFunction function,
      TaskCode tasks,
      Set<Object> held,
      Set<Object> changed,
      List<Field> changedStatics) {}

  private TaskState() {}

  /** Whether the user allows it. */
  public static boolean isWaived(Parameters parameters) {
    return parameters.choice(WAIVER, "false", "true").equals("true");
  }

  /** A mistake that the user may allow. */
  static InvalidJobException mistake(Site site, String text) {
    return site.mistake("%s. If that does no harm, say -D %s=true".formatted(text, WAIVER));
  }

  /** The mistake of a function that keeps something of earlier rows in such a place. */
  public static InvalidJobException remembers(Site site, String place) {
    return mistake(
        site,
        "the function remembers earlier rows in %s, which tasks do not share, so the result would depend on how the rows are divided among them; %s"
            .formatted(place, INSTEAD));
  }

  /** Throws the user's mistake, or returns the lines of the functions that tasks must watch. */
  static List<Site> check(
      Plan plan, Function<Object, TaskCode> codeOf, StaticFields statics, Parameters parameters) {
    List<Part> parts = new ArrayList<>();
    for (UserFunction function : functionsOf(plan.stages())) {
      TaskCode tasks = codeOf.apply(function.code());
      parts.add(
          new Part(function, tasks, tasks.held(), tasks.changed(), statics.changed(tasks.code())));
    }
    Set<UserFunction> divided = Collections.newSetFromMap(new IdentityHashMap<>());
    divided.addAll(functionsOf(plan.stages().stream().map(it -> divided(it, parameters)).toList()));
    for (Part part : parts) {
      if (divided.contains(part.function)) {
        checkCounters(part);
      }
      parts.forEach(other -> checkShared(part, other));
    }
    List<Site> watched = new ArrayList<>();
    parts.stream()
        .filter(it -> !it.changedStatics.isEmpty() || (!it.changed.isEmpty() && it.tasks.isLarge()))
        .forEach(it -> watched.add(it.function.site()));
    parts.stream()
        .filter(it -> Draws.of(it.tasks) != Chance.NONE)
        .forEach(it -> watched.removeIf(it.function.site()::equals));
    return watched;
  }

  private static List<UserFunction> functionsOf(List<Stage> stages) {
    List<UserFunction> functions = new ArrayList<>();
    var unused =
        new Plan("", stages, List.of())
            .write(
                OutputStream.nullOutputStream(),
                seen -> {
                  if (seen instanceof UserFunction function) {
                    functions.add(function);
                  }
                });
    return functions;
  }

  /** The stage without the steps that one task may run alone; of a sort only the run knows that. */
  private static Stage divided(Stage stage, Parameters parameters) {
    boolean alone =
        stage.shuffle() == null
            || parameters.get("job.reducers", 0) == 1
            || Set.of(Partitioning.SINGLE, Partitioning.RANGE)
                .contains(stage.shuffle().partitioning());
    return alone ? new Stage(stage.number(), stage.feeds(), stage.shuffle(), null) : stage;
  }

  /** A sample of rows may miss a counter's effect, and chance in a result hides any other. */
  private static void checkCounters(Part part) {
    Stream.concat(
            part.changed.stream().filter(TaskState::isCounter),
            Mutations.askingWhileAdding(part.tasks.code())
                .filter(use -> Draws.of(part.tasks) == Chance.UNREPEATABLE)
                .flatMap(part.tasks::changedBy))
        .findFirst()
        .ifPresent(
            value -> {
              throw remembers(part.function.site(), "its " + value.getClass().getSimpleName());
            });
  }

  private static boolean isCounter(Object value) {
    return Mutations.isCounter(value.getClass()) || TaskCode.isCell(value);
  }

  private static void checkShared(Part reader, Part writer) {
    Stream.concat(
            writer.changed.stream()
                .filter(value -> reader.held.contains(value) && !reader.changed.contains(value))
                .filter(value -> isCounter(value) || isCollection(value.getClass()))
                .map(value -> "the " + value.getClass().getSimpleName()),
            writer.changedStatics.stream()
                .filter(field -> reader.tasks.code().uses(field).findAny().isPresent())
                .filter(field -> !reader.changedStatics.contains(field))
                .filter(field -> isCollection(field.getType()))
                .map(field -> "the static field " + field.getName()))
        .findFirst()
        .ifPresent(
            what -> {
              throw mistake(
                  reader.function.site(),
                  "the function reads %s that the one at %s fills, which tasks do not share; use a join"
                      .formatted(what, writer.function.site()));
            });
  }

  static boolean isCollection(Class<?> type) {
    return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
  }
}
