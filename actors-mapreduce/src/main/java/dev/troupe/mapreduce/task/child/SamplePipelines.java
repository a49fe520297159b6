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
import dev.troupe.mapreduce.task.child.SampleTables.Label;
import dev.troupe.mapreduce.task.child.SampleTables.Row;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** Small pipelines, which load the classes of pipelines for the class archive. */
final class SamplePipelines {

  record Total(String name, @Decimal(scale = 2) BigDecimal amount, double mean, long rows) {}

  record Labelled(long id, String label, @Decimal(scale = 2) BigDecimal amount, LocalDate day) {}

  private SamplePipelines() {}

  static void run() throws IOException, TaskFailure {
    List<Pipeline> all = List.of(SamplePipelines::totals, SamplePipelines::join);
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-warm-up-")) {
      Path table = SampleTables.generate(folder.path());
      for (int i = 0; i < all.size(); i++) {
        LocalRunner.run(
            all.get(i),
            List.of(table.toString()),
            folder.path().resolve("output-" + i).toString(),
            Map.of("job.reducers", "2"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the warm-up is interrupted");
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
