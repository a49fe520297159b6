package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.plan.Planner;
import dev.troupe.mapreduce.pipeline.review.Review;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A table and the form in which it is written, or several of them; see {@link Table#write}. */
public final class Output {
  /** Readers pass over a name that begins with a dot or an underscore, and "=" names a column. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,99}");

  private final List<Planner.Goal> goals;
  private final Review review;

  Output(List<Planner.Goal> goals, List<?> madeOf, Review review) {
    review.made(this, madeOf);
    this.goals = goals;
    this.review = review;
  }

  /**
   * Several outputs, each in a folder of its name within the run's output. That is a new folder,
   * and appears with all of them or not at all. A stage that several of them need runs once.
   */
  public static Output all(Map<String, Output> outputs) {
    Site site = Site.ofCaller();
    List<Output> parts = List.copyOf(outputs.values());
    if (parts.isEmpty()) {
      throw site.mistake("a pipeline needs at least one output");
    }
    List<Planner.Goal> goals = new ArrayList<>();
    // Map.of has another order in each JVM, but a driver must plan the same stages again.
    new TreeMap<>(outputs).forEach((name, output) -> goals.add(output.named(name, site)));
    return new Output(List.copyOf(goals), parts, parts.get(0).review);
  }

  private Planner.Goal named(String name, Site site) {
    Planner.Goal goal = goals.get(0);
    if (!NAME.matcher(name).matches()) {
      throw site.mistake(
          "an output's name has up to 100 letters, digits, '.', '-' and '_', and begins with a letter or a digit, unlike '%s'"
              .formatted(name));
    } else if (goal.result().name() != null) {
      throw site.mistake("the output " + name + " has outputs of its own; name all in one map");
    }
    return new Planner.Goal(goal.table(), goal.result().named(name));
  }

  List<Planner.Goal> goals() {
    return goals;
  }
}
