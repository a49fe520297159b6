import dev.troupe.mapreduce.api.*;
import dev.troupe.mapreduce.jobs.Sum;
import java.time.*;
import java.util.*;

/** How many groups have each size. The benchmark fills in the column and its type. */
public class Sizes implements Chain {
  public record Row(KEY COLUMN) {}

  @Override
  public Steps.Step run(Steps steps) throws InterruptedException {
    return steps.run(new BySize(), steps.run(new ByColumn(), steps.inputs(), Map.of()));
  }

  public static class ByColumn implements Job, Mapper<Long, Row, KEY, Long> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(ByColumn.class).combiner(Sum.class).reducer(Sum.class).output(OutputKind.PAIRS);
    }

    @Override
    public void map(Long number, Row row, Context<KEY, Long> context) {
      context.emit(row.COLUMN(), 1L);
    }
  }

  public static class BySize implements Job, Mapper<KEY, Long, Long, Long> {
    @Override
    public void define(JobBuilder job) {
      job.input(InputKind.PAIRS).output(OutputKind.PARQUET);
      job.mapper(BySize.class).combiner(Sum.class).reducer(Sum.class);
    }

    @Override
    public void map(KEY key, Long size, Context<Long, Long> context) {
      context.emit(size, 1L);
    }
  }
}
