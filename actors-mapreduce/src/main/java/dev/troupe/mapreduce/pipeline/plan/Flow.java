package dev.troupe.mapreduce.pipeline.plan;

import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.operator.ColumnSieve;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.batch.Sieve;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Steps that are fused, and the destination of their rows. */
public record Flow(List<Step> steps, Destination end) implements Serializable {

  /** A flow at work in one task. */
  public static final class Running {
    private final Sink end;
    private final Consumer<Object> first;
    private final Site site;
    private final List<Step> steps;
    private Optional<ColumnSieve> onColumns = Optional.empty();
    private long rows;

    private Running(Flow flow, Task task) {
      end = flow.end.open(task);
      site = flow.end.site();
      steps = flow.steps;
      Consumer<Object> next =
          row -> {
            rows++;
            try {
              end.accept(row);
            } catch (RuntimeException e) {
              throw Site.blame(site, e);
            }
          };
      for (int i = flow.steps.size() - 1; i >= 0; i--) {
        next = flow.steps.get(i).before(next, task);
      }
      first = next;
    }

    /** Takes the flow's rows. */
    public Consumer<Object> input() {
      return first;
    }

    /** That of its destination, which knows nothing of the steps. */
    public Optional<Sieve> sieve() {
      return end.sieve();
    }

    /** Does what it can before the rows become such records. */
    public Optional<Sieve> onColumns(Class<?> record) {
      onColumns = ColumnSieve.of(record, steps, end);
      return onColumns.map(Sieve.class::cast);
    }

    /** Ends the flow, and tells how many rows have reached its destination. */
    public long finish() {
      try {
        onColumns.ifPresent(ColumnSieve::finish);
        end.finish();
      } catch (RuntimeException e) {
        throw Site.blame(site, e);
      }
      return rows;
    }
  }

  /** Begins it in a task. */
  public Running open(Task task) {
    return new Running(this, task);
  }

  /** Its joins with broadcast tables. */
  public Stream<BroadcastJoin> broadcasts() {
    return steps.stream().filter(BroadcastJoin.class::isInstance).map(BroadcastJoin.class::cast);
  }
}
