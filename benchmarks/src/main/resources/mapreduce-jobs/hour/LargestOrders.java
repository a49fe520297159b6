// SELECT o_orderkey, o_totalprice FROM orders ORDER BY 2 DESC, 1 LIMIT 10
import dev.troupe.mapreduce.pipeline.*;

/** The ten largest orders. */
public class LargestOrders extends Query {
  record Order(long o_orderkey, BigDecimal o_totalprice) {}

  public Output define(Inputs in) {
    return in.read(Order.class)
        .top(10, descending(Order::o_totalprice).thenAscending(Order::o_orderkey))
        .write(PARQUET);
  }
}
