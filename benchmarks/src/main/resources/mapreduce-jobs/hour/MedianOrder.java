// SELECT median(CAST(o_totalprice AS DOUBLE)) mean_of_middle FROM orders
import dev.troupe.mapreduce.pipeline.*;

/** The median of the orders' prices. */
public class MedianOrder extends Query {
  record Order(BigDecimal o_totalprice) {}

  record Median(double meanOfMiddle) {}

  public Output define(Inputs in) {
    return in.read(Order.class).aggregate(Median.class, median(Order::o_totalprice)).write(PARQUET);
  }
}
