// SELECT l_discount, avg(l_quantity) mean_quantity FROM lineitem GROUP BY 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** The mean quantity at each discount. */
public class Discounts extends Query {
  record Item(BigDecimal l_discount, BigDecimal l_quantity) {}

  record Rate(BigDecimal discount, double meanQuantity) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .groupBy(Item::l_discount)
        .aggregate(Rate.class, mean(Item::l_quantity))
        .sort(ascending(Rate::discount))
        .write(PARQUET);
  }
}
