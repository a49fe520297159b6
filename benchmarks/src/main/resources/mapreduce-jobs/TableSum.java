import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.pipeline.Aggregate.*;
import static dev.troupe.mapreduce.pipeline.Condition.*;

import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Each shop's revenue since a day. */
public class TableSum implements Pipeline {
  record Sale(String shop, BigDecimal total, LocalDate day) {}

  record Revenue(String shop, BigDecimal total) {}

  public Output define(Inputs in) {
    return in.read(Sale.class)
        .where(Sale::day, atLeast(LocalDate.of(2025, 7, 1)))
        .groupBy(Sale::shop)
        .aggregate(Revenue.class, sum(Sale::total))
        .write(PARQUET);
  }
}
