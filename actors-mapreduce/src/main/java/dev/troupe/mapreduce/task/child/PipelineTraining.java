package dev.troupe.mapreduce.task.child;

import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.mean;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.atLeast;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.child.TableTraining.Label;
import dev.troupe.mapreduce.task.child.TableTraining.Row;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The {@link JitTraining} of a node whose last job was a pipeline's stage. */
final class PipelineTraining {

  private static final int ROUNDS = 5;
  private static final int ROWS = 30_000;
  private static final int FEW_ROWS = 1_000;

  record Total(String name, @Decimal(scale = 2) BigDecimal amount, double mean, long rows) {}

  record Labelled(long id, String label, @Decimal(scale = 2) BigDecimal amount, LocalDate day) {}

  private PipelineTraining() {}

  /** The first round is small, as a real task may have to wait while it runs uncompiled code. */
  static void run(BooleanSupplier goesOn) throws IOException, TaskFailure {
    loadClasses(goesOn);
    run(ROUNDS, ROWS, goesOn);
  }

  static void loadClasses(BooleanSupplier goesOn) throws IOException, TaskFailure {
    run(1, FEW_ROWS, goesOn);
  }

  private static void run(int rounds, int rows, BooleanSupplier goesOn)
      throws IOException, TaskFailure {
    if (!goesOn.getAsBoolean()) {
      return;
    }
    List<Pipeline> all = List.of(PipelineTraining::totals, PipelineTraining::join);
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-training-")) {
      Path table = TableTraining.generate(folder.path(), rows);
      for (int i = 0; i < all.size() * rounds && goesOn.getAsBoolean(); i++) {
        LocalRunner.run(
            all.get(i % all.size()),
            List.of(table.toString()),
            folder.path().resolve("output-" + i).toString(),
            Map.of("job.reducers", "2"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the training run is interrupted");
    }
  }

  private static Output totals(Inputs in) {
    return in.read(Row.class)
        .where(Row::day, atLeast(LocalDate.of(2025, 1, 1)))
        .groupBy(Row::name)
        .aggregate(Total.class, sum(Row::amount), mean(Row::id), count())
        .top(10, descending(Total::amount))
        .write(OutputKind.CSV);
  }

  private static Output join(Inputs in) {
    return in.read(Row.class)
        .filter(row -> row.id() % 8 != 0)
        .join(
            in.read(Label.class),
            Row::group,
            Label::id,
            (row, label) -> new Labelled(row.id(), label.label(), row.amount(), row.day()))
        .write(OutputKind.PARQUET);
  }
}
