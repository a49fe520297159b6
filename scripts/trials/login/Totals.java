import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;

/** Each shop's sales, the best first. */
public class Totals implements Pipeline {
  record Sale(String shop, long total) {}

  @Override
  public Output define(Inputs in) {
    return in.read(Sale.class)
        .groupBy(Sale::shop)
        .aggregate(sum(Sale::total), Sale::new)
        .top(10, descending(Sale::total))
        .write(OutputKind.PARQUET);
  }
}
