import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.pipeline.Aggregate.*;
import static dev.troupe.mapreduce.pipeline.Condition.*;
import static dev.troupe.mapreduce.pipeline.Ordering.*;
import static java.math.BigDecimal.ONE;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** The totals and means of the shipped line items, by flag and status. The input is lineitem. */
public class Q1 implements Pipeline {
  record Item(
      @ColumnName("l_returnflag") String flag,
      @ColumnName("l_linestatus") String status,
      @ColumnName("l_quantity") BigDecimal quantity,
      @ColumnName("l_extendedprice") BigDecimal price,
      @ColumnName("l_discount") BigDecimal discount,
      @ColumnName("l_tax") BigDecimal tax,
      @ColumnName("l_shipdate") LocalDate shipped) {
    BigDecimal revenue() {
      return price.multiply(ONE.subtract(discount));
    }

    BigDecimal charge() {
      return revenue().multiply(ONE.add(tax));
    }
  }

  record Key(String flag, String status) {}

  record Summary(
      String flag,
      String status,
      BigDecimal quantity,
      BigDecimal price,
      BigDecimal revenue,
      BigDecimal charge,
      double meanQuantity,
      double meanPrice,
      double meanDiscount,
      long items) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .where(Item::shipped, atMost(LocalDate.of(1998, 9, 2)))
        .groupBy(item -> new Key(item.flag(), item.status()))
        .aggregate(
            Summary.class,
            sum(Item::quantity),
            sum(Item::price),
            sum(Item::revenue),
            sum(Item::charge),
            mean(Item::quantity),
            mean(Item::price),
            mean(Item::discount),
            count())
        .sort(ascending(Summary::flag).thenAscending(Summary::status))
        .write(PARQUET);
  }
}
