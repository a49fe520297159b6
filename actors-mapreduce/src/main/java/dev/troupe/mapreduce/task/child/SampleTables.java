package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.jobs.DecimalSum;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Small jobs on Parquet, which load the classes of such jobs for the class archive. */
final class SampleTables {
  private static final int ROWS = 1_000;
  private static final LocalDate DAY = LocalDate.of(2026, 1, 1);

  /** Other writers make all columns optional. */
  record Stored(
      Optional<Long> id,
      long group,
      Optional<String> name,
      String label,
      @Decimal(scale = 2) BigDecimal amount,
      LocalDate day) {}

  record Row(long id, long group, String name, BigDecimal amount, LocalDate day) {}

  record Label(long id, String label) {}

  private SampleTables() {}

  static void run() throws IOException, TaskFailure {
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-warm-up-")) {
      Path table = generate(folder.path());
      Job sum =
          job -> job.mapper(Amounts.class).combiner(DecimalSum.class).reducer(DecimalSum.class);
      run(sum, folder.path().resolve("sum"), table, table);
      Job join = job -> job.join(Labels.class, "group", "id");
      run(join, folder.path().resolve("join"), table, table);
    }
  }

  /** Writes a table of {@link Stored} rows into this folder. */
  static Path generate(Path folder) throws IOException, TaskFailure {
    Path table = folder.resolve("table");
    Path count = Files.writeString(folder.resolve("count"), String.valueOf(ROWS));
    run(job -> job.mapper(Generate.class).mapOnly(), table, count);
    return table;
  }

  private static void run(Job job, Path output, Path... inputs) throws IOException, TaskFailure {
    Map<String, String> parameters =
        Map.of(OutputKinds.KIND, "parquet", "job.reducers", "2", "input.repeat-files", "true");
    List<String> paths = Stream.of(inputs).map(Path::toString).toList();
    LocalRunner.toEnd(
        JobBuilder.describe(job, paths, output.toString(), parameters, Optional.empty()),
        SampleTables.class.getClassLoader());
  }

  static final class Generate implements Mapper<Long, String, Stored, Nothing> {
    @Override
    public void map(Long offset, String count, Context<Stored, Nothing> context) {
      SplittableRandom random = new SplittableRandom(0);
      int rows = Integer.parseInt(count);
      for (long id = 0; id < rows; id++) {
        context.emit(
            new Stored(
                Optional.of(id),
                random.nextInt(rows),
                Optional.of("name " + random.nextInt(300)),
                "label " + id,
                BigDecimal.valueOf(random.nextInt(1 << 20), 2),
                DAY.plusDays(random.nextInt(-900, 900))),
            Nothing.NOTHING);
      }
    }
  }

  static final class Amounts implements Mapper<Long, Row, String, BigDecimal> {
    @Override
    public void map(Long number, Row row, Context<String, BigDecimal> context) {
      context.emit(row.name(), row.amount());
    }
  }

  static final class Labels implements Join<Row, Label, Stored> {
    @Override
    public void join(Iterable<Row> rows, List<Label> labels, Output<Stored> out) {
      for (Row row : rows) {
        out.emit(
            new Stored(
                Optional.of(row.id()),
                row.group(),
                Optional.of(row.name()),
                labels.get(0).label(),
                row.amount(),
                row.day()));
      }
    }
  }
}
