package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.type.FunctionStream;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.filter.RowFilter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The stages of a pipeline, in the order in which they run. The last one writes a result.
 *
 * @param watched the lines of functions that change something of which a task can make no copy
 */
public record Plan(String name, List<Stage> stages, List<Site> watched) implements Serializable {

  /** A stored plan may lack the last component. */
  public Plan {
    watched = watched == null ? List.of() : List.copyOf(watched);
  }

  /** The same with these lines watched. */
  public Plan watching(List<Site> lines) {
    return new Plan(name, stages, lines);
  }

  /** The pipeline's results. */
  public List<Destination.Result> results() {
    return stages.stream()
        .map(Stage::end)
        .filter(Destination.Result.class::isInstance)
        .map(Destination.Result.class::cast)
        .toList();
  }

  /** Whether each result has a folder of its own within the output. */
  public boolean namesResults() {
    return results().get(0).name() != null;
  }

  /** The stage that a job with these parameters runs. */
  public Stage stage(Parameters ofJob) {
    return stage((int) ofJob.get(PipelineStage.NUMBER, 0));
  }

  /** The stage with this number. */
  public Stage stage(int number) {
    return stages.get(number - 1);
  }

  /** The inputs that it reads, once for each type. */
  public List<Node.Source> sources() {
    return stages.stream()
        .flatMap(stage -> stage.feeds().stream())
        .map(Stage.Feed::origin)
        .filter(Node.Source.class::isInstance)
        .map(Node.Source.class::cast)
        .distinct()
        .toList();
  }

  /**
   * The plan with the values that its functions have captured, so that all attempts see the same.
   */
  public byte[] toBytes(Consumer<Object> observer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    write(bytes, observer);
    return bytes.toByteArray();
  }

  /** See {@link FunctionStream#write}. */
  public List<Field> write(OutputStream out, Consumer<Object> observer) {
    try {
      return FunctionStream.write(this, out, observer);
    } catch (IOException e) {
      throw new InvalidJobException(name + " cannot be serialized for its tasks: " + e, e);
    }
  }

  /** Reads a plan whose functions will not be called. */
  public static Plan of(byte[] bytes, ClassLoader loader) {
    return of(bytes, loader, same -> same, 0);
  }

  /**
   * Reads a plan whose functions are classes of this loader. Only a job's own task may do that.
   *
   * @param wrapper gives the function that the plan calls for each of the user's
   * @param task tells the reader from all others, for the seeds of its random generators
   */
  public static Plan of(
      byte[] bytes, ClassLoader loader, UnaryOperator<UserFunction> wrapper, long task) {
    long salt = new SplittableRandom(task).nextLong();
    try {
      return (Plan)
          FunctionStream.read(
              bytes, loader, wrapper, drawn -> new SplittableRandom(drawn ^ salt).nextLong());
    } catch (IOException | ClassNotFoundException e) {
      throw new InvalidJobException(
          "the pipeline's plan cannot be read, so this worker has other classes than the submitter: "
              + e,
          e);
    }
  }

  /** The lines of {@code --explain}. */
  public List<String> explain(List<String> inputs) {
    List<String> lines = new ArrayList<>();
    for (Stage stage : stages) {
      lines.add("stage %s of %s: %s".formatted(stage.number(), stages.size(), stage.describe()));
      for (Stage.Feed feed : stage.feeds()) {
        lines.add("  " + origin(feed, inputs));
        if (feed.flow() != null) {
          addSteps(feed.flow(), stage.shuffle() == null, lines);
        }
      }
      if (stage.shuffle() != null) {
        lines.add("  after the shuffle");
        addSteps(stage.after(), true, lines);
      }
    }
    return lines;
  }

  private static String origin(Stage.Feed feed, List<String> inputs) {
    if (!(feed.origin() instanceof Node.Source source)) {
      return "read the output of stage " + ((Stage.Earlier) feed.origin()).stage();
    }
    List<String> columns = feed.declared().stream().map(RowFilter.Term::column).distinct().toList();
    return "read %s as %s%s"
        .formatted(
            inputs.get(source.position()),
            source.kind() == InputKind.TEXT ? "lines" : source.type(),
            columns.isEmpty()
                ? ""
                : ", skipping folders and row groups by " + String.join(", ", columns));
  }

  private static void addSteps(Flow flow, boolean withEnd, List<String> lines) {
    flow.steps().forEach(step -> lines.add("    " + step.describe()));
    if (withEnd) {
      lines.add("    " + flow.end().describe());
    }
  }
}
