import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.pipeline.Aggregate.*;
import static dev.troupe.mapreduce.pipeline.Condition.*;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** The revenue that some discounts have cost in one year. The input is lineitem. */
public class Q6 implements Pipeline {
  record Item(
      @ColumnName("l_quantity") BigDecimal quantity,
      @ColumnName("l_extendedprice") BigDecimal price,
      @ColumnName("l_discount") BigDecimal discount,
      @ColumnName("l_shipdate") LocalDate shipped) {}

  record Total(BigDecimal revenue) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .where(Item::shipped, between(LocalDate.of(1994, 1, 1), LocalDate.of(1994, 12, 31)))
        .where(Item::discount, between(new BigDecimal("0.05"), new BigDecimal("0.07")))
        .where(Item::quantity, below(BigDecimal.valueOf(24)))
        .aggregate(Total.class, sum(item -> item.price().multiply(item.discount())))
        .write(PARQUET);
  }
}
